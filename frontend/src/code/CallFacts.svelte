<!-- Shows the variables that the open file declares, at the node that acted, and links to the functions that ran. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import { plural } from '../util/format'
  import type { RuleCall } from '../wire/messages.gen'
  import { reading } from './reading.svelte'
  import StateTables from './StateTables.svelte'
  import { baseName, byRule, linesText, rulesOf } from './rules'

  let {
    call,
    name,
    file: open,
  }: { call: RuleCall; name: (id: string) => string; file: string | undefined } = $props()

  const title = $derived(`Node ${name(call.node)} remembers`)
  const tables = $derived(call.tables.filter(({ files }) => open && files.includes(open)))
  const ran = $derived(
    call.lines.flatMap(({ file, lines }) => {
      const text = reading.files.find((one) => one.file === file)?.text ?? ''
      return byRule(rulesOf(text), lines).map((rule) => ({ file, name: rule.name, lines: rule.lines }))
    }),
  )
</script>

<div class="facts" role="group" aria-label={title}>
  <p><b>{title}</b></p>
  <StateTables {tables} changes={call.changes} />
  {#if !tables.length}<p>This file declares no variables. Click the node to see all of its state.</p>{/if}
  {#if call.more_outputs}<p>Not shown: {plural(call.more_outputs, 'more output')} of this rule.</p>{/if}
  {#if call.lines_without_values}
    <p>Not shown: the values of the last {plural(call.lines_without_values, 'line')} that ran.</p>
  {/if}
  {#if ran.length > 1}
    <p>
      Functions that ran:
      {#each ran as { file, name: rule, lines }, k (k)}
        {const where = $derived(`${rule} in ${baseName(file)}, lines ${linesText(lines)}`)}
        <button
          class="link"
          title={where}
          aria-label={where}
          onclick={() => (ui.source = { ...ui.source, file, line: lines[0] ?? 1 })}
        >
          {rule}
        </button>
      {/each}
    </p>
  {/if}
</div>

<style>
  .facts {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: 4px 20px;
    padding: 8px 16px;
    font-size: var(--code-size);
  }
  p {
    width: 100%;
    color: var(--ink-3);
  }
  .link {
    min-height: 24px;
    margin-left: 12px;
  }
</style>
