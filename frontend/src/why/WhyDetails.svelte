<!-- Shows the details of *Why?* in the drawer: the routes to all subscribers, the messages, and what decided a hop. -->
<script lang="ts">
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { question } from '../story/whyWords'
  import Origin from '../ui/Origin.svelte'
  import { entryAt, stoppedText } from './account'
  import { explanation, nameOf, wordsFor } from './explanation.svelte'
  import { faultsBefore } from './faultsBefore'
  import Messages from './Messages.svelte'
  import Waterfall from './Waterfall.svelte'

  let view = $state<'routes' | 'messages'>('routes')

  const shown = $derived(comparison.inspected)
  const { why, row, hop, lit } = $derived(explanation)
  const data = $derived(shown.publications.find(({ number }) => number === ui.why)?.data)
  const faults = $derived(why && faultsBefore(shown.events, why.t, nameOf, why.cause?.steps))
  /** The routing entry that decided the chosen hop, or the entry that the reason for a miss names. */
  const entry = $derived(why && entryAt(why, row, hop))
</script>

{#if why}
  <section class="scroll" data-testid="why-details">
    <div>
      <h2 class="heading">{question(why)}</h2>
      <p class="mute">
        {comparison.titleOf(shown)}: {wordsFor(why.node)} published{data ? ` “${data}”` : ''} at
        {explanation.timeText(why.t)}{faults ? `, ${faults}` : ''}.
      </p>
    </div>
    {#if row?.stopped_at}<p>{stoppedText(row)}</p>{/if}
    {#if why.cause}
      <div data-testid="why-confirmation">
        {#if why.cause.corrections.length > 1}
          <p>The replay corrects the following:</p>
          <ul>
            {#each why.cause.corrections as { text }, k (k)}<li>{text}</li>{/each}
          </ul>
        {/if}
        <p>{why.cause.note}</p>
      </div>
    {/if}
    <div class="seg" role="group" aria-label="What to show">
      <button aria-pressed={view === 'routes'} onclick={() => (view = 'routes')}>Routes</button>
      <button aria-pressed={view === 'messages'} onclick={() => (view = 'messages')}>
        {why.air?.has_air_time ? 'Air' : 'Messages'}
      </button>
    </div>
    {#if view === 'routes'}
      <Waterfall
        {why}
        nameOf={wordsFor}
        row={row ? why.rows.indexOf(row) : -1}
        {hop}
        onpick={(k, one) => explanation.choose(why.rows[k]!.node, one)}
      />
      <p class="help">Each solid bar is one message. Pale bars are shared with a row above.</p>
    {:else}<Messages
        run={shown}
        {row}
        {why}
        nameOf={wordsFor}
        {hop}
        onhop={(one) => (explanation.hop = one)}
      />{/if}
    <div class="hop" data-testid="why-hop">
      {#if entry}
        <dl class={[entry.wrong && 'wrong']}>
          {#each entry.columns as column, k (column)}
            <div>
              <dt>{column}</dt>
              <dd>{entry.cells[k]}</dd>
            </div>
          {/each}
        </dl>
      {/if}
      <p>
        {#if lit}<b>
            {wordsFor(lit.sender)} → {lit.receiver === null ? 'all neighbours' : wordsFor(lit.receiver)}
          </b>{/if}
        {#if entry}
          In the table of {wordsFor(entry.node)}.
          <Origin
            session={shown.session}
            node={entry.node}
            entry={entry.key}
            channel={why.channel}
            t={entry.t}
          />
        {/if}
        {#if lit?.rule}
          {const { file, line, function: rule } = $derived(lit.rule)}
          <button class="link rule" onclick={() => (ui.source = { file, line })}>
            Sent by the rule <span class="mono">{rule}</span>
          </button>
        {/if}
      </p>
    </div>
  </section>
{:else}
  <section class="mute">
    {explanation.problem ? 'There is no answer.' : 'Replaying the publication …'}
  </section>
{/if}

<style>
  .scroll {
    --least-chart: 220px;
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 10px;
    color: var(--ink-2);
  }
  h2,
  b,
  dd {
    color: var(--ink);
  }
  ul {
    margin: 4px 0 8px;
    padding-left: 1.2em;
    list-style: disc;
  }
  .hop {
    display: grid;
    justify-items: start;
    gap: 8px;
    padding-top: 10px;
    border-top: 1px solid var(--line);
  }
  b,
  .rule {
    display: block;
    min-height: 24px;
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 16px;
    padding: 6px 12px;
    border: 1px solid var(--line-2);
    border-radius: var(--r1);
  }
  dt {
    font-size: var(--t0);
  }
  dd {
    font-weight: 650;
  }
  .wrong div:nth-child(2) dd {
    color: var(--wrong-ink);
    text-decoration: underline wavy var(--wrong);
  }
</style>
