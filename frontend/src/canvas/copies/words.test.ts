/** Tests the sentences about the copies of a publication. */
import { describe, expect, it } from 'vitest'
import type { Intervals, RingCopy } from '../../wire/messages.gen'
import { isCopy, spreadAt } from './arcs'
import { copyOf, described, endOf, gapOf, NAMES, ONCE, TWICE } from './copiesFixture'
import { hasOneCause } from './faults'
import {
  explain,
  jumpLabels,
  leftOutText,
  positionLabels,
  restLabels,
  summaryOf,
  type Explanation,
} from './words'

function about(of: Intervals, id = 'copy 0'): Explanation {
  const spread = spreadAt(of, 9, 70)
  return explain(
    spread,
    NAMES,
    spread.arcs.find((arc) => arc.id === id)!,
  )
}
const changed = (more: Partial<RingCopy>): Explanation => about(described([copyOf(19, 2, 15, more)]))
const summary = (of: Intervals, now = 9): string => summaryOf(spreadAt(of, now, 70), NAMES).join(' ')

describe('the explanation of a copy', () => {
  it('names its interval, its goal, the other jumps, and what its receiver sends', () => {
    expect(about(ONCE, 'copy 1')).toEqual({
      lead: 'The copy from node b to n2 must serve the interval from p19 to its end point p15.',
      text: 'Its goal is p2, the farthest position that node b may reach without passing p2, the next subscriber in its table.',
      details: [
        'A jump to node X at p0 would gain less.',
        'Node X at p8, p12 or p14 lies beyond the next subscriber.',
        'Node n2 divides the rest at its own positions, and sends one copy into each interval with a subscriber: 1 copy.',
      ],
      isAmber: false,
    })
  })

  it.each<[Partial<RingCopy>, string]>([
    [{ is_farthest: false, next: 5 }, 'Its goal is p2, and node b believes its next subscriber to be at p5.'],
    [
      { next: 4 },
      'Its goal is p2, the farthest position that node b may reach without passing p4, the next subscriber in its table.',
    ],
    [{ next: -1 }, 'Its goal is p2.'],
    [{ next: -1, length: 31 }, 'Its goal is p2. Node b believes that the ring has 31 positions.'],
    [{ next: -1, receiver: 0 }, 'Its goal is p2. Node b believes that node X is at p2.'],
    [{ next: -1, goal: 3, receiver: 1, passed: [2] }, 'Its goal is p3. It jumps over the subscriber n2.'],
  ])('claims only what its sender believed: %j', (more, text) => {
    expect(changed(more).text).toBe(text)
  })

  it.each([
    ['barred', 'only links outside the tree are shortcuts here'],
    ['off-path', 'it is not on the tree’s path to the next subscriber'],
  ] as const)('says why a jump is not allowed: %s', (why, reason) => {
    const { details } = changed({ next: 9, jumps: [{ node: 0, position: 8, why }] })
    expect(details).toEqual([`Node X at p8 is not allowed, because ${reason}.`])
  })

  it('counts the jumps that are not drawn', () => {
    expect(changed({ more_jumps: 3 }).details).toEqual(['Not drawn: 3 more possible jumps.'])
  })

  it('says that it was lost', () => {
    expect(about(described([copyOf(15, 16, 19)], [endOf(0, 1, 'lost')])).lead).toBe(
      'The copy from node b to n16 was lost, and had to serve the interval from p15 to its end point p19.',
    )
  })

  it('says which interval a faulty copy has left, and who got the duplicate', () => {
    expect(about(TWICE, 'copy 5')).toMatchObject({
      lead: 'The copy from node a to n2 left its interval.',
      text: 'Node a had to serve only the interval from p3 to p15, but sent this copy into the interval from p1 to p3, so n2 got a duplicate.',
    })
    expect(changed({ fault: 'goal-outside', end: 1 }).text).toBe(
      'It had to serve the interval from p19 to p1, but jumped to p2.',
    )
  })
})

it.each([
  [{}, 'No subscriber there is waiting for the publication.'],
  [{ missed: [16, 18] }, 'That leaves out the subscriber n16.'],
  [{ missed: [16, 18], is_flooded: true }, 'It floods the publication instead.'],
])('explains the gap %j', (more, text) => {
  expect(about(described([], [], [gapOf(15, 19, more)]), 'gap 0')).toMatchObject({
    lead: 'Node b sends no copy into the interval from p15 to p19.',
    text,
  })
})

describe('the summary of a publication', () => {
  it('promises no duplicate only after all copies have arrived without a fault', () => {
    expect(summary(ONCE)).toMatch(
      /^Node b divides the ring .* 2 of the 5 copies\. .* So nobody gets two copies\.$/,
    )
    for (const text of [
      summary(ONCE, 2),
      summary(TWICE, 2.5),
      summary(TWICE),
      summary({ ...ONCE, left_out: 1 }),
      summary({ ...ONCE, gaps: [gapOf(7, 15, { t: 2, parent: 2, missed: [10] })] }),
      summary({ ...ONCE, copies: ONCE.copies.with(1, copyOf(19, 2, 15, { passed: [0] })) }),
      summary({ ...ONCE, ends: ONCE.ends.with(-1, { ...ONCE.ends.at(-1)!, fate: 'lost' }) }),
    ])
      expect(text).not.toContain('nobody')
  })

  it('tells of no division if one copy serves the whole ring', () => {
    expect(summary(described([copyOf(15, 16, 15)]))).toBe('Node b sends 1 copy.')
  })

  it('counts the copies that are left out', () => {
    expect([0, 1, 1200].map((left_out) => leftOutText({ ...ONCE, left_out }))).toEqual([
      '',
      '1 more copy is not drawn.',
      '1,200 more copies are not drawn.',
    ])
  })
})

it('says that a flood has followed a lost copy', () => {
  const flood = gapOf(15, 19, { t: 2, replaces: 0, is_flooded: true })
  expect(about(described([copyOf(15, 16, 19)], [endOf(0, 1, 'lost')], [flood]), 'gap 0').lead).toBe(
    'The copy from node b to n16 was lost, so node b flooded the publication.',
  )
})

it('labels the next subscriber as what the sender has stored, which may be wrong', () => {
  expect(positionLabels(copyOf(2, 3, 15, { next: 9 })).get(9)).toBe('stored subscriber at p9')
})

it('knows whether one copy has caused all duplicates', () => {
  const caused = (...causes: number[]): Intervals =>
    described(
      [],
      causes.map((cause, k) => endOf(k, 1, 'duplicate', cause)),
    )
  expect([caused(5, 5), caused(5, 6), caused(5, -1)].map((of) => hasOneCause(of, 2))).toEqual([
    true,
    false,
    false,
  ])
})

it.each([
  ['numbers', NAMES.map((_, v) => String(v))],
  ['positions', NAMES.map((_, v) => `p${v}`)],
])('no number is bare, and each node has its noun, if the names look like %s', (_, names) => {
  const spread = spreadAt(TWICE, 9, 70)
  const texts = spread.arcs.flatMap((arc) => {
    const { lead, text, details } = explain(spread, names, arc)
    const labels = isCopy(arc) ? [...restLabels(arc.copy), ...positionLabels(arc.copy).values()] : []
    return [lead, text, ...details, ...labels]
  })
  expect(texts.join(' ').match(/(?<!node )\b\d+\b(?! cop)/gi)).toBeNull()
  expect(texts.join(' ')).not.toContain('until')
  expect(jumpLabels(names, spread.arcs.find(isCopy)!)[0]).toMatch(/^node \w+ to node \w+$/)
})
