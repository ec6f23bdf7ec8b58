/** Tests that no headline compares values along an axis on which the server says that the metric cannot. */
import { expect, it } from 'vitest'
import type { SweepRelative, SweepSummary } from '../wire/messages.gen'
import { dimensionsOf } from './dimensionsFixture'
import type { SweepDocument } from './document'
import { findingOf } from './finding'
import { measureOf } from './measures'
import { summaryOf } from './pageFixture'
import { relativeTo } from './relative'
import { cellsOf, type View } from './results'

const [PROTOCOL, INTERVAL, SEEDS] = ['protocol.name', 'radio.wake_interval_s', 8]
const axes: SweepDocument['axes'] = [
  { path: PROTOCOL, values: ['a', 'b'] },
  { path: INTERVAL, values: [0.1, 0.2] },
]
const dims = dimensionsOf(axes, (path) => (path === INTERVAL ? 'Interval' : 'Protocol'))
const always = (mean: number) => ({ n: SEEDS, mean, min: mean, max: mean, ci95_low: mean, ci95_high: mean })
/** The values 1 to 4, relative to the first protocol. */
const paired = {
  points: [0, 0, 2, 1].map((share) => ({ spread: always(share), difference: always(share && 2) })),
  dots: { of: 32 },
} as unknown as SweepRelative

interface Case {
  view: Partial<View>
  /** The axis along which the metric cannot compare the `points`. */
  axis?: string
  points?: number[]
}

function found({ view: own, axis = INTERVAL, points = [0, 1, 2, 3] }: Case) {
  const metric = 'energy_j'
  const flags = { logX: false, logY: false, dots: true }
  const view: View = { chart: 'lines', metric, x: '', series: '', facet: '', fixed: {}, ...flags, ...own }
  const means = summaryOf(dims, metric, [1, 2, 3, 4].map(always))
  const why = { reason: 'listening is left out', instead: 'total_energy_j' }
  const summary: SweepSummary = { ...means, incomparable: [{ metric, axis, points, ...why }] }
  const recorded = { measure: measureOf(metric), summary }
  const relative = view.relative ? relativeTo(view.relative, recorded, dims, paired) : null
  const dim = (key: string) => dims.find((d) => d.key === key) ?? null
  return findingOf({
    cells: cellsOf(relative?.summary ?? summary, dims, view),
    measure: (relative ?? recorded).measure,
    x: dim(view.x),
    series: dim(view.series),
    relative,
    progress: { state: 'final', runs: 32, done: 32, failed: 0, truncated: false },
  })
}

const BOTH = { x: INTERVAL, series: PROTOCOL }
const WHY = 'not comparable, because listening is left out; compare the total energy use instead'

it.each<[string, Case]>([
  ['a trend', { view: { x: INTERVAL } }],
  ['an effect that is spoilt in one place', { view: BOTH, points: [2, 3] }],
  ['the effect of the first axis', { view: BOTH }],
  ['the effect of the second axis', { view: BOTH, axis: PROTOCOL }],
  ['a relative value', { view: { ...BOTH, relative: { key: INTERVAL, at: 0 } } }],
])('gives the reason and another metric instead of %s', (_, given) => {
  const title = 'Energy use for sending and receiving'
  expect(found(given)).toEqual({ headline: `${title} is ${WHY}`, details: [], open: false })
})

it('still answers where the metric can compare', () => {
  expect(found({ view: { x: INTERVAL }, points: [2, 3] }).headline).toContain('rises from 1.00 J to 2.00 J')
  expect(found({ view: { ...BOTH, relative: { key: PROTOCOL, at: 0 } } }).headline).toContain(
    'goes from +200',
  )
})
