/** Tests the data that is computed for each kind of chart. */
import { describe, expect, it } from 'vitest'
import type { SweepDots, SweepSpread } from '../../wire/messages.gen'
import { measureOf } from '../measures'
import { worded } from '../dimensionsFixture'
import type { Cell, ChartKind, View } from '../results'
import { histogram } from './distributions'
import { axisTitle } from './rows'
import { scalesOf, ticksOf } from './scales'
import { wrapped } from './svg'
import { nextInChart } from '../keyboard'
import { hueOf, specOf } from './spec'
import type { ChartSpec } from './spec'

const spread = (mean: number): SweepSpread => ({
  n: 1,
  mean,
  sd: 1,
  ci95_low: mean - 0.1,
  ci95_high: mean + 0.1,
  min: mean - 1,
  max: mean + 1,
  q: Array.from({ length: 101 }, (_, i) => mean - 0.5 + i / 100),
  median_run: 1,
  unhealed: 0,
  worst_run: 2,
})
const cells: Cell[] = [0, 1].flatMap((si) =>
  [0, 1].map((xi) => ({ point: 2 * si + xi, xi, si, fi: 0, spread: spread(2 + si + xi), biased: false })),
)
const degree = worded({
  key: 'd',
  title: 'Degree',
  unit: 'links',
  along: [],
  numeric: true,
  values: [8, 16],
  names: ['8', '16'],
})
const protocol = worded({
  key: 'p',
  title: 'Protocol',
  along: [],
  unit: '',
  numeric: false,
  values: ['A', 'B'],
  names: ['A', 'B'],
})
const dots: SweepDots = {
  run: [0, 1, 2, 3, 4, 5],
  point: [0, 0, 0, 1, 3, 9],
  seed: [1, 2, 3, 1, 1, 1],
  value: [1, 2, 3, 2.5, 3, 7],
  of: 6,
}
const view: View = {
  chart: 'lines',
  metric: 'hops',
  x: 'd',
  series: 'p',
  facet: '',
  fixed: {},
  logX: false,
  logY: false,
  dots: true,
}

function spec(chart: ChartKind, change: Partial<View> = {}, name = 'hops_per_delivery'): ChartSpec {
  return specOf({
    view: { ...view, chart, ...change },
    cells,
    dots,
    measure: measureOf(name),
    x: degree,
    series: protocol,
    facet: null,
  })
}

describe('the data of a chart', () => {
  it('the confidence band of a ratio stays between 0 and 100 %', () => {
    const wide = { ...cells[0]!, spread: { ...spread(0.5), min: 0, max: 1, ci95_low: -0.2, ci95_high: 1.2 } }
    const measure = measureOf('delivery_ratio')
    const { means } = specOf({
      view,
      cells: [wide],
      dots: null,
      measure,
      x: degree,
      series: null,
      facet: null,
    })
    expect(means).toMatchObject([{ low: 0, high: 100 }])
  })

  it('a line chart has means with intervals, and dots only for the points that it shows', () => {
    const { means, dots: shown, x, series } = spec('lines')
    expect(means[0]).toMatchObject({ x: 8, y: 2, low: 1.9, high: 2.1, s: 0, f: 0, biased: false })
    expect(means).toHaveLength(4)
    expect(shown.map((d) => [d.run, d.x, d.s])).toEqual([
      [0, 8, 0],
      [1, 8, 0],
      [2, 8, 0],
      [3, 16, 0],
      [4, 16, 1],
    ])
    expect(x).toMatchObject({ label: 'Degree (links)', at: [8, 16], extent: [8, 16] })
    expect(series).toEqual(['A', 'B'])
  })

  it('ratios are scaled to per cent', () => expect(spec('lines', {}, 'delivery_ratio').means[0]?.y).toBe(200))

  it('dots can be left out', () => {
    expect(spec('lines', { dots: false }).dots).toEqual([])
  })

  it('box plots use the 5th, 25th, 50th, 75th and 95th percentiles', () =>
    expect(spec('box').boxes[0]?.q.map((v) => Math.round(v * 100) / 100)).toEqual([
      1.55, 1.75, 2, 2.25, 2.45,
    ]))

  it('a histogram sums to a hundred per cent a series, and holds every dot in its bar', () => {
    const { bins, dots: within } = spec('histogram')
    const sum = (s: number): number => bins.filter((b) => b.s === s).reduce((n, b) => n + b.share, 0)
    expect([sum(0), sum(1)]).toEqual([100, 100])
    for (const d of within)
      expect(bins.some((b) => b.s === d.s && d.x >= b.from && d.x <= b.to + 1e-9 && d.y <= b.share)).toBe(
        true,
      )
  })

  it('the largest value of a histogram is in its last bar', () => {
    const last = spec('histogram')
      .bins.filter((b) => b.s === 0)
      .at(-1)
    expect(last?.to).toBeCloseTo(3)
    expect(last?.share).toBe(25)
  })

  it('an ECDF rises from 0 to 100 % with one step and one dot for each run', () => {
    const { steps, dots: on } = spec('ecdf')
    const own = steps.filter((b) => b.s === 0)
    expect(own.map((b) => [b.from, b.share])).toEqual([
      [1, 0],
      [1, 25],
      [2, 50],
      [2.5, 75],
      [3, 100],
    ])
    expect(on.filter((d) => d.s === 0).map((d) => d.y)).toEqual([25, 50, 75, 100])
  })

  it('an ECDF uses percentiles if the dots are only a sample of the runs', () => {
    const [one] = cells
    if (!one) throw new Error('no cell')
    const { steps } = specOf({
      view: { ...view, chart: 'ecdf' },
      cells: [{ ...one, spread: { ...one.spread, n: 1000 } }],
      dots,
      measure: measureOf('hops'),
      x: degree,
      series: protocol,
      facet: null,
    })
    expect(steps).toHaveLength(101)
    expect([steps[0], steps.at(-1)].map((b) => b?.share)).toEqual([0, 100])
  })

  it('a heat map has one tile for each point, which selects its median run', () => {
    const { tiles, y, dots: runs } = spec('heat', { dots: false })
    expect(runs[0]).toMatchObject({ x: 0, y: 0, run: 1 })
    expect(tiles).toHaveLength(4)
    expect(tiles[0]).toMatchObject({ x: 0, y: 0, mean: 2, label: '2.00', run: 1 })
    expect(y.names).toEqual(['A', 'B'])
  })

  it('a constant metric gets a y range that is not empty', () => {
    const of = (metric: string, value: number) =>
      specOf({
        view: { ...view, dots: false },
        cells: cells.map((c) => ({
          ...c,
          spread: { ...spread(value), ci95_low: value, ci95_high: value },
        })),
        dots: null,
        measure: measureOf(metric),
        x: degree,
        series: protocol,
        facet: null,
      }).y.extent
    expect(of('delivery_ratio', 1)).toEqual([0, 100])
    expect(of('messages', 30)).toEqual([0, 60])
    expect(of('duplicates', 0)).toEqual([0, 1])
  })

  it('a logarithmic axis omits values of zero', () => {
    const { dots: shown, means } = specOf({
      view: { ...view, logY: true },
      cells: [{ point: 0, xi: 0, si: 0, fi: 0, spread: spread(0), biased: false }, ...cells.slice(1)],
      dots: { ...dots, value: [0, 2, 3, 2.5, 3, 7] },
      measure: measureOf('hops'),
      x: degree,
      series: protocol,
      facet: null,
    })
    expect(shown.every((d) => d.y > 0)).toBe(true)
    expect(means).toHaveLength(3)
  })
})

it.each([
  [100, [0, 100], [100 - 100 / 24, 100]],
  [0, [0, 24], [0, 1]],
  [12, [0, 24], [11.5, 12.5]],
])(
  'a histogram of values that all equal %d has one narrow bar within its scale',
  (y, [lo, hi], [from, to]) => {
    const equal = [0, 1].map((run) => ({ x: 0, y, run, s: 0, f: 0 }))
    const { bins, dots: within } = histogram(equal, [lo!, hi!])
    expect(within.map(({ x }) => x)).toEqual([y, y])
    expect(bins).toMatchObject([{ from: expect.closeTo(from!), to: expect.closeTo(to!), share: 100 }])
    expect(scalesOf({ ...spec('histogram'), x: { label: '', extent: [lo!, hi!] } }, 0).x.domain).toEqual([
      lo,
      hi,
    ])
  },
)

it('ticks at uneven values are left out where they would touch', () => {
  const scale = { label: '', share: true, at: [0, 0.05, 0.1, 0.25, 0.5] }
  expect(ticksOf(scale, 700, 20).ticks).toEqual(scale.at)
  expect(ticksOf(scale, 310, 12).ticks).toEqual([0, 0.1, 0.25, 0.5])
})

it('the title of an exported chart is wrapped between words', () => {
  expect(wrapped('a line that is long', 9)).toEqual(['a line', 'that is', 'long'])
  expect(wrapped('from −18.55 % to 3 %', 11)).toEqual(['from', '−18.55 % to', '3 %'])
  expect(wrapped('unbreakable', 4)).toEqual(['unbreakable'])
})

it('an axis of bytes uses the SI prefix of the largest mean throughout', () => {
  const large = [500, 12_000].map((mean, xi) => ({ ...cells[xi]!, spread: spread(mean) }))
  const given = {
    view,
    cells: large,
    dots: null,
    measure: measureOf('bytes'),
    x: degree,
    series: null,
    facet: null,
  }
  const { y, means } = specOf(given)
  expect(y.label).toBe('bytes sent (kB)')
  expect(means.map((mean) => mean.y)).toEqual([0.5, 12])
  expect(means.map(({ value }) => value)).toEqual(['0.50', '12.00'])
  const { tiles } = specOf({ ...given, view: { ...view, chart: 'heat' } })
  expect(tiles.map(({ label }) => label)).toEqual(['500 B', '12.0 kB'])
})

describe('rows of dots', () => {
  const measure = measureOf('healed_s')
  const protocols = { ...protocol, protocols: ['psvr', 'mpl'] }
  const given = { view, cells, dots, measure, x: protocols, series: degree, facet: null }
  const repeated = cells.slice(0, 2).map((cell) => ({ ...cell, spread: { ...cell.spread, n: 9 } }))
  const alone = specOf({ ...given, cells: repeated, series: null })

  it('have a name, a mean and an interval', () =>
    expect(alone.rows).toMatchObject([
      { name: 'A', group: '', value: '2.00 s', margin: '± 0.10 s' },
      { name: 'B', group: '', value: '3.00 s', margin: '± 0.10 s' },
    ]))

  it('are grouped by x if there are series, and keep the colours of their protocols', () => {
    const both = specOf(given)
    expect(both.rows.map((row) => [row.group, row.name, hueOf(both, row)])).toEqual([
      ['A', 'degree 8 links', 0],
      ['A', 'degree 16 links', 0],
      ['B', 'degree 8 links', 1],
      ['B', 'degree 16 links', 1],
    ])
  })

  it('name the parameter whose values they show', () => {
    const x = {
      ...protocol,
      title: 'Shortcuts',
      names: ['on', 'off'],
      labels: ['shortcuts on', 'shortcuts off'],
    }
    expect(specOf({ ...given, x, series: null }).rows[0]).toMatchObject({ group: 'Shortcuts', name: 'on' })
    expect(specOf({ ...given, x }).rows[0]).toMatchObject({ group: 'Shortcuts on', name: 'degree 8 links' })
  })

  it('include a point whose runs all failed to heal', () => {
    const never = { ...cells[0]!, biased: true, spread: { ...spread(0), n: 0, mean: null, unhealed: 5 } }
    expect(specOf({ ...given, cells: [never] }).rows).toMatchObject([{ value: '–', note: '5 did not heal' }])
  })
})

it.each(['lines', 'box', 'histogram', 'ecdf'] as const)('the arrow keys reach every dot of %s', (chart) => {
  const all = [0, 1].flatMap((fi) => cells.map((cell) => ({ ...cell, fi, point: cell.point + 4 * fi })))
  const run = Array.from({ length: 24 }, (_, i) => i)
  const same = {
    run,
    point: run.map((i) => i % 8),
    seed: run,
    value: run.map((i) => (i % 5 ? 1 : i)),
    of: 24,
  }
  for (const x of [degree, protocol]) {
    const measure = measureOf('hops')
    const drawn = specOf({
      view: { ...view, chart },
      cells: all,
      dots: same,
      measure,
      x,
      series: protocol,
      facet: protocol,
    })
    const reached = new Set([nextInChart(drawn, null, 'ArrowRight')])
    for (const from of reached)
      for (const way of ['Up', 'Down', 'Left', 'Right'])
        reached.add(nextInChart(drawn, from, `Arrow${way}`) ?? from)
    expect(reached).toEqual(new Set(run))
  }
})

it('a title that would reach the first tick of the rows goes below the ticks', () => {
  expect(axisTitle('Time to heal', 126, 800).dy).toBe(17)
  const text = 'Publication–subscriber pairs out of reach'
  expect(axisTitle(text, 114, 358)).toEqual({ text, dy: 36 })
})
