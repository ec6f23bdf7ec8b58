<!-- Shows the chart of a sweep, in which the pointer and the keyboard select runs. -->
<script lang="ts">
  import { claimSwipes } from '../../util/swipes'
  import { asProblem } from '../../wire/api'
  import { theme } from '../../util/theme.svelte'
  import type * as Charts from '../charts/chart'
  import { readChartTheme } from '../charts/style'
  import type { ChartSpec } from '../charts/spec'
  import { formatMeasure } from '../measures'
  import { pointName } from '../dimensions'
  import type { Result } from '../result.svelte'
  import { isNavigationKey, nextRun } from '../keyboard'
  import { openRun } from '../openRun'

  interface Props {
    result: Result
    spec: ChartSpec
    title: string
    caption: string
  }
  let { result, spec, title, caption }: Props = $props()

  let host = $state.raw<HTMLElement>()
  let [width, height] = $state([0, 0])
  let hovered = $state.raw<number | null>(null)
  let charts = $state.raw<typeof Charts>()
  import('../charts/chart').then(
    (library) => (charts = library),
    (error: unknown) => (result.actionError = asProblem(error)),
  )

  $effect(() => {
    void theme.name // the colours are read anew
    if (!host || !charts || width < 80 || height < 80) return undefined
    const palette = readChartTheme(host)
    const chart = charts.drawChart(spec, { width, height }, palette)
    host.prepend(...chart.layers)
    result.chart = { ...chart, theme: palette, words: () => ({ title, caption }) }
    return () => chart.layers.forEach((layer) => layer.remove())
  })
  $effect(() => () => (result.chart = null))

  /** Returns the label of a run's dot: its value, and its seed or whether it is the worst or median run. */
  function wordsOf(run: number): string {
    const i = result.dots?.run.indexOf(run) ?? -1
    if (!result.dots || i < 0) return ''
    const spread = result.spreadAt(result.dots.point[i])
    const value = formatMeasure(result.dots.value[i], result.measure)
    const extreme = result.measure.better ? 'worst' : 'highest'
    if (hovered !== run && spread?.worst_run === run) return `${value}, ${extreme} of ${spread.n}`
    if (hovered !== run && spread?.median_run === run) return `${value}, in the middle of ${spread.n}`
    return `${value}, seed ${result.dots.seed[i]}`
  }
  $effect(() => {
    const run = hovered ?? result.selected
    result.chart?.mark(run, run === null ? '' : wordsOf(run))
  })

  const spoken = $derived.by(() => {
    const { run, selected } = result
    if (selected === null) return ''
    return run?.run === selected
      ? `Seed ${run.seed}, ${pointName(run.values, result.dims)}: ${wordsOf(selected)}`
      : wordsOf(selected)
  })

  /** Returns the number of the run near the pointer, or null. */
  function at(e: MouseEvent): number | null {
    const box = host?.getBoundingClientRect()
    return (box && result.chart?.runAt(e.clientX - box.left, e.clientY - box.top)) ?? null
  }

  /** Moves the selection on a navigation key, and opens the selected run on Enter. */
  function key(e: KeyboardEvent): void {
    if (e.ctrlKey || e.metaKey || e.altKey) return
    if (e.key === 'Enter' && result.run && result.run.run === result.selected) {
      e.preventDefault()
      void openRun(result, result.run)
    } else if (isNavigationKey(e.key)) {
      e.preventDefault()
      e.stopPropagation()
      const to = nextRun(spec.dots, result.selected, e.key)
      if (to !== null) void result.select(to)
    }
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  class={['chart', hovered !== null && 'hit']}
  bind:this={host}
  bind:clientWidth={width}
  bind:clientHeight={height}
  role="application"
  tabindex="0"
  aria-roledescription="chart"
  aria-label="{title}. {caption} Arrow keys move from run to run, Enter opens one."
  data-testid="sweep-chart"
  data-dots={spec.dots.length}
  {@attach (chart) => claimSwipes(chart, 'pan-y')}
  onkeydown={key}
  onpointermove={(e) => e.pointerType === 'mouse' && (hovered = at(e))}
  onpointerleave={() => (hovered = null)}
  onclick={(e) => {
    const run = at(e)
    if (run !== null) void result.select(run)
  }}
>
  <span class="aloud" role="status">{spoken}</span>
</div>

<style>
  .chart {
    flex: 1 0 340px;
    min-height: 0;
    position: relative;
    border-radius: var(--r1);
  }
  .chart :global(svg) {
    position: absolute;
    inset: 0;
    max-width: none;
    /* Each picture is a layer, so that moving the ring does not repaint thousands of dots. */
    will-change: transform;
    user-select: none;
    pointer-events: none;
  }
  .hit {
    cursor: pointer;
  }
  @media (max-height: 760px) {
    .chart {
      flex-basis: 300px;
    }
  }
  @media (max-width: 640px) {
    .chart {
      flex: none;
      height: 320px;
      margin: 0 -8px;
    }
  }
</style>
