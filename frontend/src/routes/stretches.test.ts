/** Tests how the entries of a ring are grouped and worded. */
import { afterEach, expect, it, vi } from 'vitest'
import { FakeBrowser } from '../canvas/browserFixture'
import type { Circle } from '../canvas/overlay/circle'
import { example, sceneOf } from '../canvas/overlay/ringFixture'
import type { NewSubscription, RingEntry } from '../wire/messages.gen'
import { writeInside } from './entryArrow'
import { costText, entryText } from './entryWords'
import { Entries } from './stretches'
import { labelsOf, stretchesText } from './stretchWords'

const NAMES = ['n0', 'n1', 'n2', 'n3', 'n4', 'n5']
const world = { ids: NAMES, names: NAMES }
const entry = (node: number, next: number, more: Partial<RingEntry> = {}): RingEntry => ({
  node,
  key: 0,
  position: node,
  next,
  candidate: -1,
  is_wrong: false,
  ...more,
})
const ringOf = (
  entries: RingEntry[],
  subscription: NewSubscription | null = null,
  part = [0, 0, 0, 0, 0, 0],
): Entries => new Entries({ channel: 'news', entries, subscription }, part)
const grouped = (entries: Entries): unknown =>
  entries.stretches().map(({ entries: own, look }) => [own.map(({ position }) => position).join(''), look])

afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

it('joins a stretch across position 0, and sets the changed entries apart', () => {
  const changed = [2, 3].map((p) => ({ node: p, position: p, before: -1 }))
  const subscription = { t: 1, nodes: [4], changed, other_changes: 0, announcement: null }
  const entries = ringOf(
    [2, 2, 4, 4, 2, 2].map((next, v) => entry(v, next)),
    subscription,
  )
  expect(grouped(entries)).toEqual([
    ['23', 'changed'],
    ['4501', 'right'],
  ])
  expect(stretchesText(world, entries, entries.stretches())).toBe(
    'At 2 to 3, the next subscriber is n4 at p4, instead of none. At 4 to 1, the next subscriber is n2 at p2.',
  )
})

it('leaves out a position that two nodes claim, and keeps partitions apart', () => {
  const claimed = [entry(0, 3), entry(1, 3), entry(5, 3, { position: 1 }), entry(2, 3, { is_wrong: true })]
  expect(grouped(ringOf(claimed))).toEqual([
    ['0', 'right'],
    ['2', 'wrong'],
  ])
  const split = [entry(0, 1), entry(1, -1), entry(4, 1, { position: 0 }), entry(5, -1, { position: 1 })]
  expect(grouped(ringOf(split, null, [0, 0, 0, 0, 4, 4]))).toEqual([
    ['0', 'right'],
    ['0', 'right'],
  ])
})

it('words a wrong entry with its candidate, and names no node for a position that does not exist', () => {
  const wrong = entry(0, 37, { is_wrong: true, candidate: 1 })
  expect(entryText(world, ringOf([wrong, entry(1, -1)]), wrong)).toEqual([
    'At position 0, n0 stores position 37 as the next subscriber.',
    'That is wrong.',
    'Its candidate is n1 at p1.',
  ])
})

it('tells a numbered node from a position', () => {
  const numbers = ['0', '1', '2', '3', '4']
  const entries = ringOf([entry(0, 2), entry(4, 0, { position: 2 })])
  expect(labelsOf({ ids: numbers, names: numbers }, entries, entries.stretches()[0]!)).toEqual([
    'next: node 4 at p2',
    'next: node 4',
    'next: at p2',
    'to p2',
  ])
})

it.each([
  [2, 'Only 2 of the 6 entries changed.'],
  [3, '3 of the 6 entries changed.'],
])('says "only" of less than half of the entries: %i', (length, text) => {
  const changed = Array.from({ length }, (_, p) => ({ node: p, position: p, before: -1 }))
  const subscription = { t: 1, nodes: [4], changed, other_changes: 0, announcement: null }
  expect(costText(ringOf(NAMES.map((_, v) => entry(v, 4))), subscription)).toBe(text)
})

it('writes into a small ring only what covers neither an arrow nor the numbers', () => {
  const ctx = new FakeBrowser().element().getContext('2d')!
  const { theme } = sceneOf(example(11), 700, 640)
  const isWritten = (radius: number, clear: number, arrow: { x: number; y: number }[] = []): boolean =>
    writeInside(ctx, theme, { cx: 0, cy: 0, radius } as Circle, ['That is wrong.'], arrow, clear) !==
    undefined
  const arrow = Array.from({ length: 41 }, (_, k) => ({ x: 0, y: 5 * k - 100 }))
  expect([
    isWritten(110, 5),
    isWritten(110, 100),
    isWritten(110, 5, arrow),
    isWritten(200, 5, arrow),
  ]).toEqual([true, false, false, true])
})
