/** Tests the failure map from the ready question to the painted nodes, with the real engine and the map's real rule. */
import { describe, expect, it } from 'vitest'
import { range } from '../../util/lists'
import { printedBy } from '../../util/pythonFixture'
import type { SweepLosses } from '../../wire/messages.gen'
import type { SweepDocument } from '../document'
import { failureAxisOf } from '../failures/axis'
import { NOTABLE, failureMapOf } from '../failures/losses'
import type { NodeLoss } from '../failures/losses'
import { failureQuestion } from './failure'
import { situationOf } from './situationFixture'

/** Two cycles with a bridge between them and a tail. The ids would be odd in a file name, a CSV file or a path. */
const IDS = ['a b', '7', 'x.y', 'Zürich', 'p,q', '"r"', 'no failure', 'events.0', '東']
const MESH = ['01', '12', '20', '23', '34', '45', '56', '63', '67', '78'].map(([a, b]): [number, number] => [
  Number(a),
  Number(b),
])
const ideal = failureQuestion(
  situationOf(IDS, MESH, { workload: { publishers: ['a b', 'no failure'], subscribers: IDS.slice(1) } }),
).document

const SETS = 10
const COMPLETE = range(6).flatMap((a) => range(a).map((b): [number, number] => [b, a]))

/** Returns the question on a lossy radio. Its runs have only a few publications, so they are quick and noisy. */
function lossy(nodes: number, links: [number, number][]): SweepDocument {
  const ids = range(nodes).map(String)
  const roles = { publishers: ['0', '1'], subscribers: ['2', '3', '4', ...ids.slice(6)] }
  const { document } = failureQuestion(situationOf(ids, links, { radio: { loss: 0.3 }, workload: roles }))
  const times = { publications: 'periodic', subscribe_s: 0, start_s: 5, end_s: 6, rate_per_s: 3 }
  const axes = [...document.axes, { path: 'events.0.t', values: [5] }]
  return {
    ...document,
    axes,
    base: {
      ...document.base,
      events: document.base.events!.slice(0, 1),
      workload: { ...roles, ...times },
      duration_s: 6,
    },
  }
}
const [complete, withTail] = [lossy(6, COMPLETE), lossy(7, [...COMPLETE, [5, 6]])]

/** Returns the question on the complete graph for each set of seeds, with the first `seeds` seeds of the set. */
const setsOf = (seeds: number): SweepDocument[] =>
  range(SETS).map((set) => ({ ...complete, first_seed: 1 + set * complete.repetitions, repetitions: seeds }))

const [ofIdeal, ofTail, ...ofSets] = printedBy(
  'tests.backend.jobs.failure_sweeps',
  [],
  [ideal, withTail, ...setsOf(complete.repetitions), ...setsOf(2)],
) as { losses: SweepLosses; cutOff: Record<string, number> }[]

const nodesOf = (document: SweepDocument, losses: SweepLosses): NodeLoss[] =>
  failureMapOf(document, failureAxisOf(document)!, losses).nodes
const painted = (nodes: NodeLoss[]): string[] =>
  nodes.filter(({ state }) => state === 'painted').map(({ node }) => node)

it('on the ideal radio, the part cut off equals that of NetworkX, and flooding loses nothing else', () => {
  const nodes = nodesOf(ideal, ofIdeal!.losses)
  expect(nodes.map(({ node }) => node)).toEqual(IDS)
  expect(painted(nodes)).toEqual(['x.y', 'Zürich', 'no failure', 'events.0'])
  for (const { node, cut_off, measured, gap } of nodes) {
    expect(cut_off, node).toBeCloseTo(ofIdeal!.cutOff[node]!, 9)
    expect([measured, gap], node).toEqual([0, null])
  }
})

describe('on a lossy complete graph, the map', () => {
  const maps = ofSets.map(({ losses }) => nodesOf(complete, losses))

  it('paints nothing in at least nine of ten sets of seeds', () => {
    const all = maps.slice(0, SETS)
    expect(all.flat().filter(({ gap }) => gap)).toEqual([])
    expect(all.filter((nodes) => painted(nodes).length).length).toBeLessThanOrEqual(1)
    // The noise is strong enough to mislead: the means of two seeds would often show a notable loss.
    const misleading = maps.slice(SETS).filter((nodes) => nodes.some(({ measured }) => measured! >= NOTABLE))
    expect(misleading.length).toBeGreaterThanOrEqual(SETS / 2)
  })

  it('paints an added articulation point', () => {
    const nodes = nodesOf(withTail, ofTail!.losses)
    expect(painted(nodes)).toEqual(['5'])
    expect(nodes[5]!.cut_off).toBeCloseTo(ofTail!.cutOff['5']!, 9)
  })
})
