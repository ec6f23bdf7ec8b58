<!-- Shows the chart of a sweep, in which the pointer and the keyboard select runs. -->
<script lang="ts">
  import { tick } from 'svelte'
  import { later } from '../../util/later'
  import { claimSwipes } from '../../util/swipes'
  import { asProblem } from '../../wire/api'
  import type * as Charts from '../charts/chart'
  import { readTheme } from '../../canvas/theme'
  import { chartColors } from '../chartColors'
  import type { ChartSpec } from '../charts/spec'
  import { formatMeasure } from '../measures'
  import { pointName } from '../dimensions'
  import type { Result } from '../result.svelte'
  import { isNavigationKey, nextInChart } from '../keyboard'
  import { chooseRun } from '../openRun'
  import { Picker } from '../picker.svelte'
  import ChartWithoutValues from './ChartWithoutValues.svelte'
  import ResultTable from './ResultTable.svelte'

  interface Props {
    result: Result
    spec: ChartSpec
    title: string
    caption: string
  }
  let { result, spec, title, caption }: Props = $props()

  let host = $state.raw<HTMLElement>()
  let [width, height] = $state([0, 0])
  const picker = new Picker<number>({
    result: () => result,
    itemsAt: ({ x, y }, isMouse) => result.chart?.runsAt(x, y, isMouse) ?? [],
    click,
    move,
  })
  let charts = $state.raw<typeof Charts>()
  later(() => import('../charts/chart')).then(
    (library) => (charts = library),
    (error: unknown) => (result.actionError = asProblem(error)),
  )

  const isTable = $derived(result.view?.chart === 'table')
  const { hues } = $derived(chartColors(result))

  $effect(() => {
    if (!host || !charts || width < 80 || height < 80) return undefined
    const palette = { ...readTheme(host), hues }
    const chart = charts.drawChart(spec, { width, height }, palette)
    host.prepend(...chart.layers)
    result.chart = { ...chart, theme: palette, words: () => ({ title, caption }) }
    return () => {
      chart.layers.forEach((layer) => layer.remove())
      result.chart = null
    }
  })

  // A long list of rows opens at the best choice.
  const leader = $derived(spec.rows.length ? result.cell?.results[0]?.run : undefined)
  $effect(() => {
    const y = leader === undefined ? undefined : result.chart?.heightOf(leader)
    if (y !== undefined && y > height - 40) host?.parentElement?.scrollTo({ top: y - height / 2 })
  })

  /** Returns the label of a run's dot: its seed, and its value with whether it is the worst or the median run. */
  function wordsOf(run: number): [string, string] {
    const i = result.dots?.run.indexOf(run) ?? -1
    if (!result.dots || i < 0) return ['', '']
    const spread = result.spreadAt(result.dots.point[i])
    const value = formatMeasure(result.dots.value[i], result.measure)
    const extreme = result.measure.better ? ', worst' : ', highest'
    const rank = spread?.worst_run === run ? extreme : spread?.median_run === run ? ', median' : ''
    return [`Seed ${result.dots.seed[i]}`, spread?.min === spread?.max ? value : value + rank]
  }
  $effect(() => {
    const runs = [...new Set([picker.hovered ?? null, result.selected])].filter((run) => run !== null)
    result.chart?.mark(runs.map((run) => ({ run, words: wordsOf(run) })))
  })

  const spoken = $derived.by(() => {
    const { run, selected } = result
    if (selected === null) return ''
    const [seed, value] = wordsOf(selected)
    return run?.run === selected
      ? `Seed ${run.seed}, ${pointName(run.values, result.dims)}: ${value}`
      : `${seed}: ${value}`
  })

  /** The nearest run at the last click. */
  let clicked: number | undefined
  /** Selects the run at the pointer. Further clicks at the same place select the runs that it hides. */
  function click(runs: number[]): void {
    const run = runs[runs[0] === clicked ? (runs.indexOf(result.selected ?? -1) + 1) % runs.length : 0]
    clicked = runs[0]
    if (run !== undefined) void chooseRun(result, run)
  }

  function move(key: string): boolean {
    if (!isNavigationKey(key)) return false
    const to = nextInChart(spec, result.selected, key)
    if (to !== null) {
      void result.select(to)
      void tick().then(() => result.chart?.layers[1].lastElementChild?.scrollIntoView({ block: 'nearest' }))
    }
    return true
  }
</script>

{#if isTable}
  <ResultTable {result} />
{:else if result.cells.every(({ spread }) => spread.mean === null)}
  <ChartWithoutValues {result} choose={(run) => chooseRun(result, run)} />
{:else}
  <div class="frame">
    <!-- A chart with many rows is higher than its frame. -->
    <div class="fill scroll" bind:clientWidth={width} bind:clientHeight={height}>
      <div
        class={['chart', picker.hovered !== undefined && 'hit']}
        bind:this={host}
        {...picker.attributes}
        aria-roledescription="chart"
        aria-label="{title}. {caption} Arrow keys move from run to run, and Enter opens the run in Play."
        data-testid="sweep-chart"
        data-dots={spec.dots.length}
        {@attach (chart) => claimSwipes(chart, 'pan-y')}
      >
        <span class="aloud" role="status">{spoken}</span>
      </div>
    </div>
  </div>
{/if}

<style>
  .frame {
    flex: 1;
    position: relative;
  }
  .scroll {
    overflow-x: hidden;
  }
  .chart {
    position: relative;
    min-height: 100%;
    border-radius: var(--r1);
    outline-offset: -2px;
  }
  .chart :global(svg) {
    max-width: none;
    /* Each picture is a layer, so that moving the ring does not repaint thousands of dots. */
    will-change: transform;
    user-select: none;
    pointer-events: none;
  }
  .chart :global(svg + svg) {
    position: absolute;
    inset: 0;
  }
  .chart :global(circle) {
    scroll-margin: 48px;
  }
  /* Below the picture, this would make the frame scroll by one pixel, and swallow the page's scroll gestures. */
  .aloud {
    top: 0;
  }
  .hit {
    cursor: pointer;
  }
</style>
