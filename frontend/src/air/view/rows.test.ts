/** Tests the rows of the air view, their time axis, and pointing at them. */
import { expect, test } from 'vitest'
import { airWith, FLOOD, frame, loss } from './airFixture'
import { axisOf, boxOf } from './axis'
import { preselected, routeRows, withEmpty, withoutUnrelated } from './choice'
import { barAfterKey, spotAt, spotOn } from './pointing'
import { rowsOf, type Row } from './rows'
import { rowText } from './words'

const rows = rowsOf(FLOOD)
const rowOf = (node: number): Row => rows.find((row) => row.node === node)!
const brief = ({ node, bars }: Row): string =>
  `${node}: ${bars.map(({ kind, start, end }) => `${kind} ${start}–${end}`).join(', ')}`
const telling = { air: FLOOD, names: [...'012345'], listens: true }

test('rows are in the order of their decisions, and count the copies that they omit', () => {
  expect(rows.map(brief)).toEqual([
    '0: send 0–1',
    '5: other 1.2–2.2',
    '1: hear 0–1, wait 1–2, send 2–3',
    '2: hear 0–1, wait 1–2.5, send 2.5–3.5',
    '3: loss 2–3.5',
    '4: hear 0–1, wait 1–3, hear 2–3, silent 3–3',
  ])
  expect(rows.map(({ omitted }) => omitted)).toEqual([1, 0, 0, 0, 0, 0])
})

test('nothing after the shown moment is given away', () => {
  expect(rowsOf(FLOOD, 0.5).map(brief)).toEqual(['0: send 0–0.5'])
  expect(rowsOf(FLOOD, 2.9).map(brief).join()).not.toMatch(/loss|silent/)
})

test('the text form gives the reasons for a wait and a silence', () => {
  expect(rowText(rowOf(2), telling)).toContain('busy, because node 5 is sending')
  expect(rowText(rowOf(4), telling)).toContain('Node 4 does not send it. Node 4 heard node 1 repeat it.')
})

test('each retry is a bar, and the final drop adds no bar', () => {
  const frames = [frame(0, 0, { to: 3 }), frame(0, 2, { to: 3, retry: 1 })]
  const losses = [0, 1, 1].map((k, i) => loss({ frame: k, t: 1 + 2 * k, reason: 'loss', is_final: i === 2 }))
  const air = airWith({ frames, losses })
  expect(rowsOf(air).map(brief)).toEqual(['0: send 0–1, wait 1–2, send 2–3', '3: loss 0–1, loss 2–3'])
  expect(rowText(rowsOf(air)[0]!, { ...telling, air })).toMatch(/to node 3 again, because no ack.*1st retry/)
})

test('a route has its interferers, and leads towards a node that heard nothing', () => {
  const nodesFor = (target: number): number[] =>
    routeRows(rows, FLOOD, { n: 7, from: Uint32Array.of(4), to: Uint32Array.of(6) }, target).map(
      ({ node }) => node,
    )
  expect([1, 2, 3, 6].map(nodesFor)).toEqual([
    [0, 1],
    [0, 5, 2],
    [0, 1, 2, 3],
    [0, 1, 4, 6],
  ])
  expect([1, 2].map((node) => withoutUnrelated([rowOf(5), rowOf(node)], FLOOD)[0]!.bars.length)).toEqual([
    0, 1,
  ])
})

test('long pauses are shortened, while durations and overlaps keep their proportions', () => {
  const frames = [frame(0, 0), frame(1, 900, { end: 902 }), frame(2, 901)]
  const bars = rowsOf(airWith({ frames })).flatMap((row) => row.bars)
  const axis = axisOf(bars, 0, 1, 280)
  expect(axis.cuts).toEqual([{ start: 1, end: 900 }])
  expect(bars.flatMap((bar) => Object.values(boxOf(bar, axis)))).toEqual([0, 40, 200, 80, 240, 40])
  expect(axis.timeAt(260)).toBe(901.5)
})

test('the pointer and the keys find a collision, and the keys reach every bar', () => {
  const bars = rows.flatMap((row) => row.bars)
  const axis = axisOf(bars, 0, 1, 350)
  expect([150, 195].map((x) => spotAt(rowOf(3), x, axis, 12).bar?.kind)).toEqual([undefined, 'loss'])
  expect([150, 250, 320].map((x) => spotAt(rowOf(4), x, axis, 3).bar?.kind)).toEqual([
    'wait',
    'hear',
    'silent',
  ])
  expect(spotOn(rowOf(3).bars[0]!, FLOOD.frames).t).toBeCloseTo(2.75)
  const starts = [null, ...bars.slice(0, -1).map((bar) => spotOn(bar, FLOOD.frames))]
  expect(starts.map((from) => barAfterKey(rows, from, 'ArrowRight'))).toEqual(bars)
  expect(barAfterKey(rows, null, 'Tab')).toBeUndefined()
})

test('a real miss is preselected before a broadcast that passes a switched-off node', () => {
  const off = loss({ node: 6, reason: 'dead-node' })
  function chosen(losses: typeof FLOOD.losses, target: number, frames = FLOOD.frames): unknown[] {
    const air = { ...FLOOD, frames, losses }
    const found = preselected(withEmpty(rowsOf(air), [8]), air, target)
    return [found?.node, found?.bar?.kind]
  }
  expect(chosen([off, ...FLOOD.losses], 8)).toEqual([3, 'loss'])
  expect(chosen([off], 8)).toEqual([8, undefined])
  // The user has selected the switched-off node, or the target has its copy.
  expect(chosen([off, ...FLOOD.losses], 6)).toEqual([6, 'loss'])
  expect(chosen([off], 1)).toEqual([6, 'loss'])
  // A unicast to a switched-off node ends a route.
  expect(chosen([off], 8, FLOOD.frames.with(0, frame(0, 0, { to: 6 })))).toEqual([6, 'loss'])
})
