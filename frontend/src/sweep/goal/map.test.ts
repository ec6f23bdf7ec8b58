/** Tests what the winner map makes of the engine's verdicts: its words, its layout, its goal, and its offers. */
import { describe, expect, it } from 'vitest'
import type { Scenario } from '../../run/scenario'
import { range } from '../../util/lists'
import type { Decision, DecisionCell, Standing } from '../../wire/messages.gen'
import { formatView, parseView } from '../chartUrl'
import { dimensionsOf } from '../dimensionsFixture'
import { asSweep, type Axis } from '../document'
import { measureOf } from '../measures'
import { summaryOf } from '../pageFixture'
import { cellsOf, chartsOf, defaultView, type View } from '../results'
import { cellAt, linesOf } from './cells'
import { extended } from './extension'
import { layoutOf } from './layout'
import { rivalsOf, sideBySide } from './rivals'
import { shownGoal } from './shownGoal'

const GOAL = {
  minimise: 'bytes',
  bounds: [{ metric: 'delivery_ratio', at_least: 0.95 }],
  choose: ['protocol'],
}
const choices = ['PSVR', 'Shen', 'RingPS', 'Flooding'].map((name) => ({ name, label: name, protocol: name }))

function decisionOf(...lengths: number[]): Decision {
  const axes = lengths.map((n, k) => ({
    path: `a${k}`,
    title: `A${k}`,
    unit: '',
    names: range(n).map(String),
  }))
  const places = lengths.reduce<number[][]>(
    (all, n) => all.flatMap((at) => range(n).map((i) => [...at, i])),
    [[]],
  )
  return { goal: GOAL, axes, choices, cells: places.map((at) => ({ at })) } as Decision
}

it.each<[Partial<DecisionCell>, string[]]>([
  [{ verdict: 'winner', contenders: [1], runner_up: 0, margin: -0.204 }, ['Shen', '−20 %']],
  [{ verdict: 'winner', contenders: [1], runner_up: 0, margin: -0.999 }, ['Shen', '−>99 %']],
  [{ verdict: 'winner', contenders: [1], runner_up: 0, margin: null }, ['Shen', 'ahead']],
  [{ verdict: 'winner', contenders: [1], runner_up: 0, margin: 0.001 }, ['Shen', 'ahead']],
  [{ verdict: 'winner', contenders: [3], runner_up: null, margin: null }, ['Flooding', 'alone']],
  [{ verdict: 'tie', contenders: [0, 1] }, ['PSVR', '= Shen']],
  [{ verdict: 'open', contenders: [3, 1, 0, 2] }, ['Flooding?', 'Shen?', '2 more?']],
  [{ verdict: 'open', contenders: [] }, ['?']],
  [{ verdict: 'nobody', contenders: [] }, ['Nobody']],
])('the cell %j reads %j without its colours', (cell, lines) =>
  expect(linesOf(cell as DecisionCell, decisionOf(), 3).map(({ text }) => text)).toEqual(lines),
)

it.each([
  ['protocol', [false, false, true]],
  ['radio', [true, false, true]],
])('a chart that compares the %s has the stars of the verdict, and those of other axes', (path, stars) => {
  const document = asSweep({ base: {}, axes: [{ path, values: ['a', 'b', 'c'] }] })
  const dims = dimensionsOf(document.axes)
  const summary = summaryOf(dims, 'bytes', [{}, {}, {}])
  summary.points[0]!.standings = { [path]: { is_starred: true } as Standing }
  const results = range(3).map((point) => ({ point, is_starred: point === 2 }))
  const decision = { goal: GOAL, cells: [{ results }] } as Decision
  const cells = cellsOf(summary, dims, defaultView(document, dims, ['bytes']), path, decision)
  expect(cells.map(({ biased }) => biased)).toEqual(stars)
})

it('a sweep in which each node fails in turn has no winner map', () => {
  const dims = [{ values: [0, 1] }] as unknown as Parameters<typeof chartsOf>[0]
  expect([false, true].map((fails) => chartsOf(dims, fails, [])[0]?.[0])).toEqual(['winners', 'map'])
})

describe('the layout', () => {
  const SCREEN = { width: 800, height: 400 }

  it.each([[[4]], [[4, 3]], [[1, 4, 3]], [[3, 3, 3]], [[3, 2, 4, 5]], [[40, 2]]])(
    'of %j keeps the cells apart, legible and inside the picture',
    (lengths) => {
      for (const frame of [SCREEN, { width: 330, height: 300 }]) {
        const { places, cell, width, height } = layoutOf(decisionOf(...lengths), frame)
        expect(places).toHaveLength(lengths.reduce((a, b) => a * b))
        expect(Math.min(cell.width, cell.height)).toBeGreaterThanOrEqual(44)
        expect(width <= frame.width).toBe(lengths[0] !== 40)
        for (const a of places) {
          expect(a.x >= 0 && a.y >= 0 && a.x + cell.width <= width + 1 && a.y + cell.height <= height).toBe(
            true,
          )
          const near = places.filter(
            (b) => Math.abs(a.x - b.x) < cell.width - 1 && Math.abs(a.y - b.y) < cell.height - 1,
          )
          expect(near).toEqual([a])
        }
      }
    },
  )

  it.each([
    [[4], 4, 1],
    [[4, 3], 4, 3],
    [[3, 2, 3], 9, 2],
  ])('of %j has %d columns and %d rows', (lengths, columns, rows) => {
    const { places } = layoutOf(decisionOf(...lengths), SCREEN)
    expect([new Set(places.map(({ x }) => x)).size, new Set(places.map(({ y }) => y)).size]).toEqual([
      columns,
      rows,
    ])
  })

  it('runs the second axis upwards', () => {
    const [first, second] = layoutOf(decisionOf(2, 2), SCREEN).places
    expect(second!.y).toBeLessThan(first!.y)
  })
})

it('the chosen cell has the values that the charts hold fixed', () =>
  expect(cellAt(decisionOf(4, 3), { a1: 2, protocol: 1 })?.at).toEqual([0, 2]))

describe('the shown goal', () => {
  const PROTOCOLS = { path: 'protocol', values: [{ name: 'psvr' }, { name: 'shen' }] }
  const LOSS = { path: 'radio.loss', values: [0, 0.1] }
  const METRICS = ['delivery_ratio', 'bytes']
  function page(fields: object, change: Partial<View> = {}) {
    const document = asSweep({ base: {}, axes: [LOSS, PROTOCOLS], ...fields })
    const dims = dimensionsOf(document.axes)
    const first = defaultView(document, dims, METRICS)
    const view = { ...first, ...change }
    const reloaded = parseView(formatView(view, first, dims, null), first, dims, METRICS).view
    return { view, reloaded, goal: shownGoal(document, dims, view, measureOf(view.metric)) }
  }

  it('is the document’s goal, with which the sweep opens', () =>
    expect(page({ goal: GOAL })).toMatchObject({ view: { chart: 'winners', metric: 'bytes' }, goal: GOAL }))

  it('is otherwise made of the shown metric and the compared axis', () => {
    const implied = { maximise: 'delivery_ratio', bounds: [], choose: ['protocol'] }
    expect(page({}).goal).toEqual(implied)
    expect(page({ goal: GOAL }, { chart: 'lines', metric: 'delivery_ratio' }).goal).toEqual(implied)
    expect(page({ compare: 'radio.loss' }).goal?.choose).toEqual(['radio.loss'])
  })

  it('is missing for a trend, until the winner map is opened', () => {
    expect(page({ axes: [LOSS] }).goal).toBeNull()
    expect(page({ axes: [LOSS] }, { chart: 'winners' }).goal?.choose).toEqual(['radio.loss'])
  })

  it.each<Partial<View>>([
    { chart: 'winners', metric: 'bytes', goal: GOAL, fixed: { 'radio.loss': 1 } },
    { chart: 'lines', metric: 'delivery_ratio', goal: GOAL },
  ])('survives a reload with %j', (change) => {
    for (const { view, reloaded } of [page({}, change), page({ goal: { ...GOAL, bounds: [] } }, change)])
      expect(reloaded).toEqual(view)
  })
})

describe('an extension', () => {
  const more = (axis: object, end: 'lowest' | 'highest', limits = {}) =>
    extended([axis as Axis], { path: 't', end }, () => limits)?.axes[0] ?? null

  it.each([
    [[0.5, 2, 8], 'highest', {}, [0.5, 2, 8, 32]],
    [[0.5, 2, 8], 'lowest', {}, [0.125, 0.5, 2, 8]],
    [[8, 4], 'highest', {}, [16, 8, 4]],
    [[0.1, 0.2, 0.3], 'highest', {}, [0.1, 0.2, 0.3, 0.4]],
    [[1, 2, 3], 'lowest', {}, [0.5, 1, 2, 3]],
    [[2, 8], 'highest', { hi: 10 }, [2, 8, 10]],
    [[0, 1], 'lowest', { lo: 0 }, null],
    [[1, 2], 'lowest', { integer: true }, null],
  ] as const)('of %j at the %s end with the limits %j gives %j', (values, end, limits, all) =>
    expect(more({ path: 't', values }, end, limits)).toEqual(all && { path: 't', values: all }),
  )

  it('continues each field of a zip, keeps a multiple, and invents no label', () => {
    const zip = [
      { path: 't', from: 2, to: 4, step: 2 },
      { path: 'u', values: [5, 10] },
      { path: 'v', times: 3 },
    ]
    expect(more({ zip }, 'highest')).toEqual({
      zip: [{ path: 't', values: [2, 4, 8] }, { path: 'u', values: [5, 10, 20] }, zip[2]],
    })
    expect(more({ path: 't', values: [1, 2], labels: ['fast', 'slow'] }, 'highest')).toBeNull()
  })
})

describe('the rivals of a cell', () => {
  const results = range(7).map((run) => ({ run, is_variant: run === 1 }))
  const opened = (path: string) =>
    rivalsOf({ results } as DecisionCell, { goal: { ...GOAL, choose: [path] } } as Decision, [
      { path, values: [] },
    ])

  it('are the first four without variants, if they differ only in protocol and radio', () => {
    expect(opened('protocol').map(({ run }) => run)).toEqual([0, 2, 3, 4])
    expect(opened('topology.n').map(({ run }) => run)).toEqual([0])
  })

  it('become the compared runs of one scenario', () => {
    const run = (name: string, kind: string) =>
      ({ seed: 3, protocol: { name }, radio: { kind } }) as unknown as Scenario
    expect(sideBySide([run('a', 'ideal'), run('b', 'ideal'), run('a', 'lora')])).toEqual({
      ...run('a', 'ideal'),
      compare: [{ protocol: { name: 'b' } }, { protocol: { name: 'a' }, radio: { kind: 'lora' } }],
    })
  })
})
