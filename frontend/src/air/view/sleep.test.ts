/** Tests the air view of sleeping radios on a unicast from 0 to 1, which 2 overhears, and a broadcast from 1. */
import { expect, test } from 'vitest'
import { airWith, frame, loss } from './airFixture'
import { axisOf } from './axis'
import { rowsAt } from './choice'
import { rowsOf } from './rows'
import { trainsOf, wakeUpsOf } from './sleep'

const woken = (node: number, start: number): { node: number; start: number; end: number } => ({
  node,
  start,
  end: start + 0.125,
})
const AIR = airWith({
  sleep: { interval_s: 1, check_s: 0.01, wake_ups: [0.75, 0.5, 0.375, 0.25], off: [3] },
  frames: [
    frame(0, 0.25, { to: 1, end: 0.625, woken: [woken(1, 0.5), woken(2, 0.375)] }),
    frame(1, 2, { end: 3.125, woken: [woken(0, 2.75), woken(2, 2.375)] }),
  ],
  receptions: [
    { frame: 0, t: 0.625, first: [1], again: [] },
    { frame: 1, t: 3.125, first: [], again: [0] },
  ],
  losses: [loss({ frame: 1, sender: 1, node: 2, t: 3.125, judged: [2.38, 2.45] })],
})
const rows = rowsAt(rowsOf(AIR), [0, 1, 2, 3])

test('a node hears or loses a frame only at its wake-up', () => {
  expect(rows.map(({ bars }) => bars.map(({ kind, start, end }) => `${kind} ${start} ${end}`))).toEqual([
    ['wait 0 0.25', 'send 0.25 0.625', 'hear 2.75 2.875'],
    ['hear 0.5 0.625', 'wait 0.625 2', 'send 2 3.125'],
    ['hear 0.375 0.5', 'loss 2.38 2.45'],
    [],
  ])
})

test('the other wake-ups are ticks, unless the node is off', () => {
  const axis = axisOf(
    rows.flatMap(({ bars }) => bars),
    0,
    1,
    300,
  )
  expect(rows.map((row) => wakeUpsOf(row, AIR, axis))).toEqual([[0.75, 1.75], [1.5], [1.375], []])
})

test('the heading counts the frames so far', () => {
  expect(trainsOf(AIR, 1)).toEqual({
    lead: '1 unicast of 0.38\u00a0s.',
    text: 'Each lasts until its receiver has woken.',
  })
  expect(trainsOf(AIR).lead).toMatch(/^1 broadcast of 1.1.s, and 1 unicast/)
})
