/** Tests the stacked bars of a sweep: their values, their places, their headline and their address. */
import { describe, expect, it } from 'vitest'
import type { SweepSummary } from '../../wire/messages.gen'
import { formatView, parseView } from '../chartUrl'
import { dimensionsOf } from '../dimensionsFixture'
import { asSweep } from '../document'
import { measureOf } from '../measures'
import { defaultView } from '../results'
import { byFamily, FAMILIES, familiesAmong } from './families'
import { layOut } from './layout'
import { barText, placesOf, stackOf, stacksAnswer } from './stacks'

const METRICS = [
  'expected',
  ...FAMILIES.flatMap(({ total, parts }) => [total, ...parts.map((p) => p.metric)]),
]
const PROTOCOLS = { path: 'protocol', values: ['psvr', 'shen'], labels: ['PSVR', 'Shen'] }
const LOSSES = { path: 'radio.loss', values: [0, 0.2] }
const BYTES = { bytes: 8000, 'bytes_for.publications': 2000, 'bytes_for.ring': 6000 }
const MEANS: Record<string, number>[] = [
  { expected: 200, ...BYTES },
  { expected: 200, missed: 50, 'missed_by.dead-link': 10, 'missed_by.routes': 40, ...BYTES },
  { expected: 0, bytes: 1000, 'bytes_for.tree': 1000 },
  { expected: 100, bytes: 1000, 'bytes_for.tree': 1000 },
]

/** Returns the first chart of a sweep with these axes, whose points have these means, and otherwise 0. */
function chartOf(axes: { path: string; values: unknown[]; labels?: string[] }[], means = MEANS) {
  const base = { topology: { kind: 'line', n: 3 }, protocol: { name: 'psvr' } }
  const compare = axes.includes(PROTOCOLS) ? { compare: 'protocol' } : {}
  const document = asSweep({ base, axes, ...compare, metrics: ['missed_by', 'bytes_for'] })
  const dims = dimensionsOf(document.axes, (path) => path.replace('radio.', ''))
  const points = means.map((own, point) => ({
    point,
    values: Object.fromEntries(
      dims.map(({ key, values }, k) => [key, values[k < dims.length - 1 ? point >> 1 : point % 2]]),
    ),
    metrics: Object.fromEntries(METRICS.map((name) => [name, { mean: own[name] ?? 0, median_run: point }])),
    standings: {},
  }))
  const view = defaultView(document, dims, ['missed'])
  const places = placesOf({ points } as unknown as SweepSummary, dims, view)
  return { view, dims, stacks: familiesAmong(METRICS).map((family) => stackOf(family, places)) }
}

describe('stacked bars', () => {
  const { view, dims, stacks } = chartOf([PROTOCOLS, LOSSES])

  it('show misses in per cent of the expected deliveries, and bytes in one unit', () => {
    expect(stacks.map((stack) => stack.bars.map((bar) => barText(stack, bar)))).toEqual([
      [
        'PSVR, Loss 0 %: 0.0 %',
        'PSVR, Loss 20 %: 25.0 %. Failed link, not yet noticed 5.0 %; Routes 20.0 %',
        'Shen, Loss 0 %: –',
        'Shen, Loss 20 %: 0.0 %',
      ],
      [
        'PSVR, Loss 0 %: 8.00 kB. Publications 2.00 kB; Ring 6.00 kB',
        'PSVR, Loss 20 %: 8.00 kB. Publications 2.00 kB; Ring 6.00 kB',
        'Shen, Loss 0 %: 1.00 kB. Tree 1.00 kB',
        'Shen, Loss 20 %: 1.00 kB. Tree 1.00 kB',
      ],
    ])
  })

  it('have a headline about the first protocol, which says where misses stopped', () => {
    expect(stacksAnswer(stacks)).toMatchObject({
      headline: expect.stringMatching(
        /^80 % of PSVR’s misses stopped at a .*route, and 75 % of its bytes .*ring/i,
      ),
      details: [expect.stringMatching(/^Shen had no misses, and 100 % of its bytes .*tree/i)],
    })
    expect(stacksAnswer(chartOf([], [MEANS[1]!]).stacks).headline).toMatch(/^80 % of the misses stopped at/)
  })

  it('have one column for a single axis, and one bar without an axis', () => {
    const names = (chart: ReturnType<typeof chartOf>) =>
      chart.stacks[0]!.bars.map((bar) => bar.column + bar.row)
    expect(names(chartOf([PROTOCOLS], MEANS.slice(0, 2)))).toEqual(['PSVR', 'Shen'])
    expect(names(chartOf([], [MEANS[0]!]))).toEqual(['All runs'])
  })

  it.each([
    [800, 2],
    [340, 1],
  ])('share a scale, and fit into %i px with %i columns abreast', (width, abreast) => {
    const { bars } = layOut([stacks[1]!], width, 24)
    expect(new Set(bars.map(({ x }) => x)).size).toBe(abreast)
    expect(new Set(bars.map(({ x, y }) => `${x} ${y}`)).size).toBe(4)
    expect(bars[0]!.end / bars[2]!.end).toBeCloseTo(8)
    expect(Math.max(...bars.map(({ x, end }) => x + end))).toBeLessThan(width - 50)
    expect(bars[0]!.segments.map(({ label }) => label)).toEqual(['', 'Ring'])
  })

  it('mark each part with a letter of its own, above the bar if it is thin', () => {
    for (const { parts } of FAMILIES) expect(new Set(parts.map(({ mark }) => mark)).size).toBe(parts.length)
    const bar = { ...stacks[1]!.bars[0]!, values: [1, 1, 998], total: 1000 }
    const stack = { ...stacks[1]!, parts: FAMILIES[1]!.parts.slice(0, 3), bars: [bar] }
    const [first, second, wide] = layOut([stack], 400, 24).bars[0]!.segments
    expect([first!.isThin, second!.isThin, wide!.isThin]).toEqual([true, true, false])
    expect(second!.middle - first!.middle).toBeGreaterThan(8)
  })

  it('are in the address, but only for a sweep that has a whole family', () => {
    const lines = { ...view, chart: 'lines' as const }
    const hash = formatView(view, lines, dims, null)
    expect(parseView(`${hash}&relative.protocol=PSVR`, lines, dims, METRICS).view).toEqual(view)
    expect(view.chart).toBe('stacks')
    const some = ['missed', 'missed_by.ring', 'bytes', 'bytes_for.publications', 'bytes_for.upkeep']
    expect(parseView(hash, lines, dims, some).view.chart).toBe('lines')
  })
})

it('a menu offers a family instead of its parts, unless they are chosen', () => {
  const offered = byFamily(
    ['missed', 'missed_by.loss', 'missed_by.ring', 'missed_by.tree'],
    ['missed_by.ring'],
  )
  expect(offered).toEqual(['missed', 'missed_by', 'missed_by.ring'])
  expect(measureOf('missed_by').title).toBe('missed deliveries by cause')
})
