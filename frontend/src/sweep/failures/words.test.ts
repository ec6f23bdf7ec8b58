/** Tests that the words of the failure map claim no more than its runs show, and that its discs have the right areas. */
import { describe, expect, it } from 'vitest'
import type { Progress } from '../finding'
import { place } from './discs'
import { cardWords } from './legend'
import type { FailureMap, NodeLoss } from './losses'
import { runWarnings } from './warnings'
import { answerOf, mapFinding, runText, seedText, shareText } from './words'

function node(id: string, cut_off: number, lost: number, more: Partial<NodeLoss> = {}): NodeLoss {
  const total = cut_off + lost
  const state = total ? 'painted' : more.gap ? 'unmeasured' : 'harmless'
  const sample = { seeds: 2, measured: lost, margin: null, run: 0 }
  return { node: id, state, gap: null, cut_off, lost, total, ...sample, ...more }
}
const mapOf = (nodes: NodeLoss[], baseline = 0): FailureMap => ({
  nodes,
  baseline,
  is_lossy: baseline > 0,
  period_s: null,
  redrawn: [],
})
const answer = (map: FailureMap) => answerOf(map, 'PSVR', (id) => id)
const HARMLESS = node('z', 0, 0)

describe('the headline', () => {
  it.each<[string, FailureMap]>([
    ['No single failure stands out', mapOf([HARMLESS], 0.2)],
    ['No failure has been measured', mapOf([node('a', 0, 0, { gap: 'nothing expected' })])],
    [
      'The failure of node 7 hurts most: PSVR loses 50 % of the deliveries',
      mapOf([node('a', 0, 0.2), node('7', 0.3, 0.2)]),
    ],
    [
      'Every failure hurts about equally: PSVR loses 20 % of the deliveries in the next 20 s',
      { ...mapOf([node('a', 0.2, 0), node('b', 0.2, 0)]), period_s: 20 },
    ],
    [
      'Three failures hurt most: PSVR loses 88 to 96 % of the deliveries',
      mapOf([node('a', 0, 0.88), node('b', 0.96, 0), node('c', 0, 0.9), node('d', 0, 0.7)]),
    ],
    [
      'The failures of a and b hurt most: PSVR loses a further 30 to 50 % of the deliveries',
      mapOf([node('a', 0, 0.5, { margin: 0.1 }), node('b', 0, 0.3, { margin: 0.15 }), HARMLESS], 0.1),
    ],
    [
      'The failure of a hurts most: with PSVR, 100 % of the deliveries are newly cut off',
      mapOf([node('a', 1, 0), HARMLESS], 0.52),
    ],
    [
      'The failure of a hurts most: with PSVR, 40 % of the deliveries are newly cut off or lost',
      mapOf([node('a', 0.3, 0.1), HARMLESS], 0.52),
    ],
    [
      'Too few seeds to tell which failure hurts most',
      mapOf([node('a', 0, 0, { gap: 'too few seeds' })], 0.2),
    ],
  ])('says "%s"', (headline, map) => expect(answer(map).headline).toBe(headline))

  it.each<[string, Partial<Progress>, number]>([
    ['No single failure stands out', {}, 2],
    ['No answer yet, after 1 of 2 runs', { state: 'pending', done: 1 }, 1],
    ['Summarising 2 runs', {}, 1],
    ['No answer: stopped after 1 of 2 runs', { state: 'stopped', done: 1 }, 1],
    ['No final answer: 1 of 2 runs failed', { failed: 1 }, 2],
  ])('gives the progress as "%s"', (headline, change, of) => {
    const progress: Progress = { state: 'final', runs: 2, done: 2, failed: 0, truncated: false, ...change }
    expect(mapFinding(answer(mapOf([HARMLESS])), progress, of).headline).toBe(headline)
  })
})

it('names the worst avoidable loss, the baseline, and the nodes without a result', () => {
  const nodes = [node('a', 0.5, 0.4), node('b', 0, 0.3), node('c', 0, 0, { gap: 'failed' })]
  expect(answer(mapOf(nodes)).details).toEqual([
    'The failure of b cuts off no subscriber, but costs 30 %.',
    'Without a failure, nothing is lost.',
    'The result is incomplete for c, because a run failed.',
  ])
})

it('says that the baseline may lose the part that is cut off, and what each seed draws again', () => {
  const map = { ...mapOf([node('a', 1, 0)], 0.52), redrawn: ['the publishers', 'the channels'] }
  expect(answer(map).details.slice(1, 3)).toEqual([
    'Without a failure, 52 % are lost. The part that is cut off may include deliveries that would have been lost anyway.',
    'Each seed draws the publishers and the channels again, so a failure may cost more or less in your own run.',
  ])
})

it.each<[Partial<NodeLoss>, boolean, boolean]>([
  [{}, true, false],
  [{ gap: 'nothing expected', seeds: 0 }, true, false],
  [{ gap: 'nothing expected', seeds: 1 }, false, false],
  [{ gap: 'pending' }, false, false],
  [{ gap: 'failed' }, false, false],
  [{ gap: 'too few seeds' }, false, true],
])('with a node that has %j, the words are final: %s, and offer more seeds: %s', (more, isFinal, open) => {
  const map = mapOf([node('a', 0.5, 0), node('b', 0, 0, more)], 0.2)
  expect(answer(map).details.includes('Only deliveries that are cut off are clearly lost.')).toBe(isFinal)
  expect(cardWords(map)).toEqual(['1', 'failure costs 5 %', isFinal ? 'or more' : 'or more so far'])
  expect(answer(map).open).toBe(open)
})

it('says why the failure of the only publisher or subscriber has no result', () => {
  expect(answer(mapOf([node('a', 0, 0, { gap: 'nothing expected', seeds: 0 })])).details).toContain(
    'The result is incomplete for a, because no delivery is expected without the only publisher or subscriber.',
  )
})

it.each<[NodeLoss, string]>([
  [node('a', 0.1, 0), 'seed 7, the worst of 2 seeds'],
  [node('a', 0.1, 0, { run: 1 }), 'seed 7'],
  [node('a', 0.1, 0, { seeds: 1 }), 'seed 7'],
  [HARMLESS, 'seed 7'],
])('calls a run the worst only among several runs of a painted node (%#)', (loss, text) => {
  expect(seedText({ run: 0, seed: 7 }, mapOf([loss]))).toBe(text)
})

it.each([
  [['out-of-reach', 'ignored-requests'], null],
  [['out-of-reach', 'overflow'], 'Text.'],
  [[], 'Text.'],
])("hides a run's warnings only if the sweep's warnings %j are all intended", (kinds, shown) => {
  expect(
    runWarnings(
      'Text.',
      kinds.map((kind) => ({ kind })),
    ),
  ).toBe(shown)
})

it('never rounds a share to 0 % or 100 %', () => {
  expect([0, 0.0001, 0.004, 0.9999, 1].map(shareText)).toEqual(['0 %', '0.1 %', '0.4 %', '99.9 %', '100 %'])
})

it.each([
  [0, 0, 0, 'no delivery was expected'],
  [8, 8, 0, 'no delivery was lost'],
  [8, 8, 2, '2 of 10 deliveries were cut off'],
  [8, 7, 2, '2 of 10 deliveries were cut off, and 1 was lost although a route was left'],
  [9, 6, 1, '3 of 10 deliveries were lost although a route was left, and 1 was cut off'],
])('words a run with %i expected, %i delivered and %i cut off', (expected, delivered, cut_off, text) => {
  expect(runText('a', { expected, delivered, cut_off })).toBe(`After a failed, ${text}.`)
})

it('gives four times the loss twice the radius, and finds the nodes by their ids', () => {
  const nodes = { ids: ['b', 'a'], names: ['B', 'A'], x: [0, 1], y: [0, 1] }
  const network = {
    ...nodes,
    links: [0, 1],
    parent: null,
    roots: [],
    unit_m: null,
    publishers: null,
    subscribers: null,
    roles_seed: null,
  }
  const box = { left: 0, top: 0, right: 400, bottom: 300 }
  const { spots } = place(network, mapOf([node('a', 0.25, 0), node('b', 0.5, 0.5)]), box, 20)
  expect(spots.map(({ name, r }) => [name, r])).toEqual([
    ['B', 20],
    ['A', 10],
  ])
})
