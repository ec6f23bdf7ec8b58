/** Tests the headlines of sweep charts, and the selection and naming of the points behind them. */
import { describe, expect, it } from 'vitest'
import type { SweepSpread, SweepSummary } from '../wire/messages.gen'
import type { Answer } from './answer'
import { asSweep } from './document'
import { findingOf } from './finding'
import { measureOf, formatMeasure, formatShort, formatMean } from './measures'
import { pointName } from './dimensions'
import { dimensionsOf, worded } from './dimensionsFixture'
import { cellsOf, defaultView, fixedAxes, assignAxis, rankOf } from './results'
import type { Dimension } from './dimensions'
import type { Cell, View } from './results'

const hops = measureOf('hops_per_delivery')
const ratio = measureOf('delivery_ratio')

/** Returns the statistics of n runs with this mean and half-width of the confidence interval. */
function around(mean: number | null, half = 0.1, n = 60): SweepSpread {
  const at = (d: number): number | null => (mean === null ? null : mean + d)
  return {
    n,
    mean,
    sd: half,
    ci95_low: at(-half),
    ci95_high: at(half),
    min: at(-1),
    max: at(1),
    q: [],
    median_run: 1,
    worst_run: 2,
    unhealed: 0,
  }
}
const cell = (xi: number, si: number, mean: number | null, half = 0.1, n = 60): Cell => ({
  point: 10 * xi + si,
  xi,
  si,
  fi: 0,
  spread: around(mean, half, n),
  biased: false,
})
const degree = worded({
  key: 'topology.mean_degree',
  title: 'Mean degree',
  along: [],
  unit: '',
  numeric: true,
  values: [8, 16, 30],
  names: ['8', '16', '30'],
})
const protocol = worded({
  key: 'protocol',
  title: 'Protocol',
  along: [],
  unit: '',
  numeric: false,
  values: ['PSVR', 'Shen'],
  names: ['PSVR', 'Shen'],
})
/** Returns the headline and details for these cells, joined with " | ". */
const find = (
  cells: Cell[],
  measure = hops,
  series: Dimension | null = protocol,
  x: Dimension | null = degree,
): string => whole(findingOf({ cells, measure, x, series, progress }))
const progress = { state: 'final', runs: 60, done: 60, failed: 0, truncated: false } as const
const whole = ({ headline, details }: Answer): string => [headline, ...details].join(' | ')

describe('two axes', () => {
  it.each([
    [[2, 6, 3], [3, 7, 4], 'first rise and then fall as mean degree grows, and depend on'],
    [[6, 2, 5], [7, 3, 6], 'first fall and then rise as mean degree grows, and depend on'],
    [[2, 6, 3], [7, 3, 6], 'depend on mean degree and on'],
  ])('describes a turning point only if the lines %j and %j share it', (a, b, words) => {
    const cells = [a, b].flatMap((means, si) => means.map((mean, xi) => cell(xi, si, mean)))
    expect(find(cells)).toBe(`Hops per delivery ${words} the protocol`)
  })

  it('names no effect while the means leave out runs that did not heal', () => {
    const lucky = { ...cell(0, 0, 1), spread: { ...around(1, 0.1, 5), unhealed: 55 } }
    const never = { ...cell(1, 0, null), spread: { ...around(null, 0, 0), unhealed: 60 } }
    expect(find([lucky, cell(0, 1, 9)], measureOf('healed_s'))).toBe(
      'Time to heal: 55 of 120 runs did not heal',
    )
    expect(find([never], measureOf('healed_s'))).toBe('Time to heal: 60 of 60 runs did not heal')
  })

  it('uses the preposition "on" for a network and "with" for a radio', () => {
    const cells = [cell(0, 0, 6), cell(1, 0, 2), cell(0, 1, 6), cell(1, 1, 6)]
    expect(find(cells, hops, { ...protocol, key: 'topology', title: 'Network' })).toContain(
      'but only on PSVR',
    )
    expect(find(cells, hops, { ...protocol, key: 'radio', title: 'Radio' })).toContain('but only with PSVR')
  })

  it('speaks of the whole sweep if the chart holds an axis fixed, and of the chart in the details', () => {
    const shown = { cells: [cell(0, 0, 4), cell(2, 0, 8)], measure: hops, x: degree, series: null, progress }
    const [held, others] = [['loss 0 %'], [...shown.cells, cell(0, 0, 9)]]
    const unhealed = { ...cell(2, 0, null), spread: { ...around(null, 0, 0), unhealed: 60 } }
    expect(findingOf({ ...shown, held, whole: [...others, unhealed] }).headline).toContain(
      '60 of 240 runs did not heal',
    )
    expect(findingOf({ ...shown, held, progress: { ...progress, truncated: true } }).headline).toContain(
      'No final answer',
    )
    expect(findingOf({ ...shown, held, whole: [...others, cell(2, 0, 1)] })).toMatchObject({
      headline: 'Hops per delivery: the mean ranges from 1.00 to 9.00 across 4 settings',
      details: [
        'In this chart: Hops per delivery rise from 4.00 to 8.00 as mean degree grows from 8 to 30 (loss 0 %).',
      ],
    })
  })

  it('says "nothing measured" if no point has a value', () =>
    expect(find([cell(0, 0, null), cell(0, 1, null)])).toBe('Hops per delivery: nothing measured'))
})

describe('a single line', () => {
  const line = (...means: number[]): Cell[] => means.map((m, i) => cell(i, 0, m))

  it.each([
    [[7.3, 5, 3.8], 'Hops per delivery fall from 7.30 to 3.80 as mean degree grows from 8 to 30'],
    [[3, 3.5, 4], 'Hops per delivery rise from 3.00 to 4.00 as mean degree grows from 8 to 30'],
    [[4, 4.05, 4.1], 'Hops per delivery hardly change as mean degree grows from 8 to 30'],
    [[4, 4.25, 4.1], 'Hops per delivery move between 4.00 and 4.25 as mean degree grows from 8 to 30'],
    [[4, 2, 5], 'Hops per delivery are lowest with a mean degree of 16: 2.00'],
    [[4, 9, 5], 'Hops per delivery are highest with a mean degree of 16: 9.00'],
  ])('describes the trend of the means %j', (means, text) =>
    expect(find(line(...means), hops, null)).toBe(text),
  )

  it.each([
    [[3, 3.5, 4], 'as speed grows from 8 m/s to 30 m/s'],
    [[4, 2, 5], 'lowest with a speed of 16 m/s:'],
  ])('names the unit of its axis: %j', (means, text) => {
    const x = worded({ ...degree, title: 'Speed', unit: 'm/s' })
    const shown = { cells: line(...means), measure: hops, x, series: null, facet: null }
    expect(findingOf({ ...shown, progress }).headline).toContain(text)
  })

  it('compares the growth with the number of nodes', () => {
    const axis = { path: 'topology.n', values: [10, 40] }
    const [x] = dimensionsOf([axis], () => 'Nodes')
    expect(find(line(3, 6), hops, null, x)).toContain('That is 2× as many for 4× as many nodes')
  })

  it('is not called flat if its confidence intervals are wide', () =>
    expect(find([cell(0, 0, 2.78, 0.93), cell(1, 0, 1.94, 0.14)], hops, null)).toBe(
      'It is not yet clear how hops per delivery change as mean degree grows from 8 to 16',
    ))

  it('a single point says how much its runs differ', () =>
    expect(find([cell(0, 0, 4)], hops, null, null)).toBe(
      'Hops per delivery: from 3.00 to 5.00 in 60 runs | The mean is 4.00 ± 0.10.',
    ))
})

describe('from the summary to a chart', () => {
  const document = asSweep({
    base: { version: 1, topology: { kind: 'gnp', n: 50 }, protocol: { name: 'psvr' } },
    axes: [
      { path: 'topology.mean_degree', values: [8, 16, 30] },
      { path: 'radio.loss', from: 0, to: 0.3, step: 0.1 },
      { path: 'protocol', values: [{ name: 'psvr' }, { name: 'shen' }], labels: ['PSVR', 'Shen'] },
    ],
    compare: 'protocol',
    repetitions: 60,
  })
  const dims = dimensionsOf(document.axes, (path) => path.split('.').at(-1) ?? '')
  const view = defaultView(document, dims, ['hops_per_delivery'])
  const summary: SweepSummary = {
    engine: '2.1.0',
    runs_done: 24,
    runs_failed: 0,
    first_error: null,
    runs_warned: 0,
    first_warning: null,
    warnings: [],
    reach_warning: null,
    differences: [],
    truncated: false,
    points: [8, 16, 30].flatMap((d, i) =>
      [0, 0.1, 0.2, 0.30000000000000004].flatMap((loss, j) =>
        ['PSVR', 'Shen'].map((name, k) => ({
          point: i * 8 + j * 2 + k,
          values: { 'topology.mean_degree': d, 'radio.loss': loss, protocol: name },
          metrics: { hops_per_delivery: around(d) },
          reach: null,
          standings: {},
        })),
      ),
    ),
  }

  it('puts a numeric axis along x, and shows the compared axis as series', () =>
    expect(view).toMatchObject({
      chart: 'lines',
      x: 'radio.loss',
      series: 'protocol',
      metric: 'hops_per_delivery',
    }))

  it('fixes each axis that the chart does not show at one value', () => {
    expect(fixedAxes(view, dims).map(({ dim, at }) => [dim.key, at])).toEqual([['topology.mean_degree', 0]])
    const cells = cellsOf(summary, dims, { ...view, fixed: { 'topology.mean_degree': 2 } })
    expect(cells).toHaveLength(8)
    expect(cells.every((c) => c.spread.mean === 30)).toBe(true)
    expect(cells.map((c) => [c.si, c.xi])).toEqual([0, 1].flatMap((s) => [0, 1, 2, 3].map((x) => [s, x])))
  })

  it.each([
    [{ facet: 'topology.mean_degree' }, 24],
    [{ chart: 'histogram' }, 2],
    [{ chart: 'ecdf', facet: 'radio.loss' }, 8],
    [{ chart: 'heat', series: 'topology.mean_degree' }, 12],
    [{ metric: 'unknown' }, 0],
    [{ series: 'radio.loss' }, 4],
  ] as [Partial<View>, number][])('%j shows %d points', (change, n) =>
    expect(cellsOf(summary, dims, { ...view, ...change })).toHaveLength(n),
  )

  it('puts the compared axis along x when it is too long for lines', () => {
    const names = Array.from({ length: 7 }, (_, i) => ({ name: `p${i}` }))
    const axes = document.axes.map((axis) =>
      'path' in axis && axis.path === 'protocol' ? { path: 'protocol', values: names } : axis,
    )
    const many = dimensionsOf(axes)
    const { x, series } = defaultView({ ...document, axes }, many, ['messages'])
    expect([view.x, view.series]).toEqual(['radio.loss', 'protocol'])
    expect([x, series]).toEqual(['protocol', 'topology.mean_degree'])
  })

  it('assigns each axis to at most one of x, series and facet', () => {
    const looked = (role: 'x' | 'series' | 'facet', key: string): string[] => {
      const { x, series, facet } = { ...view, ...assignAxis(view, role, key) }
      return [x, series, facet]
    }
    expect(looked('x', 'protocol')).toEqual(['protocol', 'radio.loss', ''])
    expect(looked('facet', 'protocol')).toEqual(['radio.loss', '', 'protocol'])
    expect(looked('facet', 'topology.mean_degree')).toEqual([
      'radio.loss',
      'protocol',
      'topology.mean_degree',
    ])
    expect(looked('series', '')).toEqual(['radio.loss', '', ''])
  })

  it('names a point by its axis values', () =>
    expect(pointName(summary.points[3]?.values ?? {}, dims)).toBe('mean degree 8, loss 10 %, Shen'))

  it('ranks a run among its seeds from the best', () => {
    expect(rankOf(6, [1, 4, 6, 5], 'less')).toBe(4)
    expect(rankOf(6, [1, 4, 6, 5], 'more')).toBe(1)
  })
})

describe('formatting of metric values', () => {
  it.each([
    [0, '0'],
    [0.0004, '0.0004'],
    [0.0512, '0.0512'],
    [0.5, '0.500'],
    [6.081, '6.08'],
    [42.25, '42.3'],
    [1234.5, '1,235'],
  ])('formats %d as %s', (x, text) => expect(formatShort(x)).toBe(text))

  it('appends the unit, and shows a dash for a missing value', () => {
    expect(formatMeasure(0.973, ratio)).toBe('97.3 %')
    expect(formatMeasure(3.5, measureOf('stabilised_s.ring'))).toBe('3.50 s')
    expect(formatMeasure(null, hops)).toBe('–')
  })

  it('gives a mean and its interval the same number of decimals', () =>
    expect(formatMean(6.081, 0.419, hops)).toEqual(['6.08', '0.42']))
})
