<!-- Lays out the steps of a repair and the publications over time. The chart is a table, which is also its text form. -->
<script lang="ts">
  import type { Run } from '../run/run.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import { count } from '../util/format'
  import { leftLabel, spanOf, ticksOf, type Extent } from './axis'
  import Backdrop from './Backdrop.svelte'
  import { episodeOf } from './episode'
  import { leaseTimers } from './leases'
  import { deliveriesOf, originName, originOf } from './misses'
  import { earlierNote, stretchesOf } from './notes'
  import { barsOf, barText } from './publicationBars'
  import Publications from './Publications.svelte'
  import { leadingRow, periodsText, rowsOf } from './rows'
  import StepRow from './StepRow.svelte'
  import Timers from './Timers.svelte'
  import { Tip } from './tip.svelte'
  import TipBox from './TipBox.svelte'
  import Transmissions from './Transmissions.svelte'
  import { WITH_MEANINGS, WITH_PHRASES, WITH_TIMERS } from './widths'

  let { of, among }: { of: Run; among: readonly Run[] } = $props()

  /** A stretch of the axis needs about this width for each letter of its name, px. */
  const LETTER = 5.5

  const tip = new Tip()
  let chart = $state.raw<HTMLElement>()
  let width = $state(0)
  let plotWidth = $state(0)
  const hasPhrases = $derived(width >= WITH_PHRASES)

  /** Compared charts all begin at the fault, although a later subscription is an episode of its own in a run that has healed. */
  const episodeIn = (one: Run): ReturnType<typeof episodeOf> =>
    among.length > 1
      ? { from_s: originOf(one), steps: one.state?.recovery.steps ?? null }
      : episodeOf(one.state?.recovery)

  function extentOf(one: Run): Extent {
    const episode = episodeIn(one)
    const missed_s = one.protocol?.wholly_judged ? undefined : deliveriesOf(one, episode.from_s).lastMissed?.t
    return { ...episode, now_s: one.state?.t ?? 0, missed_s }
  }

  const { from_s, steps } = $derived(episodeIn(of))
  const now_s = $derived(of.state?.t ?? 0)
  const span_s = $derived(spanOf(among.map(extentOf)))
  const at = (t: number): number => (t - from_s) / span_s
  const isChange = $derived(among.length === 1 && of.state?.recovery.reading?.kind === 'subscription')
  const deliveries = $derived(deliveriesOf(of, from_s))
  const origin = $derived(isChange ? 'change' : originName(deliveries, from_s))
  const leaving = $derived(isChange ? of.routes?.unsubscription : null)
  const rows = $derived(steps ? rowsOf(steps, of.layerSteps, leaving?.nodes.length === 1) : [])
  const left = $derived.by(() => {
    const [name, other] = leaving?.nodes.map((v) => of.world.names[v]) ?? []
    return name && !other && leaving?.t === from_s ? leftLabel(name) : null
  })
  /** The only row leaves room to explain the timers of its leases. */
  const leases = $derived(
    rows.length === 1 && leaving && of.routes?.leases ? leaseTimers(of.routes.leases) : [],
  )
  const hasTimers = $derived(width >= WITH_TIMERS && !leases.length)
  const old = $derived(rows.length === 1 ? leaving?.old : null)
  /** Without room for the timers, the name of this step shows its timers on request. */
  const leading = $derived(steps && !hasTimers && !leases.length && leadingRow(rows, steps))
  const earlier = $derived(steps && earlierNote(steps, origin))
  const stretches = $derived(
    (steps ? stretchesOf(steps, from_s > 0) : []).filter(
      (one, k) => !k || (at(one.to_s) - at(one.from_s)) * plotWidth >= (one.text.length + 4) * LETTER,
    ),
  )
  /** The names of the stretches stand in the row whose bars cover the least time. */
  const emptiest = $derived(steps ? steps.totals.layers_s.indexOf(Math.min(...steps.totals.layers_s)) : 0)

  const publishes = $derived(of.offers('publish'))
  const { bars, barWidth } = $derived(barsOf(deliveries.publications, from_s, span_s, plotWidth))
  const missed = $derived(deliveries.total.missed)
  const noMiss = $derived(
    deliveries.total.expected || deliveries.publications.length ? 'none missed' : 'none yet',
  )
</script>

<div
  class={['chart', hasTimers && 'wide', hasPhrases && 'phrases', leases.length && 'explained']}
  data-testid="repair"
  data-saved="repair"
  data-session={of.session}
  bind:this={chart}
  bind:clientWidth={width}
>
  {#if width && (rows.length || publishes)}
    <div
      class={['grid', old && 'wastes']}
      style:--rows={rows.length + Number(publishes) + Number(Boolean(old))}
    >
      <div class="backdrop" aria-hidden="true" data-span={span_s} bind:clientWidth={plotWidth}>
        <Backdrop
          ticks={ticksOf(span_s, left ?? origin, at(now_s), plotWidth)}
          now={at(now_s)}
          isPast={of.looksBack}
          healed={steps?.relapses && steps.correct_since_s !== null ? at(steps.correct_since_s) : null}
        />
      </div>
      <div role="table" aria-label="Steps since the {origin}">
        <div role="row" style:--row={1}>
          <div role="columnheader" class="name">
            <span class="aloud">Step</span>
            {#if earlier}
              <i class="swatch"></i>
              <button class="note ellipsis" {...tip.on(() => ({ lines: [earlier?.explanation ?? ''] }))}>
                {hasPhrases ? earlier.text : 'earlier errors'}
              </button>
            {/if}
          </div>
          <div role="columnheader" class="plot"><span class="aloud">Periods</span></div>
          <div role="columnheader" class="total"><span class="aloud">Total</span></div>
          {#if hasTimers && rows.some(({ timers }) => timers.length)}
            <div role="columnheader" class="timers note">The layer’s timers</div>
          {/if}
        </div>
        {#each rows as row, k (row.layer)}
          {const title = $derived(
            (hasPhrases ? null : of.summary?.layers[row.layer ?? -1]?.title) ?? row.phrase,
          )}
          <div role="row" style:--row={k + 2} data-state={row.state}>
            <StepRow
              {row}
              text={steps ? periodsText(row.periods, steps, origin) : ''}
              {at}
              isMeasuring={now_s < (of.state?.measured_at ?? 0)}
              isBrief={!hasPhrases}
            >
              {#if row === leading && row.timers.length}<Timers {of} {row} {tip} {title} />
              {:else}<span class="ellipsis">{title}</span>{/if}
            </StepRow>
            {#if hasTimers && row.timers.length}
              <div role="cell" class="timers"><Timers {of} {row} {tip} /></div>
            {/if}
          </div>
        {/each}
        {#if publishes}
          <div role="row" style:--row={rows.length + 2}>
            <div role="rowheader" class="name">
              <span class="sign"><GlyphIcon name="pub" /></span>Publications
            </div>
            <div role="cell" class="plot">
              {#if bars.length}
                <Publications {of} {bars} {barWidth} textOf={(bar) => barText(bar, from_s, origin)} {tip} />
              {/if}
            </div>
            <div role="cell" class="total misses" data-testid="misses">
              {#if missed}
                <b>{count(missed)}</b>
                <span class={[!hasTimers && 'aloud']}>{missed > 1 ? 'deliveries' : 'delivery'}</span>
                missed
                {#if deliveries.later}
                  <span class={['mute', !hasTimers && 'aloud']}>({count(deliveries.later)} more later)</span>
                {/if}
              {:else if deliveries.later}<b>{count(deliveries.later)}</b> missed later
              {:else}{noMiss}{/if}
            </div>
          </div>
        {/if}
        {#if old}
          <div role="row" style:--row={rows.length + 3}>
            <Transmissions {old} {bars} isBrief={!hasPhrases} />
          </div>
        {/if}
      </div>
      <div class="stretches" style:grid-row={emptiest + 2}>
        {#each stretches as stretch, k (k)}
          <button
            class="note"
            style:left="{50 * (at(stretch.from_s) + at(stretch.to_s))}%"
            {...tip.on(() => ({ lines: [stretches[k]?.explanation ?? ''] }))}
          >
            {stretch.text}<span class="aloud">. {stretch.explanation}</span>
          </button>
        {/each}
      </div>
    </div>
    {#if rows[0] && leases.length}
      <div class="leases help">
        {#each leases as timer (timer.name)}
          <span><Timers {of} row={{ ...rows[0], timers: [timer] }} {tip} /></span>
          <span class="ellipsis">{width >= WITH_MEANINGS ? timer.help : ''}</span>
        {/each}
      </div>
    {/if}
  {/if}
  {#if tip.shown && chart}<TipBox {tip} {chart} shown={tip.shown} />{/if}
</div>

<style>
  .chart {
    --axis: 17px;
    font-size: var(--t1);
    line-height: 1.2;
    white-space: nowrap;
  }
  /* The columns do not depend on their content, so that the axis stands still and compared runs get the same scale. */
  .grid {
    --name: 128px;
    --total: 86px;
    display: grid;
    grid-template-columns: var(--name) minmax(0, 1fr) var(--total);
    grid-template-rows: var(--axis) repeat(
        var(--rows),
        clamp(16px, (var(--chart-height) - var(--axis)) / var(--rows), 21px)
      );
    min-height: var(--chart-height);
  }
  .explained .grid {
    min-height: 0;
  }
  .phrases .grid {
    --name: 180px;
    --total: 90px;
  }
  .phrases .grid.wastes {
    --total: 120px;
  }
  .wide .grid {
    grid-template-columns: var(--name) minmax(0, 1fr) var(--total) 240px;
  }
  [role='table'],
  [role='row'] {
    display: contents;
  }
  .backdrop {
    grid-area: 1 / 2 / -1;
    position: relative;
    pointer-events: none;
  }
  /* These cells are also in StepRow. */
  .grid :global(:is(.name, .plot, .total, .timers)) {
    grid-row: var(--row);
    position: relative;
    display: flex;
    align-items: center;
    min-width: 0;
  }
  :where(.grid) :global(.name) {
    grid-column: 1;
    gap: 6px;
    color: var(--ink-2);
  }
  .grid :global(.sign) {
    flex: none;
    display: grid;
    place-items: center;
    width: 16px;
    height: 16px;
  }
  .grid :global(.plot) {
    grid-column: 2;
  }
  .grid :global(.total) {
    grid-column: 3;
    gap: 0.28em;
    padding-left: 10px;
    overflow: hidden;
    font-size: var(--t0);
  }
  .grid .misses {
    grid-column: 3 / -1;
  }
  .timers {
    grid-column: 4;
  }
  .note {
    font-size: var(--t-1);
    color: var(--ink-3);
  }
  button.note {
    color: var(--ink-2);
    text-decoration: underline dotted var(--ghost);
    text-underline-offset: 2px;
    cursor: help;
  }
  /* A saved picture copies elements, but no pseudo-elements. */
  .swatch {
    flex: none;
    width: 16px;
    height: 11px;
    border: 1px solid var(--ghost);
    border-radius: 2px;
    background: repeating-linear-gradient(135deg, var(--ghost) 0 1px, transparent 1px 4px);
  }
  .stretches {
    grid-column: 2;
    position: relative;
    pointer-events: none;
  }
  .stretches button {
    position: absolute;
    z-index: 2;
    top: 50%;
    translate: -50% -50%;
    padding: 0 3px;
    background: var(--paper);
    pointer-events: auto;
  }
  .leases {
    display: grid;
    grid-template: repeat(3, 18px) / auto minmax(0, 1fr);
    align-items: center;
    column-gap: 12px;
    margin-top: 6px;
  }
</style>
