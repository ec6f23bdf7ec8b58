/** Tests the chart option *Relative to*, from the runs to the chart and its words. */
import { expect, it } from 'vitest'
import { specOf } from './charts/spec'
import { parseView } from './chartUrl'
import { dimensionsOf } from './dimensionsFixture'
import { findingOf, type Progress } from './finding'
import { related } from './relativeFixture'
import { unpaired } from './relativeText'
import { cellsOf, rolesOf, type View } from './results'

const METRIC = 'transmissions_per_publication'
const NAME = 'Transmissions per publication relative to'
const SEEDS = 3
const dims = dimensionsOf(
  [
    { path: 'workload.subscribers', values: [1, 10] },
    { path: 'protocol', values: [{ name: 'psvr' }, { name: 'source-trees' }] },
  ],
  (path) => (path === 'protocol' ? 'Protocol' : 'Subscribers'),
  { psvr: 'PSVR', 'source-trees': 'Source trees' },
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

/** Returns what the page shows for the runs. */
async function chart(
  hash: string,
  runs: (number | null)[][] = RUNS,
  { state = 'final', failed = 0, done }: Partial<Progress> = {},
  mostDots = 100,
) {
  const { view } = parseView(hash, FIRST, dims, [METRIC])
  const relative = await related(runs, dims, METRIC, view.relative!, { mostDots })
  const { measure, dots } = relative
  const cells = cellsOf(relative.summary!, dims, view, 'protocol')
  const dim = (role: 'x' | 'series') => dims.find(({ key }) => key === rolesOf(view)[role]) ?? null
  const progress = {
    state,
    runs: 12,
    done: done ?? dots!.of,
    covered: dots!.of,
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

it('each dot is 100·(B − A)/Ā for one seed, and belongs to the run B', async () => {
  const { spec, note } = await chart(TREES)
  expect(spec.dots.map(({ run }) => run)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11])
  expect(rounded(...spec.dots.map(({ y }) => y))).toEqual([
    18.8, 75, 56.3, 0, 0, 0, -8.6, -17.1, -17.1, 0, 0, 0,
  ])
  expect(note).toBe('')
})

it('the mean compares the sums, and its interval is not cut at 0 or 100 %', async () => {
  // The mean of the ratios would be 60 %. The intervals are those of `scipy.stats.ttest_rel`, divided by Ā.
  expect((await chart(TREES)).spec.means.map(({ low, y, high }) => rounded(low, y, high))).toEqual([
    [-21.1, 50, 121.1],
    [-26.6, -14.3, -2],
    [0, 0, 0],
    [0, 0, 0],
  ])
})

it('the axis and the headline name the reference, and negative values survive a logarithmic axis', async () => {
  const { spec, headline, details, open } = await chart(`${TREES}&log=y`)
  expect(spec.y).toMatchObject({ label: `${NAME.toLowerCase()} Source trees (%)`, log: false })
  expect(spec.means.map(({ value }) => value)).toEqual(['50.0', '-14.3', '0.0', '0.0'])
  expect(headline).toBe(
    `${NAME} Source trees: PSVR has no clear trend (between −14.3 % and +50.0 %) as the number of subscribers grows from 1 to 10`,
  )
  expect(details).toEqual(['At 1 of 2 points, the runs do not yet show a clear difference.'])
  expect(open).toBe(true)
})

it('the headline states a trend only if the intervals at its ends are apart', async () => {
  const { headline } = await chart(TREES, [[14, 15, 16], [10, 10, 10], ...RUNS.slice(2)])
  expect(headline).toContain('PSVR goes from +50.0 % to −14.3 % as the number of subscribers grows')
})

it('a single point has its interval in the headline', async () => {
  const { headline, open } = await chart(`${TREES}&x=protocol`, [
    [14, 15, 16],
    [10, 10, 10],
    ...RUNS.slice(2),
  ])
  expect(headline).toBe(`${NAME} Source trees: PSVR is at +50.0 ± 24.8 %`)
  expect(open).toBe(false)
})

it('the reference may be on any axis', async () => {
  const { spec, headline } = await chart('relative.workload.subscribers=1')
  expect(rounded(...spec.dots.slice(6).map(({ y }) => y))).toEqual([187.5, 350, -87.5, 337.5, 675, 0])
  expect(headline).toContain(`${NAME} 1 subscribers: with 10 subscribers it is between +150 % and +338 %`)
})

it('a chart of the reference alone says so', async () =>
  expect(await chart('relative.protocol=psvr&series=')).toMatchObject({
    headline: `${NAME} PSVR: the chart shows only the reference`,
    note: '',
  }))

it('a run with the value 0 counts, and pairs without a value do not shift the other pairs or the reference’s mean', async () => {
  const runs = [[3, 8, 13], [0, null, 10], [null, 36, 6], RUNS[3]!]
  const { spec, note } = await chart(TREES, runs)
  expect(rounded(...spec.means.slice(0, 2).map(({ y }) => y))).toEqual([60, -16])
  expect(note).toBe('Of 6 pairs, the chart leaves out 2 in which a run has no value.')
  expect((await chart(TREES, runs, { failed: 1 })).note).toContain(
    '2 in which a run has no value or has failed.',
  )
})

it('pairs whose runs have not finished are counted', async () => {
  const { note, headline } = await chart(TREES, [RUNS[0]!, [2]], { state: 'pending' })
  expect(note).toBe('Of 6 pairs, the chart leaves out 5 in which a run has no value or has not finished.')
  expect(headline).toBe('No answer yet, after 4 of 12 runs')
})

it('finished runs that the chart does not cover yet are not called unfinished', async () =>
  expect((await chart(TREES, [RUNS[0]!, [2]], { state: 'pending', done: 12 })).note).toBe(
    'Of 6 pairs, the chart leaves out 5 in which a run has no value or awaits the chart’s next update.',
  ))

it.each(['facet=topology.mean_degree', 'series=topology.mean_degree', 'at.topology.mean_degree=0'])(
  'with a further axis, the headline gives the range of the whole sweep: %s',
  async (hash) => {
    const degrees = dimensionsOf([{ path: 'topology.mean_degree', values: [8, 16] }], () => 'Mean degree')
    const three = [...degrees, ...dims]
    const runs = [15, 10, 11, 10, 30, 10, 5, 10].map((v) => [v, v, v])
    const { view } = parseView(`${TREES}&${hash}`, FIRST, three, [METRIC])
    const relative = await related(runs, three, METRIC, view.relative!)
    const dim = (key: string) => three.find((d) => d.key === key) ?? null
    const { headline } = findingOf({
      cells: cellsOf(relative.summary!, three, view, 'protocol'),
      measure: relative.measure,
      x: dim(view.x),
      series: dim(view.series),
      facet: dim(view.facet),
      whole: cellsOf(relative.summary!, three, view, 'protocol', null, []),
      relative,
      progress: { state: 'final', runs: 24, done: 24, failed: 0, truncated: false },
    })
    expect(headline.replaceAll(/\.0+ %/g, ' %')).toBe(
      `${NAME} Source trees: PSVR is between −50 % and +200 %`,
    )
  },
)

it('a point whose reference has the mean 0 is not drawn, and the headline gives its difference', async () => {
  const { headline, spec, note } = await chart(TREES, [[14, 15, 16], [0, 0, 0], ...RUNS.slice(2)])
  expect(headline).toBe(
    `${NAME} Source trees: PSVR is at −14.3 ± 12.3 %; PSVR is higher by 15.0 ± 2.5 where Source trees has a mean of 0`,
  )
  expect(spec.dots.map(({ run }) => run)).toEqual([3, 4, 5, 6, 7, 8, 9, 10, 11])
  expect(note).toBe('Of 6 pairs, the chart leaves out 3 for which the mean of Source trees is 0.')
  expect((await chart(TREES, [RUNS[0]!, [0, 0, 0], RUNS[2]!, [0, 0, 0]])).headline).toBe(
    `${NAME} Source trees: PSVR is higher by up to 20.0 where Source trees has a mean of 0, but no difference is clear yet`,
  )
})

it('a chart of several points has as many unclear points for either reference', async () => {
  for (const runs of [RUNS, [RUNS[0]!, [0, 0, 0], [14, 15, 16], [0, 0, 0]]])
    expect((await chart('relative.protocol=psvr', runs)).details).toEqual((await chart(TREES, runs)).details)
})

it('thinning out the dots keeps the means', async () => {
  const thinned = await chart(TREES, RUNS, {}, 2)
  expect(thinned.spec.means).toEqual((await chart(TREES)).spec.means)
  expect(thinned.note).toContain('the dots are a sample')
})
