<!-- The message that a node got, the rules that ran, the variables that changed, and what it sent. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import type { RuleCall } from '../wire/messages.gen'
  import { fieldsText, outputText } from './calls'
  import { reading } from './reading.svelte'
  import StateTables from './StateTables.svelte'
  import { baseName, byRule, linesText, rulesOf } from './rules'

  let { call, name }: { call: RuleCall; name: (id: string) => string } = $props()

  const ran = $derived(
    call.lines.flatMap(({ file, lines }) => {
      const text = reading.files.find((one) => one.file === file)?.text ?? ''
      return byRule(rulesOf(text), lines).map((rule) => ({ file, name: rule.name, lines: rule.lines }))
    }),
  )
</script>

<div class="facts">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
  <div class="event scroll" tabindex="0" role="group" aria-label="What the event did">
    <dl>
      {#if call.message?.fields.length}
        <dt>{call.cause === 'timer' ? 'Called' : 'Received'}</dt>
        <dd data-testid="got">{call.message.name} <code class="fields">{fieldsText(call.message)}</code></dd>
      {/if}
      {#if call.neighbours.length}
        <dt>
          {#if call.slot === null}Slots{:else}<code>j</code>{/if}
        </dt>
        <dd data-testid="slots">
          {#if call.slot !== null}<b>
              {call.slot}, the slot of neighbour {name(call.neighbours[call.slot] ?? '')}.
            </b> All slots:{/if}
          <span class="mute">{call.neighbours.map((id, j) => `${j} is ${name(id)}`).join(', ')}</span>
        </dd>
      {/if}
      {#if call.outputs.length}
        <dt>Sent</dt>
        {#each call.outputs as output, k (k)}
          <dd data-testid="sent">
            {outputText(output, name)} <code class="fields">{fieldsText(output.message)}</code>
          </dd>
        {/each}
        {#if call.more_outputs}<dd class="mute">and {call.more_outputs} more</dd>{/if}
      {/if}
      <dt>Changed</dt>
      {#each call.changes as change, k (k)}
        <dd data-testid="changed">
          <code>{change.name}</code>
          <code class="old"><span class="aloud">from</span> {change.old}</code>
          <span aria-hidden="true">→</span>
          <code class="new"><span class="aloud">to</span> {change.new}</code>
          <span class="mute">{change.label}</span>
        </dd>
      {:else}
        <dd class="mute">nothing</dd>
      {/each}
      {#if call.more_changes}<dd class="mute">and {call.more_changes} more</dd>{/if}
      {#if ran.length}
        <dt>Ran</dt>
        <dd class="ran">
          {#each ran as { file, name: rule, lines }, k (k)}
            {const where = $derived(`${rule} in ${baseName(file)}, lines ${linesText(lines)}`)}
            <button
              class="link"
              title={where}
              aria-label={where}
              onclick={() => (ui.source = { file, line: lines[0] ?? 1 })}
            >
              {rule}
            </button>
          {/each}
        </dd>
      {/if}
    </dl>
  </div>
  {#if call.tables.length}{#key call}<StateTables tables={call.tables} node={name(call.node)} />{/key}{/if}
</div>

<style>
  /* One height for all events: the code above does not jump. */
  .facts {
    flex: 0 1 clamp(9.6em, 22dvh, 17em);
    display: flex;
    min-height: 0;
    font-size: var(--code-size);
    background: var(--paper);
    border-bottom: 1px solid var(--line);
  }
  @media (max-height: 799px) {
    :global(.code-view:has(.editor)) .facts {
      flex-basis: 9.6em;
    }
  }
  .facts > :global(*) {
    flex: 1;
    min-width: 0;
  }
  .facts > :global(.tables) {
    border-left: 1px solid var(--line);
  }
  .event {
    position: relative;
    padding: 6px 12px;
    outline-offset: -2px;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 2px 12px;
    align-items: baseline;
  }
  dt {
    grid-column: 1;
    color: var(--ink-3);
  }
  dd {
    grid-column: 2;
    overflow-wrap: anywhere;
  }
  code,
  .link {
    font-family: var(--mono);
    font-variant-ligatures: none;
  }
  .fields {
    margin-left: 4px;
    color: var(--ink-2);
  }
  .old {
    margin-left: 6px;
    color: var(--ink-3);
  }
  .new {
    margin-right: 6px;
    font-weight: 700;
    color: var(--pub);
  }
  .ran {
    display: flex;
    flex-wrap: wrap;
    gap: 0 14px;
  }
  .link {
    min-height: 24px;
  }
</style>
