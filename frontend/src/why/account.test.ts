/** Tests the sentence and the steps of an explanation, the route so far, and the position of the card. */

import { expect, test } from 'vitest'
import { secondsText } from '../util/format'
import { nodeList, plainText, say, sentence } from '../story/words'
import type { Why, WhyHop, WhyRow } from '../wire/messages.gen'
import { accountOf, decimalsFor, entryAt, withNodes, type Step } from './account'
import { hopsShown, hopsUntil, linkLabel, nodeLabels, otherLosses } from './marks'

const hops = [
  { sender: 'a', receiver: 'b', start: 0, end: 0.4, outcome: 'passed-on', positions: [0, 1] },
  { sender: 'b', receiver: 'c', start: 0.4, end: 0.8, outcome: 'loss', positions: null },
] as WhyHop[]
const why = {
  failed_nodes: [] as string[],
  t: 10,
  node: 'a',
  expected: 1,
  out_of_reach: 0,
  hops,
  cause: null,
} as Why

test.each([
  [['Alte Mühle', 'Kirche'], 'Alte Mühle and Kirche missed it.'],
  [['mill'], 'Node mill missed it.'],
  [['a'], 'Node a missed it.'],
  [['2', '14', '26'], 'Nodes 2, 14 and 26 missed it.'],
])(
  'the names %j get a noun at the start of a sentence only if they need it anywhere or begin in lower case',
  (ids, expected) => {
    expect(plainText(sentence(say`${nodeList(ids, String)} missed it`))).toBe(expected)
  },
)

test.each([
  '<b> missed it because <a> believed <b> to be at 3.',
  '<Node b> missed it because a copy was lost.',
  '<a> missed it 3 s after the link a–b failed, and a fault had hit <a>.',
  '<X> and <Y> missed it because <b> heard <node 3> repeat it, and stayed silent.',
  '<Nodes I>, 7 and <3> missed it, 3 hops from <b>.',
  '<Nodes 3> and <I> missed it because a fault hit 2 nodes 3 s earlier.',
  '<Node 3> missed it because the hop limit of 3 was used up at <node I>.',
  "<s> missed it 0.3 s after <b>'s restart, because it had moved.",
  '<it> missed it because it had moved.',
  '<X> missed it because <b> did not pass it on: “b said “X”\n(.* [ $& \\ \ud83d Y”',
])('the nodes of %j become symbols, but an article, a number or a quotation does not', (expected) => {
  const words = withNodes(expected.replaceAll(/[<>]/g, ''), [...'abs3IXY', 'it', '(.*'], String)
  const marked = words.map((part) => (typeof part === 'string' ? part : `<${part.noun}${part.id}>`))
  expect(marked.join('')).toBe(expected)
})

test.each([
  [
    [50, 50.01, 50.53],
    ['50.00 s', '50.01 s', '50.53 s'],
  ],
  [
    [23.8, 32.81, 32.81],
    ['23.8 s', '32.8 s', '32.8 s'],
  ],
  [
    [4000, 4000.07],
    ['1:06:40.00', '1:06:40.07'],
  ],
])('the times %j get the decimals that tell them apart', (times, texts) =>
  expect(times.map((t) => secondsText(t, decimalsFor(times)))).toEqual(texts),
)

test('a withheld publication shows the first copy and the deciding copy', () => {
  const copies = [
    { sender: 'P', receiver: 'B', parent: null, outcome: 'delivered' },
    { sender: 'P', receiver: 'K', parent: null, outcome: 'delivered' },
    { sender: 'P', receiver: 'F', parent: null, outcome: 'delivered' },
    { sender: 'F', receiver: 'B', parent: 2, outcome: 'ignored' },
  ]
  const answer = { hops: copies, cause: { steps: [{ kind: 'observed', link: ['P', 'B'] }] } } as Why
  const shown = hopsShown(answer, { way: [2, 3] } as WhyRow)
  expect(shown.map(({ sender, receiver }) => sender + receiver)).toEqual(['PB', 'PF', 'FB'])
})

test('a collision marks the other sender, and an event without nodes marks nothing', () => {
  const lost = { kind: 'lost', nodes: ['H', 'K', 'L'], link: ['H', 'K'] } as Step
  expect(nodeLabels(lost, undefined)).toEqual([['L', 'sends at the same time']])
  expect(nodeLabels({ ...lost, kind: 'fault', nodes: [], link: null }, undefined)).toEqual([])
})

test('a publication that nobody missed has steps too', () => {
  const row = { node: 'b', t: 0.4, way: [0], title: '', text: '' } as WhyRow
  const { words, steps, deciding } = accountOf(why, row, String, [])
  expect(plainText(words)).toBe('The publication from node a reached node b after 0.40 s and 1 hop.')
  expect(steps.map(({ t }) => t)).toEqual([10, 10.4])
  expect(deciding).toBe(1)
  expect(plainText(accountOf(why, undefined, String, []).words)).toBe(
    'Nobody had subscribed when node a published.',
  )
})

test.each([
  [9, []],
  [10.1, [0.25]],
  [10.5, [1, 0.25]],
  [20, [1, 0.5]],
])('at %d s the hops have come %j of their way', (t, shares) => {
  const drawn = hopsUntil(why, hops, t, (id) => 'abc'.indexOf(id))
  expect(drawn.map(({ u }) => Number(u.toFixed(3)))).toEqual(shares)
})

test('a copy that crosses the link is not called unsent, and a loss marks the other lost copies', () => {
  expect(linkLabel('misdirected', 'J')).toBe('not meant for J')
  expect(linkLabel('misdirected', '11')).toBe('not meant for node 11')
  expect(otherLosses(why, { kind: 'lost', link: ['a', 'c'] } as Step)).toEqual([hops[1]])
  expect(otherLosses(why, { kind: 'lost', link: ['b', 'c'] } as Step)).toEqual([])
  const served = { ...why, hops: [...hops, { ...hops[1]!, outcome: 'delivered' }] }
  expect(otherLosses(served, { kind: 'lost', link: ['a', 'c'] } as Step)).toEqual([])
})

test('the end of a route shows a table only if it belongs to the blamed node', () => {
  const entry = { node: 'a' }
  const tableOf = (node: string) =>
    entryAt({ hops: [{ entry }], cause: { node, belief: {} } } as Why, { way: [0] } as WhyRow, 0)
  expect([tableOf('a'), tableOf('b')]).toEqual([entry, null])
})

test('a copy for a failed node ends near that node', () => {
  const drawn = hopsUntil({ ...why, failed_nodes: ['c'] }, hops, 20, (id) => 'abc'.indexOf(id))
  expect(drawn.map(({ u }) => u)).toEqual([1, 0.8])
})
