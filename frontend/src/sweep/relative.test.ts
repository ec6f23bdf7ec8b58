/** Tests the chart option *Relative to*, from the runs to the chart and its words. */
import { expect, it } from 'vitest'
import { specOf } from './charts/spec'
import { parseView } from './chartUrl'
import { dimensionsOf } from './dimensions'
import { findingOf, type Progress } from './finding'
import { measureOf } from './measures'
import { relativeTo } from './relative'
import { unpaired } from './relativeText'
import { cellsOf, rolesOf, summaryOfDots, type View } from './results'

const METRIC = 'transmissions_per_publication'
const NAME = 'Transmissions per publication relative to'
const SEEDS = 3
const dims = dimensionsOf(
  [
    { path: 'workload.subscribers', values: [1, 10] },
    { path: 'protocol', values: [{ name: 'psvr' }, { name: 'source-trees' }] },
  ],
  (path) => ({ title: path === 'protocol' ? 'Protocol' : 'Subscribers', unit: '' }),
  [
    { name: 'psvr', title: 'PSVR' },
    { name: 'source-trees', title: 'Source trees' },
  ],
)
const FIRST: View = {
  chart: 'lines',
  metric: METRIC,
  x: 'workload.subscribers',
  series: 'protocol',
  facet: '',
  fixed: {},
  logX: false,
  logY: false,
  dots: true,
}
const TREES = 'relative.protocol=source-trees'
/** By point and seed. PSVR needs 24 instead of 16 transmissions with one subscriber, and 60 instead of 70 with ten. */
const RUNS = [
  [3, 8, 13],
  [2, 4, 10],
  [18, 36, 6],
  [20, 40, 10],
]

/** Returns what the page shows for the runs. `loaded` selects the runs that the server sends. */
function chart(
  hash: string,
  runs: (number | null)[][] = RUNS,
  { state = 'final', failed = 0, done }: Partial<Progress> = {},
  { mostDots = 100, loaded = (_run: number): boolean => true } = {},
) {
  const dotsOf = (test: (run: number) => boolean) => {
    const run = runs.flat().flatMap((value, k) => (value !== null && test(k) ? k : []))
    const [point, seed] = [run.map((k) => Math.floor(k / SEEDS)), run.map((k) => 1 + (k % SEEDS))]
    return { run, point, seed, value: run.map((k) => runs.flat()[k]!), of: runs.flat().length }
  }
  const { view } = parseView(hash, FIRST, dims, [METRIC])
  const summary = summaryOfDots(
    dotsOf(() => true),
    dims,
    METRIC,
  )
  const recorded = { measure: measureOf(METRIC), summary, dots: dotsOf(loaded) }
  const relative = relativeTo(view.relative!, recorded, dims, mostDots)!
  const { measure, dots } = relative
  const cells = cellsOf(relative.summary!, dims, view, 'protocol')
  const dim = (role: 'x' | 'series') => dims.find(({ key }) => key === rolesOf(view)[role]) ?? null
  const progress = {
    state,
    runs: 12,
    done: done ?? summary.runs_done,
    covered: summary.runs_done,
    failed,
    truncated: false,
  }
  const shown = { cells, measure, x: dim('x'), series: dim('series'), facet: null, progress }
  return {
    spec: specOf({ view, dots, ...shown }),
    ...findingOf({ ...shown, relative }),
    note: unpaired(cells, shown, progress, relative, SEEDS),
  }
}

const rounded = (...values: number[]): number[] => values.map((value) => Number(value.toFixed(1)))

it('each dot is 100·(B − A)/Ā for one seed, and belongs to the run B', () => {
  const { spec, note } = chart(TREES)
  expect(spec.dots.map(({ run }) => run)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11])
  expect(rounded(...spec.dots.map(({ y }) => y))).toEqual([
    18.8, 75, 56.3, 0, 0, 0, -8.6, -17.1, -17.1, 0, 0, 0,
  ])
  expect(note).toBe('')
})

it('the mean compares the sums, and its interval is not cut at 0 or 100 %', () => {
  // The mean of the ratios would be 60 %. The intervals are those of `scipy.stats.ttest_rel`, divided by Ā.
  expect(chart(TREES).spec.means.map(({ low, y, high }) => rounded(low, y, high))).toEqual([
    [-21.1, 50, 121.1],
    [-26.6, -14.3, -2],
    [0, 0, 0],
    [0, 0, 0],
  ])
})

it('the axis and the headline name the reference, and negative values survive a logarithmic axis', () => {
  const { spec, headline, details, open } = chart(`${TREES}&log=y`)
  expect(spec.y).toMatchObject({ label: `${NAME.toLowerCase()} Source trees (%)`, log: false })
  expect(spec.means.map(({ value }) => value)).toEqual(['50.0', '-14.3', '0.0', '0.0'])
  expect(headline).toBe(
    `${NAME} Source trees: PSVR goes from +50.0 % to −14.3 % as the number of subscribers grows from 1 to 10`,
  )
  expect(details).toEqual(['At 1 of 2 points, the runs do not yet show a clear difference.'])
  expect(open).toBe(true)
})

it('a single point has its interval in the headline', () => {
  const { headline, open } = chart(`${TREES}&x=protocol`, [[14, 15, 16], [10, 10, 10], ...RUNS.slice(2)])
  expect(headline).toBe(`${NAME} Source trees: PSVR is at +50.0 ± 24.8 %`)
  expect(open).toBe(false)
})

it('the reference may be on any axis', () => {
  const { spec, headline } = chart('relative.workload.subscribers=1')
  expect(rounded(...spec.dots.slice(6).map(({ y }) => y))).toEqual([187.5, 350, -87.5, 337.5, 675, 0])
  expect(headline).toContain(`${NAME} subscribers 1: subscribers 10 is between +150 % and +338 %`)
})

it('a chart of the reference alone says so', () =>
  expect(chart('relative.protocol=psvr&series=')).toMatchObject({
    headline: `${NAME} PSVR: the chart shows only the reference`,
    note: '',
  }))

it('a run with the value 0 counts, and pairs without a value do not shift the other pairs or the reference’s mean', () => {
  const runs = [[3, 8, 13], [0, null, 10], [null, 36, 6], RUNS[3]!]
  const { spec, note } = chart(TREES, runs)
  expect(rounded(...spec.means.slice(0, 2).map(({ y }) => y))).toEqual([60, -16])
  expect(note).toBe('Of 6 pairs, the chart leaves out 2 in which a run has no value.')
  expect(chart(TREES, runs, { failed: 1 }).note).toContain('2 in which a run has no value or has failed.')
})

it('pairs whose runs have not finished are counted', () => {
  const { note, headline } = chart(TREES, [RUNS[0]!, [2]], { state: 'pending' })
  expect(note).toBe('Of 6 pairs, the chart leaves out 5 in which a run has no value or has not finished.')
  expect(headline).toBe('No answer yet, after 4 of 12 runs')
})

it('finished runs that the chart does not cover yet are not called unfinished', () =>
  expect(chart(TREES, [RUNS[0]!, [2]], { state: 'pending', done: 12 }).note).toBe(
    'Of 6 pairs, the chart leaves out 5 in which a run has no value or awaits the chart’s next update.',
  ))

it.each(['facet=topology.mean_degree', 'series=topology.mean_degree', 'at.topology.mean_degree=0'])(
  'with a further axis, the headline gives the range of the whole sweep: %s',
  (hash) => {
    const degrees = dimensionsOf([{ path: 'topology.mean_degree', values: [8, 16] }], () => ({
      title: 'Mean degree',
      unit: '',
    }))
    const three = [...degrees, ...dims]
    const value = [15, 10, 11, 10, 30, 10, 5, 10].flatMap((v) => [v, v, v])
    const run = value.map((_, k) => k)
    const dots = {
      run,
      point: run.map((k) => Math.floor(k / SEEDS)),
      seed: run.map((k) => k % SEEDS),
      value,
      of: 24,
    }
    const { view } = parseView(`${TREES}&${hash}`, FIRST, three, [METRIC])
    const recorded = { measure: measureOf(METRIC), summary: summaryOfDots(dots, three, METRIC), dots }
    const relative = relativeTo(view.relative!, recorded, three, 100)!
    const dim = (key: string) => three.find((d) => d.key === key) ?? null
    const { headline } = findingOf({
      cells: cellsOf(relative.summary!, three, view, 'protocol'),
      measure: relative.measure,
      x: dim(view.x),
      series: dim(view.series),
      facet: dim(view.facet),
      whole: cellsOf(relative.summary!, three, view, 'protocol', []),
      relative,
      progress: { state: 'final', runs: 24, done: 24, failed: 0, truncated: false },
    })
    expect(headline.replaceAll(/\.0+ %/g, ' %')).toBe(
      `${NAME} Source trees: PSVR is between −50 % and +200 %`,
    )
  },
)

it('a point whose reference has the mean 0 is not drawn, and the headline gives its difference', () => {
  const { headline, spec, note } = chart(TREES, [[14, 15, 16], [0, 0, 0], ...RUNS.slice(2)])
  expect(headline).toBe(
    `${NAME} Source trees: PSVR is at −14.3 ± 12.3 %; PSVR is higher by 15.0 ± 2.5 where Source trees has a mean of 0`,
  )
  expect(spec.dots.map(({ run }) => run)).toEqual([3, 4, 5, 6, 7, 8, 9, 10, 11])
  expect(note).toBe('Of 6 pairs, the chart leaves out 3 for which the mean of Source trees is 0.')
  expect(chart(TREES, [RUNS[0]!, [0, 0, 0], RUNS[2]!, [0, 0, 0]]).headline).toBe(
    `${NAME} Source trees: PSVR is higher by up to 20.0 where Source trees has a mean of 0, but no difference is clear yet`,
  )
})

it('a chart of several points has as many unclear points for either reference', () => {
  for (const runs of [RUNS, [RUNS[0]!, [0, 0, 0], [14, 15, 16], [0, 0, 0]]])
    expect(chart('relative.protocol=psvr', runs).details).toEqual(chart(TREES, runs).details)
})

it('thinning out the dots keeps the means, but a sample of the runs gives no final answer', () => {
  const thinned = chart(TREES, RUNS, {}, { mostDots: 2 })
  expect(thinned.spec.means).toEqual(chart(TREES).spec.means)
  expect(thinned.note).toContain('the dots are a sample')
  const sample = chart(TREES, RUNS, {}, { loaded: (run) => run !== 4 })
  expect(sample.headline).toBe('No final answer: too many runs to pair')
  expect(sample.note).toContain('1 in which a run has no value or was not loaded')
})
