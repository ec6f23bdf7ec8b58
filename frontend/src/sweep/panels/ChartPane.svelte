<!-- The finding, the chart with its settings, and its figures as a table. -->
<script lang="ts">
  import { plural, capitalise } from '../../util/format'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import type { Problem } from '../../wire/messages.gen'
  import { specOf } from '../charts/spec'
  import { caption, coverage, findingOf, unhealedRuns } from '../finding'
  import { valueName } from '../dimensions'
  import { withoutBreaks } from '../measures'
  import { fixedAxes } from '../results'
  import { MOST_DOTS } from '../result.svelte'
  import type { Result } from '../result.svelte'
  import Chart from './Chart.svelte'
  import ChartControls from './ChartControls.svelte'
  import ResultTable from './ResultTable.svelte'

  let { result }: { result: Result } = $props()
  const view = $derived(result.view)
  const x = $derived(result.dim(result.roles.x))
  const series = $derived(result.dim(result.roles.series))
  const facet = $derived(result.dim(result.roles.facet))
  const spec = $derived(
    view &&
      specOf({
        view,
        cells: result.cells,
        dots: result.dots,
        measure: result.measure,
        x,
        series,
        facet,
      }),
  )
  const finding = $derived(
    findingOf({
      cells: result.cells,
      measure: result.measure,
      x,
      series,
      facet,
      compared: result.document?.compare ?? null,
      progress: result.progress,
      differences: result.summary?.differences ?? [],
    }),
  )
  const base = $derived.by(() => {
    const scenario = result.document?.base
    if (!scenario) return ''
    const { n } = scenario.topology
    const varied = (...keys: string[]): boolean => result.dims.some((d) => keys.includes(d.key))
    const size = typeof n === 'number' && !varied('topology', 'topology.n') ? plural(n, 'node') : ''
    const name = varied('protocol') || !result.protocol ? '' : `protocol ${result.protocol.title}`
    const network = varied('topology') || !scenario.name ? '' : `based on the run “${scenario.name}”`
    return [network, size, name].filter(Boolean).join(', ')
  })
  const held = $derived(view ? fixedAxes(view, result.dims).map(({ dim, at }) => valueName(dim, at)) : [])
  const shown = $derived(view?.dots ?? false)
  const under = $derived(
    view
      ? caption({
          base,
          held,
          chart: view.chart,
          bars: Boolean(spec?.x.names) || new Set(spec?.means.map((mean) => mean.x)).size < 2,
          dots: shown && view.chart !== 'heat',
          biased: result.cells.some(({ biased }) => biased),
          unhealed: unhealedRuns(result.cells) > 0,
        })
      : '',
  )
  const thinned = $derived.by(() => {
    const { dots } = result
    if (!dots || !shown || dots.run.length >= dots.of) return ''
    if (dots.run.length >= MOST_DOTS)
      return ` ${plural(dots.run.length, 'dot')} of ${plural(dots.of, 'run')}.`
    return ` ${plural(dots.of - dots.run.length, 'run')} without a value.`
  })
  const covers = $derived(coverage(result.progress, shown ? (result.dots?.of ?? null) : null))
  let adding = $state(false)
  let refused = $state.raw<Problem | null>(null)

  /** A refusal stands beside this button, for on a phone the panel with the other errors is far below. */
  async function addSeeds(): Promise<void> {
    const asked = result
    adding = true
    await asked.addSeeds()
    ;[adding, refused, asked.actionError] = [false, asked.actionError, null]
  }

  const empty = $derived(!result.shownSummary?.points.length)
</script>

{#if empty}
  <div class="empty" data-testid="sweep-empty">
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
    {#if !result.job}
      <h1 class="page-title">Loading the sweep</h1>
    {:else if result.job.state === 'failed'}
      <h1 class="page-title">There are no results</h1>
      <p>{capitalise(result.job.reason ?? 'The sweep failed before its first run was finished.')}</p>
    {:else if result.job.state === 'cancelled'}
      <h1 class="page-title">Cancelled before the first run was finished</h1>
      {#if !result.job.outdated}<p>You can resume it at any time.</p>{/if}
    {:else if result.job.state === 'queued'}
      <h1 class="page-title">Waiting for its turn</h1>
      <p>{result.job.reason ?? 'The chart appears with the first runs.'}</p>
    {:else if result.job.doing && !result.job.done}
      <h1 class="page-title">{capitalise(result.job.doing)}</h1>
      <p>The chart appears with the first runs.</p>
    {:else}
      <h1 class="page-title">Simulating the first runs</h1>
      <p>The chart grows as they finish.</p>
    {/if}
  </div>
{:else if view && spec}
  <h1 class="page-title" data-testid="finding">{withoutBreaks(finding.headline)}</h1>
  {#if finding.details.length || finding.uncertainty || finding.open}
    <div class="answer">
      <p data-testid="finding-details">{[...finding.details, finding.uncertainty ?? ''].join(' ').trim()}</p>
      {#if finding.open}
        <button class="solid" disabled={adding} onclick={() => void addSeeds()}>
          Run with {plural(result.moreSeeds, 'seed')}
        </button>
      {/if}
    </div>
    {#if refused}<ErrorMessage problem={refused} />{/if}
  {/if}
  <p class="caption">
    {under}{thinned}
    {covers}{#if result.summary?.truncated}{' '}Only the first points are drawn; the export has them all.{/if}
  </p>
  <ChartControls {result} {view} />
  <Chart {result} {spec} title={finding.headline} caption="{under} Engine {result.job?.engine}." />
  <ResultTable {result} />
{/if}

<style>
  h1 {
    text-wrap: balance;
  }
  .answer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 16px;
    margin-top: 6px;
    font-size: var(--t2);
    color: var(--ink-2);
  }
  .answer p {
    flex: 1 1 300px;
  }
  .answer p:empty {
    display: none;
  }
  .caption {
    font-size: var(--t2);
    color: var(--ink-3);
    margin-top: 6px;
  }
  .empty {
    margin: auto 0;
    padding: 40px max(0px, calc(50% - 230px));
    display: grid;
    gap: 8px;
  }
  .empty p {
    font-size: var(--t2);
    color: var(--ink-2);
  }
  @media (max-width: 1320px) {
    h1 {
      font-size: 22px;
    }
    .answer,
    .caption {
      font-size: var(--t1);
      margin-top: 3px;
    }
  }
  @media (max-width: 640px) {
    h1 {
      font-size: var(--t3);
    }
  }
</style>
