<!-- Shows a sweep's headline, its chart with the chart's settings, and the results as a table. -->
<script lang="ts">
  import { plural, capitalise } from '../../util/format'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import type { Problem } from '../../wire/messages.gen'
  import { averaging } from '../averaging'
  import { specOf } from '../charts/spec'
  import { caption, coverage, findingOf } from '../finding'
  import { withoutBreaks } from '../measures'
  import { MOST_DOTS } from '../result.svelte'
  import type { Result } from '../result.svelte'
  import Chart from './Chart.svelte'
  import ChartControls from './ChartControls.svelte'
  import Exports from './Exports.svelte'

  let { result }: { result: Result } = $props()
  const { view, cells, dots, measure, shown, progress, job } = $derived(result)
  const spec = $derived(view && specOf({ view, cells, dots, measure, ...shown }))
  const finding = $derived(
    findingOf({
      cells,
      measure,
      ...shown,
      compared: result.document?.compare ?? null,
      progress,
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
    const warmup = scenario.warmup_s && !varied('warmup_s') ? `after a warm-up of ${scenario.warmup_s} s` : ''
    return [network, size, name, warmup].filter(Boolean).join(', ')
  })
  const drawn = $derived(view?.dots ? dots : null)
  const seeds = $derived(progress.state === 'final' ? (result.document?.repetitions ?? null) : null)
  const averaged = $derived(averaging(measure, cells, seeds))
  const under = $derived(
    spec && view ? `${caption(base, view, result.dims, cells, spec)} ${averaged}`.trim() : '',
  )
  const thinned = $derived.by(() => {
    if (!drawn || drawn.run.length >= drawn.of) return ''
    if (drawn.run.length >= MOST_DOTS)
      return ` ${plural(drawn.run.length, 'dot')} of ${plural(drawn.of, 'run')}.`
    if (averaged && seeds) return '' // `averaged` counts these runs
    return ` ${plural(drawn.of - drawn.run.length, 'run')} without a value.`
  })
  let adding = $state(false)
  let refused = $state.raw<Problem | null>(null)

  /**
   * Repeats the sweep with more seeds. An error appears beside the button, because on a phone the other errors are far
   * below.
   */
  async function addSeeds(): Promise<void> {
    const asked = result
    adding = true
    await asked.startAgain(asked.moreSeeds)
    ;[adding, refused, asked.actionError] = [false, asked.actionError, null]
  }

  /** The title and the text that stand in for the chart while no run is finished. */
  function whyEmpty(): string[] {
    const later = 'The chart appears with the first runs.'
    if (!job) return ['Loading the sweep']
    const { state, reason, doing, done, outdated } = job
    if (state === 'failed')
      return [
        'There are no results',
        capitalise(reason ?? 'The sweep failed before its first run was finished.'),
      ]
    if (state === 'cancelled')
      return ['Cancelled before the first run was finished', outdated ? '' : 'You can resume it at any time.']
    if (state === 'queued') return ['Waiting for its turn', reason ?? later]
    return doing && !done
      ? [capitalise(doing), later]
      : ['Simulating the first runs', 'The chart grows as they finish.']
  }
</script>

{#if !result.shownSummary?.points.length}
  {const [title, text] = $derived(whyEmpty())}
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
    <h1 class="page-title">{title}</h1>
    <p class="lead">{text}</p>
  </div>
{:else if view && spec}
  <h1 class="page-title" data-testid="finding">{withoutBreaks(finding.headline)}</h1>
  <p class="lead">{coverage(progress, drawn?.of ?? null)} Each dot is one run. Click it to watch it.</p>
  <div class="figure">
    <Chart {result} {spec} title={finding.headline} caption="{under} Engine {job?.engine}." />
  </div>
  <div class="bottom">
    <ChartControls {result} {view} />
    <Exports {result} />
  </div>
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
    color: var(--ink-2);
  }
  .answer p {
    flex: 1 1 300px;
  }
  .answer p:empty {
    display: none;
  }
  .figure {
    flex: 1 1 0;
    min-height: 320px;
    display: flex;
    flex-direction: column;
    margin-top: 12px;
  }
  .bottom {
    display: flex;
    align-items: end;
    justify-content: space-between;
    gap: 12px;
    margin-top: 8px;
  }
  .empty {
    margin: auto 0;
    padding: 40px max(0px, calc(50% - 230px));
  }
  @media (641px <= width <= 1320px) {
    h1 {
      font-size: 22px;
    }
  }
  @media (max-width: 1320px) {
    .answer,
    .caption {
      font-size: var(--t1);
      margin-top: 3px;
    }
  }
</style>
