/** Describes publications on Fig. 4 of the PSVR paper for tests. Node b publishes, and n2, n5 and n16 subscribe. */
import type { CopyEnd, Gap, Intervals, RingCopy } from '../../wire/messages.gen'

const WALK = 'X a n2 a n4 n5 n4 a X n9 n10 n9 X n13 X b n16 n17 n16 b'.split(' ')
export const NAMES = [...new Set(WALK)]
const OWNERS = WALK.map((name) => NAMES.indexOf(name))

export const copyOf = (start: number, goal: number, end: number, more: Partial<RingCopy> = {}): RingCopy => ({
  t: 0,
  sender: OWNERS[start] ?? 0,
  receiver: OWNERS[goal] ?? 0,
  start,
  goal,
  end,
  parent: -1,
  replaces: -1,
  length: WALK.length,
  next: goal,
  jumps: [],
  more_jumps: 0,
  is_farthest: true,
  fault: '',
  passed: [],
  ...more,
})

export const gapOf = (start: number, end: number, more: Partial<Gap> = {}): Gap => ({
  t: 0,
  node: OWNERS[start]!,
  parent: -1,
  start,
  end,
  replaces: -1,
  missed: [],
  is_flooded: false,
  ...more,
})

export const endOf = (index: number, t: number, fate: CopyEnd['fate'], cause = -1): CopyEnd => ({
  index,
  t,
  fate,
  cause,
})

export const described = (copies: RingCopy[], ends: CopyEnd[] = [], gaps: Gap[] = []): Intervals => ({
  number: 1,
  t: 0,
  node: NAMES.indexOf('b'),
  owners: OWNERS,
  copies,
  ends,
  gaps,
  left_out: 0,
})

/** The corrected rule. Each hop takes one second. */
export const ONCE = described(
  [
    copyOf(15, 16, 19),
    copyOf(19, 2, 15, {
      jumps: [0, 8, 12, 14].map((position) => ({ node: 0, position, why: position ? 'beyond' : 'shorter' })),
    }),
    copyOf(2, 3, 15, { t: 1, parent: 1, next: 5 }),
    copyOf(3, 4, 7, { t: 2, parent: 2, next: 5 }),
    copyOf(4, 5, 6, { t: 3, parent: 3 }),
  ],
  [
    endOf(0, 1, 'delivered'),
    endOf(1, 1, 'delivered'),
    endOf(2, 2, 'received'),
    endOf(3, 3, 'received'),
    endOf(4, 4, 'delivered'),
  ],
  [gapOf(16, 19, { t: 1, parent: 0 }), gapOf(7, 15, { t: 2, parent: 2 })],
)

/** The printed rule: node a also sends a copy from position 1. */
export const TWICE = described(
  [...ONCE.copies, copyOf(1, 2, 3, { t: 2, parent: 2, fault: 'left' })],
  [...ONCE.ends, endOf(5, 3, 'duplicate', 5)],
  ONCE.gaps,
)
