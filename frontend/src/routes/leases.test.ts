/** Tests the band, the words and the layout of entries with leases, and which entry is explained. */
import { describe, expect, it } from 'vitest'
import { FakeBrowser } from '../canvas/browserFixture'
import { Figure } from '../canvas/overlay/figure'
import { RING } from '../canvas/overlay/ring'
import { example, sceneOf } from '../canvas/overlay/ringFixture'
import { boxAround, overlap } from '../canvas/room'
import type { EntryLease, LeaseRules, RingEntry, Routes, Unsubscription } from '../wire/messages.gen'
import { ellipse, layOutCard, rectangle, type Ruler } from './cardLayout'
import { paintCard, widthBeside } from './cardPainter'
import { nextChoice, type Choice } from './choice'
import { cardText, entryCard } from './leaseWords'
import { areAllOld, candidatesOf, Entries, type Leases } from './stretches'
import { labelsOf, stretchesText } from './stretchWords'

const NAMES = ['A', 'B', 'C', 'D', 'E', 'F', 'P']
const world = { ids: NAMES, names: NAMES }
const timer = { param: '', seconds: 1, phrase: '' }
const rules: LeaseRules = {
  message: 'SUB',
  lease: timer,
  expiry: timer,
  check: timer,
  on_expiry: 'replace',
  stale_text: '<stale>',
  expiry_text: '<expiry>',
  candidate_text: '<candidate>',
  no_candidate_text: '<none>',
}
const [LEFT, REPAIR]: [Leases, Leases] = [
  { rules, left: 6 },
  { rules, left: undefined },
]
const lease = (state: EntryLease['state'], renewed_t = 44): EntryLease => ({
  state,
  renewed_t,
  stale_s: 4,
  expiry_s: 12,
})
/** Node k holds position k. */
const entry = (node: number, more: Partial<RingEntry>): RingEntry => ({
  node,
  key: 0,
  position: node,
  next: 0,
  candidate: -1,
  is_wrong: false,
  ...more,
})
const old = (node: number, more: Partial<RingEntry> = {}): RingEntry =>
  entry(node, { next: 6, old_node: 6, is_wrong: true, ...more })
const replaced = { t: 50, before: 6, after: 0, age_s: 12.1, cause: 'check', message: '' } as const
const withCandidate = { candidate: 0, candidate_node: 0, candidate_t: 48.5 }
const ringOf = (entries: RingEntry[], leases: Leases): Entries =>
  new Entries(
    { channel: 'news', entries, subscription: null },
    NAMES.map(() => 0),
    leases,
  )

describe('the band', () => {
  const all = [
    old(0, { lease: lease('fresh') }),
    old(1, { lease: lease('stale'), ...withCandidate }),
    old(2, { lease: lease('stale') }),
    old(3, { lease: lease('expired'), ...withCandidate }),
    entry(4, { next: -1, is_wrong: true, replaced }),
    entry(5, { next_node: 0, replaced }),
    entry(6, { next_node: 0 }),
  ]
  const labelled = (entries: Entries): string[] =>
    entries.stretches().map((one) => labelsOf(world, entries, one)[0]!)

  it('splits where states differ, names each state, and leaves a gap for a missing candidate', () => {
    const entries = ringOf(all, LEFT)
    expect(labelled(entries)).toEqual([
      'fresh: P at p6',
      'stale: P at p6',
      'wrong: empty',
      'now: A at p0',
      'next: A at p0',
    ])
    expect(entries.stretches().flatMap(candidatesOf)).toEqual([[all[1]], [all[3]]])
    expect(stretchesText(world, entries, entries.stretches())).toContain(
      'At 1 to 3, the next subscriber is P at p6, which has left (stale). At 1, the candidate is A at p0.',
    )
  })

  it('gives no state to an entry without an age, and names no node that does not subscribe', () => {
    expect(labelled(ringOf([old(0), entry(6, {})], { rules: null, left: 6 }))).toEqual([
      'old: P at p6',
      'next: p0',
    ])
    const wrong = entry(0, { next: 1, is_wrong: true, lease: lease('stale') })
    expect(labelled(ringOf([wrong, entry(1, { next: -1 })], REPAIR))).toEqual(['wrong, stale: p1'])
  })
})

describe('the card of an entry', () => {
  const LIMITS = 'It is stale at an age of 4 s, and expires at 12 s.'
  const RINGPS = { rules: { ...rules, candidate_text: '', no_candidate_text: '' }, left: 6 }
  it.each([
    [
      old(1, { lease: lease('fresh', 47) }),
      LEFT,
      `points at P at p6, which has left. Renewed 2.5 s ago: fresh. ${LIMITS} It has no candidate. <none> <candidate> <expiry>`,
    ],
    [
      old(1, { lease: lease('stale'), ...withCandidate }),
      LEFT,
      `points at P at p6, which has left. Renewed 5.5 s ago: stale. ${LIMITS} Its candidate is A at p0, from a SUB that B heard 1.0 s ago. <candidate> <expiry> <stale>`,
    ],
    [
      old(1, { lease: lease('stale') }),
      LEFT,
      `points at P at p6, which has left. Renewed 5.5 s ago: stale. ${LIMITS} It has no candidate. <candidate> <expiry> <stale>`,
    ],
    [
      old(1, { lease: lease('stale') }),
      RINGPS,
      `points at P at p6, which has left. Renewed 5.5 s ago: stale. ${LIMITS} <expiry> <stale>`,
    ],
    [
      entry(1, { next_node: 0, lease: lease('fresh', 47), replaced }),
      LEFT,
      `now points at A at p0. Renewed 2.5 s ago: fresh. ${LIMITS} The entry for P expired. A check replaced it at the age of 12.1 s with its candidate, A at p0.`,
    ],
    [
      entry(1, { next: -1, is_wrong: true, replaced: { ...replaced, after: -1 } }),
      RINGPS,
      'is empty, which is wrong. The entry for P expired, and a check emptied it at the age of 12.1 s.',
    ],
    [
      entry(1, { next_node: 0, replaced: { ...replaced, age_s: null, cause: 'message', message: 'STEPS' } }),
      { rules: null, left: 6 },
      'now points at A at p0. A STEPS message replaced the entry for P with A at p0.',
    ],
    [
      entry(1, { next_node: 0, replaced: { ...replaced, age_s: null, cause: 'timer' } }),
      { rules: null, left: 6 },
      'now points at A at p0. The entry for P was replaced with A at p0.',
    ],
    [
      entry(1, { next: 3, is_wrong: true, lease: lease('stale'), candidate: 4 }),
      REPAIR,
      `points at p3, which is wrong. Renewed 5.5 s ago: stale. ${LIMITS} Its candidate is p4. <candidate> <stale>`,
    ],
  ])('says only what is known: %#', (one, leases, text) => {
    expect(cardText(entryCard(world, one, leases, 49.5))).toBe(`B’s entry at p1 ${text}`)
  })

  it.each([
    ['r', 'r’s entry at p0'],
    ['7', 'Node 7’s entry at p0'],
  ])('keeps the name %s as it is', (name, title) => {
    expect(cardText(entryCard({ ids: [name], names: [name] }, entry(0, {}), REPAIR, 0))).toContain(title)
  })

  it('names the channel if the run has several', () => {
    const card = entryCard(world, old(1, {}), { ...LEFT, channel: ' for “m”' }, 49.5)
    expect(cardText(card)).toContain('B’s entry at p1 for “m” points at P')
  })

  it('shows no age that contradicts the state, while the clock is ahead of the message', () => {
    expect(entryCard(world, old(1, { lease: lease('fresh') }), LEFT, 49.5).bar).toMatchObject({ age_s: 4 })
  })

  const card = entryCard(world, old(1, { lease: lease('stale'), ...withCandidate }), LEFT, 49.5)
  const ruler: Ruler = ({ text }, font) => 0.55 * font * text.length

  it('stays inside the ring, and clear of what is drawn there', () => {
    const sign = boxAround({ x: 70, y: 20 }, 8)
    const { lines, bar } = layOutCard(card, ellipse(boxAround({ x: 0, y: 0 }, 125), [sign]), [13, 11], ruler)!
    expect(lines.at(-1)?.pieces.at(-1)?.text).toBe('<stale>')
    for (const box of [...lines, bar!]) {
      expect(Math.hypot(Math.max(-box.left, box.right), Math.max(-box.top, box.bottom))).toBeLessThan(125.01)
      expect(overlap(box, sign)).toBe(false)
    }
  })

  it('breaks a long name instead of leaving the card out', () => {
    const names = NAMES.map((name) => `Sports centre ${name}`)
    const long = entryCard({ ids: NAMES, names }, old(1, { lease: lease('stale') }), LEFT, 49.5)
    const { lines } = layOutCard(long, rectangle({ left: 0, top: 0, right: 120, bottom: 300 }), [11], ruler)!
    expect(lines.filter(({ left, right }) => left < 0 || right > 120)).toEqual([])
  })

  it('leaves out its last notes before its bar', () => {
    const { lines, bar } = layOutCard(
      card,
      rectangle({ left: 0, top: 0, right: 140, bottom: 160 }),
      [11],
      ruler,
    )!
    expect(bar).toBeDefined()
    expect(lines.at(-1)?.pieces.at(-1)?.text).toMatch(/ago\.$/)
  })
})

it('explains the oldest entry until a route is wasted, and then stays with its entry or with the user’s', () => {
  const routesOf = (focus: number, isWasted: boolean, t = 45): Routes => {
    const name = { node: focus, position: focus }
    const unsubscription = { t, old: { publications: isWasted ? [{ begins: name }] : [] } } as Unsubscription
    const ring = {
      channel: 'news',
      entries: [old(0), old(1), old(2), entry(3, {})],
      subscription: null,
      focus: name,
    }
    return { type: 'routes', next_hops: null, leases: rules, unsubscription, ring }
  }
  let choice: Choice | undefined
  const follow = (routes: Routes): number | undefined => (choice = nextChoice(choice, routes, LEFT))?.position
  expect([routesOf(0, false), routesOf(1, false), routesOf(2, true), routesOf(1, true)].map(follow)).toEqual([
    0, 0, 2, 2,
  ])
  choice = { node: 3, position: 3, episode: 45, by: 'user' }
  expect([routesOf(1, true), routesOf(1, true, 60)].map(follow)).toEqual([3, 1])
})

it.each([
  [640, 420],
  [683, 290],
  [485, 378],
  [390, 330],
  [390, 520],
])(
  'finds room for the bar and the candidate in a picture of %i × %i px, whatever the size of the marks',
  (width, height) => {
    const ctx = new FakeBrowser().element().getContext('2d')!
    const card = entryCard(world, old(1, { lease: lease('stale'), ...withCandidate }), LEFT, 49.5)
    for (const nodes of [6, 17, 60]) {
      const scene = { ...sceneOf(example(nodes), width - 20, height - 20), banded: true }
      const beside = widthBeside(new Figure(RING, scene), width)
      const figure = new Figure(RING, { ...scene, beside })
      expect(widthBeside(figure, width), 'the layout is stable').toBe(beside)
      const { laps, texts = [] } = figure.drawing
      const boxes = paintCard(ctx, figure, laps![0]!.band!, card, beside, texts)
      expect(boxes.length, `${nodes} nodes`).toBeGreaterThan(card.head.length + 2)
      expect(boxes.filter(({ right }) => right > scene.box.right + 10)).toEqual([])
    }
  },
)

it('explains the discs by old entries only if each marked node has such an entry', () => {
  const entries = [old(2), old(3), entry(4, {})]
  expect(areAllOld([2, 3], entries)).toBe(true)
  expect(areAllOld([2, 3, 4], entries)).toBe(false)
})
