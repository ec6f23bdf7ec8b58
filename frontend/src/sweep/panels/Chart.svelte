<!-- The chart. Pointer and keys select runs in it. -->
<script lang="ts">
  import { claimSwipes } from '../../util/swipes'
  import { asProblem } from '../../wire/api'
  import { theme } from '../../util/theme.svelte'
  import type { Chart } from '../charts/chart'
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
  let drawn = $state.raw<Chart | null>(null)
  let hovered = $state.raw<number | null>(null)
  const library = import('../charts/chart')

  $effect(() => {
    const [element, rows, size] = [host, spec, { width, height }]
    void theme.name // the colours are read anew
    if (!element || size.width < 80 || size.height < 80) return
    let late = false
    const draw = async (): Promise<void> => {
      const charts = await library.catch((error: unknown) => void (result.actionError = asProblem(error)))
      if (late || !charts) return
      const palette = readChartTheme(element)
      const made = charts.drawChart(rows, size, palette)
      for (const old of drawn?.layers ?? []) old.remove()
      element.prepend(...made.layers)
      drawn = made
      result.chart = { chart: made, theme: palette, title, caption }
    }
    void draw()
    return () => (late = true)
  })
  $effect(() => () => (result.chart = null))

  const stops = $derived(
    spec.kind === 'heat'
      ? spec.tiles.flatMap((t) => (t.run === null ? [] : [{ run: t.run, x: t.x, y: t.y, s: 0, f: t.f }]))
      : spec.dots,
  )

  function wordsOf(run: number): string {
    const i = result.dots?.run.indexOf(run) ?? -1
    if (!result.dots || i < 0) return ''
    const point = result.shownSummary?.points.find((p) => p.point === result.dots?.point[i])
    const spread = point?.metrics[result.view?.metric ?? '']
    const value = formatMeasure(result.dots.value[i], result.measure)
    const extreme = result.measure.better ? 'worst' : 'highest'
    if (hovered !== run && spread?.worst_run === run) return `${value}, ${extreme} of ${spread.n}`
    if (hovered !== run && spread?.median_run === run) return `${value}, in the middle of ${spread.n}`
    return `${value}, seed ${result.dots.seed[i]}`
  }
  $effect(() => {
    const run = hovered ?? result.selected
    drawn?.mark(run, run === null ? '' : wordsOf(run))
  })

  const spoken = $derived.by(() => {
    const { run, selected } = result
    if (selected === null) return ''
    return run?.run === selected
      ? `Seed ${run.seed}, ${pointName(run.values, result.dims)}: ${wordsOf(selected)}`
      : wordsOf(selected)
  })

  function at(e: PointerEvent | MouseEvent): number | null {
    const box = host?.getBoundingClientRect()
    return (box && drawn?.runAt(e.clientX - box.left, e.clientY - box.top)) ?? null
  }

  function key(e: KeyboardEvent): void {
    if (e.ctrlKey || e.metaKey || e.altKey) return
    if (e.key === 'Enter' && result.run && result.run.run === result.selected) {
      e.preventDefault()
      void openRun(result, result.run)
    } else if (isNavigationKey(e.key)) {
      e.preventDefault()
      e.stopPropagation()
      const to = nextRun(stops, result.selected, e.key)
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
  data-dots={stops.length}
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
  .chart :global(:is(svg, canvas)) {
    position: absolute;
    inset: 0;
    display: block;
    max-width: none;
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
