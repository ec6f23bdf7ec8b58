/** Tests how the entries of a ring are grouped and worded. */
import { expect, it } from 'vitest'
import type { NewSubscription, RingEntry } from '../wire/messages.gen'
import { entryText, stretchesText } from './entryWords'
import { Entries } from './stretches'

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
    'At 2 to 3, the next subscriber is n4 at 4, instead of none. At 4 to 1, the next subscriber is n2 at 2.',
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
    'Its candidate is n1 at 1.',
  ])
})
