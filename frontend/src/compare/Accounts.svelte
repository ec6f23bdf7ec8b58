<!-- Shows where the missed deliveries of the runs stopped and where their bytes went, and opens *Why?* for a cause. -->
<script lang="ts" module>
  /** The selected cause outlives the panel, which a jump in time or a small screen closes. */
  let chosen = $state('')
</script>

<script lang="ts">
  import { protocolColors } from '../canvas/protocolColors'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { withoutBreaks } from '../sweep/measures'
  import { andList } from '../util/format'
  import { media } from '../util/media.svelte'
  import { theme } from '../util/theme.svelte'
  import type { TypicalMiss } from '../wire/messages.gen'
  import { bytesOf, headlineOf, largestCause, missesOf, wordsOf, type AccountedRun } from './accounts'
  import AccountTable from './AccountTable.svelte'
  import type { ComparedFigures } from './figures'
  import { isWarmingUp, measuredTimeOf } from './findings'

  /** `leads`: the accounts are the first part of the panel. */
  let { runs, leads }: { runs: readonly (AccountedRun & ComparedFigures)[]; leads: boolean } = $props()

  const columns = $derived(
    protocolColors(
      runs.map(({ figures }) => String(figures.protocol['name'])),
      theme.name,
    ).map((color, i) => ({ color, title: runs[i]!.title })),
  )
  const [misses, bytes] = $derived([missesOf(runs), bytesOf(runs)])
  const publishes = $derived(comparison.runs.some((one) => one.offers('publish')))
  const headline = $derived(
    headlineOf(runs) || (publishes && !isWarmingUp(runs) ? 'No delivery has been expected yet.' : ''),
  )
  const measuredTime = $derived(leads ? measuredTimeOf(runs) : '')

  const selected = $derived(
    misses.rows.some(({ name }) => name === chosen) ? chosen : largestCause(runs)?.name,
  )
  /** The selected cause in each run that has it. */
  const found = $derived(
    runs.flatMap(({ title, figures }, i) => {
      const typical = figures.accounts.causes.find(({ name }) => name === selected)?.typical
      return typical ? [{ i, title, typical }] : []
    }),
  )
  const unjudged = $derived(
    runs
      .filter(
        ({ figures }) => figures.accounts.is_coarse && figures.accounts.causes.some((one) => one.missed),
      )
      .map(({ title }) => title),
  )

  function explain(i: number, { publication, subscriber }: TypicalMiss): void {
    comparison.inspect(comparison.runs[i]!)
    ui.why = publication
    ui.whySubscriber = subscriber
    // The explanation needs the whole of a small screen.
    if (media.compact) ui.drawer = null
  }
</script>

<div
  class="accounts"
  role="region"
  data-testid="accounts"
  data-saved="accounts"
  aria-label="Misses and bytes"
>
  {#if headline}<h2 class={{ leads }}>{withoutBreaks(headline)}</h2>{/if}
  {#if misses.rows.length}
    <div>
      <AccountTable
        account={misses}
        runs={columns}
        {selected}
        onselect={(name) => (chosen = name)}
        testid="causes"
      />
      <p class="cause" data-testid="cause">
        <span aria-live="polite">{selected && wordsOf(selected).sentence}</span>
        <span data-unsaved>
          {#each found as { i, title, typical }, k (i)}
            {k ? (k < found.length - 1 ? ', ' : ' or ') : ''}<button
              class="link"
              aria-label={runs.length > 1 ? `Show one in ${title}` : null}
              onclick={() => explain(i, typical)}
            >
              {k ? '' : 'Show one'}{runs.length > 1 ? ` in ${title}` : ''}
            </button>
          {/each}
          opens <i>Why?</i> for a typical miss.
        </span>
      </p>
      {#if unjudged.length}
        <p class="help">
          Nothing checks the state of {andList(unjudged)}, so no cause names one of its layers.
        </p>
      {/if}
    </div>
  {/if}
  {#if bytes.rows.length}<AccountTable account={bytes} runs={columns} testid="layers" />
  {:else if !isWarmingUp(runs)}<p class="mute">No node has sent anything yet.</p>{/if}
  {#if measuredTime}<p class="help" data-testid="warmup">{measuredTime}</p>{/if}
</div>

<style>
  .accounts {
    padding: 14px 20px;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  h2 {
    font-size: var(--t2);
    font-weight: 650;
    letter-spacing: -0.015em;
    line-height: 1.25;
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  .leads {
    font-size: 17px;
  }
  .cause {
    margin-top: 4px;
    color: var(--ink-2);
  }
  .link {
    color: var(--sub);
    font-weight: 600;
  }
  .link:hover {
    color: var(--ink);
  }
  @media (pointer: coarse) {
    .link {
      padding-block: 6px;
    }
  }
</style>
