<!-- Shows a sweep's headline, its progress, and its chart with the chart's settings. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { andList, plural, capitalise } from '../../util/format'
  import Popover from '../../ui/Popover.svelte'
  import { theme } from '../../util/theme.svelte'
  import { averaging, leftOut } from '../averaging'
  import { specOf } from '../charts/spec'
  import { colorsOf } from '../dimensions'
  import { answerOf, captionOf, mapFinding } from '../failures/words'
  import { biasNote, caption, coverage } from '../finding'
  import { boundText } from '../goal/goal'
  import type { Paint } from '../goal/paint.svelte'
  import WinnerPane from '../goal/WinnerPane.svelte'
  import { splitAtNames } from '../headline'
  import { withoutBreaks } from '../measures'
  import { formula, unpaired } from '../relativeText'
  import type { Result } from '../result.svelte'
  import { headlineOf, settingOf, whyEmpty } from '../resultText'
  import StacksPane from '../stacks/StacksPane.svelte'
  import { unmeasuredNote } from '../unmeasured'
  import Chart from './Chart.svelte'
  import ChartControls from './ChartControls.svelte'
  import Exports from './Exports.svelte'
  import FailureChart from './FailureChart.svelte'
  import PaperSource from './PaperSource.svelte'
  import SweepStatus from './SweepStatus.svelte'

  /** `children` are further links beside the progress. */
  let { result, paint, children }: { result: Result; paint: Paint; children: Snippet } = $props()
  const { view, cells, dots, measure, shown, progress, job, relative } = $derived(result)
  const spec = $derived(view && specOf({ view, cells, dots, measure, ...shown }))
  const { maps } = $derived(result)
  const map = $derived(maps.isShown ? maps.map : null)
  const subject = $derived(maps.protocolName ?? result.protocol?.title ?? 'the protocol')
  const { goal, decisions } = $derived(result)
  const isWinnerMap = $derived(view?.chart === 'winners')
  const isStacked = $derived(view?.chart === 'stacks')
  let isText = $state(false)
  const unpairable = $derived(map ? maps.losses.problem : relative && result.pairs.problem)
  const finding = $derived(
    unpairable
      ? {
          headline: 'The runs could not be compared',
          details: [`${capitalise(unpairable.message)}.`],
          open: false,
        }
      : map
        ? mapFinding(answerOf(map, subject, maps.nameOf, maps.setting), progress, maps.losses.shown?.of ?? 0)
        : headlineOf(result),
  )
  const seeds = $derived(progress.state === 'final' ? (result.document?.repetitions ?? null) : null)
  const base = $derived(settingOf(result, seeds))
  const drawn = $derived(view?.dots && !isStacked ? dots : null)
  const averaged = $derived(relative ? formula(relative) : averaging(measure, cells, seeds))
  const under = $derived(
    map
      ? captionOf(result.document?.repetitions ?? 1)
      : spec && view
        ? `${caption(base, view, result.dims, cells, spec)} ${averaged}`.trim()
        : '',
  )
  const thinned = $derived.by(() => {
    if (relative) return unpaired(cells, shown, progress, relative, result.document?.repetitions ?? 0)
    return view && dots && !isStacked ? leftOut(dots, result.summary, view) : ''
  })
  const isEmpty = $derived(
    isStacked
      ? !result.stacks.length
      : !result.shownSummary?.points.length && !(isWinnerMap && decisions.shown),
  )
  const hasDots = $derived(Boolean(drawn?.run.length) && !['heat', 'table'].includes(view?.chart ?? ''))
  const details = $derived([...finding.details, finding.uncertainty ?? ''].join(' ').trim())
  const caveats = $derived.by(() => {
    const [first, ...others] = goal ? (decisions.shown?.cells.filter(({ notes }) => notes.length) ?? []) : []
    if (!first || !result.hasMap) return first?.notes.join(' ')
    const more = others.length ? ` (and caveats in ${plural(others.length, 'more case')})` : ''
    return `${capitalise(first.label)}${more}: ${first.notes[0]}`
  })
  const bounded = $derived(
    goal?.bounds.length &&
      `The headline is about the goal, with ${andList(goal.bounds.map((bound) => boundText(bound, result.measureOf(bound.metric))))}.`,
  )
  /** What the chart leaves out. A reader needs to see this without a click. */
  const gaps = $derived(
    [
      result.addressNote,
      bounded,
      caveats,
      decisions.problem && `There is no verdict: ${decisions.problem.message}.`,
      relative && (unpairable ? details : formula(relative)),
      thinned,
      coverage(progress, drawn?.of ?? null),
      result.summary?.truncated && 'Only the first points are drawn; the export has them all.',
      !isStacked && biasNote(cells),
      unmeasuredNote(cells, measure, shown),
    ]
      .filter(Boolean)
      .join(' '),
  )
  /** An exported chart has the verdict as its title, so its caption has what qualifies the verdict. */
  const exported = $derived(
    [under, thinned, bounded, goal && decisions.shown?.provisional, caveats].filter(Boolean).join(' '),
  )
  const provisional = $derived(goal && decisions.shown?.is_final ? decisions.shown.provisional : null)
  const headline = $derived.by(() => {
    if (goal && decisions.shown) {
      const [names, colors] = [[...paint.colors.keys()], [...paint.colors.values()]]
      return splitAtNames(finding.headline, names).map(({ text, at }) => ({ text, color: colors[at] }))
    }
    const dim = result.dim('protocol')
    if (!dim || !result.document) return [{ text: finding.headline, color: undefined }]
    const colors = colorsOf(dim, result.document.base.protocol.name, theme.name)
    return splitAtNames(finding.headline, dim.names).map(({ text, at }) => ({ text, color: colors[at] }))
  })
</script>

{#if isEmpty}
  <h1 class="page-title">{whyEmpty(job)[0]}</h1>
{:else}
  <h1 class="page-title">
    <span data-testid="finding">
      {#each headline as { text, color }, i (i)}<span style:color>{withoutBreaks(text)}</span>{/each}
    </span>
    {#if provisional}
      <small title={provisional}>provisional: {plural(result.document?.repetitions ?? 0, 'seed')}</small>
    {/if}
  </h1>
{/if}
<SweepStatus
  {result}
  needsSeeds={finding.open}
  hint={map
    ? 'Each node fails in turn. Click a node to watch its run.'
    : hasDots && !isWinnerMap
      ? 'Each dot is one run. Click it to watch it.'
      : ''}
>
  {#if !isEmpty}
    <Popover label="Details" width={440} floats buttonClass="link">
      {#snippet button()}Details{/snippet}
      <div class="stack">
        <h2 class="heading">{job?.name || 'Untitled sweep'}</h2>
        {#if details && !map}<p data-testid="finding-details">{details}</p>{/if}
        <p class="mute">{isWinnerMap ? base && `${capitalise(base)}.` : under}</p>
      </div>
    </Popover>
  {/if}
  {#if isStacked && !isEmpty}
    <button class="link" data-toggles onclick={() => (isText = !isText)}>
      Show as {isText ? 'bars' : 'text'}
    </button>
  {/if}
  {@render children()}
</SweepStatus>
{#if result.paper}<p class="help"><PaperSource paper={result.paper} /></p>{/if}
{#if isEmpty}
  <div class="figure empty" data-testid="sweep-empty">
    <svg width="240" height="72" viewBox="0 0 240 72" aria-hidden="true">
      <path d="M10 62h220" stroke="var(--line-2)" stroke-width="2" />
      <path
        d="M24 20c40 4 60 22 200 30"
        stroke="var(--line-2)"
        stroke-width="2"
        fill="none"
        stroke-dasharray="5 5"
      />
      <g fill="var(--ink)">
        <circle cx="40" cy="18" r="3" /><circle cx="42" cy="30" r="3" /><circle cx="88" cy="34" r="3" />
      </g>
      <g fill="none" stroke="var(--line-2)" stroke-width="1.6">
        <circle cx="140" cy="40" r="3" /><circle cx="190" cy="46" r="3" />
      </g>
    </svg>
    <p class="lead">{whyEmpty(job)[1]}</p>
  </div>
{:else if isWinnerMap}
  {#if result.addressNote}<p class="help">{result.addressNote}</p>{/if}
  <WinnerPane {result} {paint} title={finding.headline} />
{:else if map}
  <p class="subline" data-testid="map-details">
    {withoutBreaks(details)}
    {#if maps.leftOut && view?.chart === 'map'}The small maps leave out {maps.leftOut} more, which the menu below
      offers.{/if}
  </p>
  <div class={['figure', view?.chart === 'map' && maps.network && 'map']}>
    <FailureChart
      {result}
      {map}
      {subject}
      title={finding.headline}
      caption="{details} {under} Engine {job?.engine}."
    />
  </div>
{:else if isStacked}
  {#if gaps}<p class="help">{gaps}</p>{/if}
  <div class="figure stacked">
    <StacksPane
      {result}
      {paint}
      {isText}
      title={finding.headline}
      caption="{details} {under} Engine {job?.engine}."
    />
  </div>
{:else if view && spec}
  {#if gaps}<p class="help">{gaps}</p>{/if}
  <div class={['figure', view.chart === 'table' ? 'tabular' : 'panels']} style:--panels={spec.facets.length}>
    <Chart {result} {spec} title={finding.headline} caption="{exported} Engine {job?.engine}." />
  </div>
{/if}
<div class="bottom">
  {#if view && !isEmpty}<ChartControls {result} {view} />{/if}
  {#if job}<Exports {result} />{/if}
</div>

<style>
  h1 {
    margin-top: 18px;
    text-wrap: balance;
  }
  small {
    padding: 1px 8px;
    border-radius: var(--r2);
    background: var(--wrong-soft);
    color: var(--wrong-ink);
    font-size: var(--t1);
    letter-spacing: 0;
    vertical-align: middle;
    white-space: nowrap;
  }
  .figure {
    flex: 1 1 0;
    min-height: 320px;
    display: flex;
    flex-direction: column;
    margin-top: 12px;
  }
  .map {
    min-height: auto;
  }
  .subline {
    margin-top: 2px;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .bottom {
    display: flex;
    align-items: end;
    gap: 12px;
    margin-top: 8px;
  }
  .bottom > :global(.popover) {
    margin-left: auto;
  }
  .empty {
    align-items: center;
    justify-content: center;
    overflow-wrap: anywhere;
  }
  .stacked {
    min-height: 250px;
  }
  @media (width < 960px) {
    .stacked {
      flex: 1 0 auto;
    }
  }
  /* On a phone, panels stand below each other, and a table scrolls with the page. */
  @media (width <= 640px) {
    .panels {
      min-height: clamp(320px, 160px + var(--panels) * 180px, 880px);
    }
    .tabular,
    .tabular > :global(.table) {
      flex: 1 0 auto;
    }
  }
  /* The kinds of chart stay in a low window. */
  @media (width >= 960px) and (height <= 720px) {
    .panels {
      min-height: 250px;
    }
  }
  @media (641px <= width <= 1320px) {
    h1 {
      margin-top: 12px;
      font-size: 22px;
    }
  }
</style>
