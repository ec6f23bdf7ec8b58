/** Tests the second and the third statement after an unsubscription. */
import { expect, it } from 'vitest'
import { readingAfter } from '../run/measures/readingFixture'
import { publicationOf } from '../run/publicationFixture'
import { expectWording } from '../util/wordingFixture'
import type { LeaseRules, OldEntries } from '../wire/messages.gen'
import type { Leaving, Story } from './scene'
import { at, CUT, faultsOf, HEALED, spreading, STARTED, type Setting } from './sceneFixture'
import { tell } from './tell'

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, k) => from + k)
const NONE = { count: 0, expired: 0, empty: 0, wrong: 0, next_nodes: [] }
const WASTE = { number: 1, sent: 9, route: range(1, 3).map((v) => [v, v + 1]), begins: null }
const FRESH: OldEntries = {
  positions: range(15, 28),
  fresh: 14,
  stale: 0,
  with_candidate: 0,
  other_wrong: 0,
  replaced: NONE,
  publications: [WASTE],
  wasted: 3,
}
const GONE = { positions: [], fresh: 0, replaced: { ...NONE, count: 14, expired: 14 } }
const SILENT: Leaving = {
  t: 60,
  channel: 'news',
  ids: ['P'],
  nextIds: ['A'],
  sent: [],
  is_silent: true,
  leaving_text: 'It stopped its renewals.',
  wrong_entries: 14,
  wrong_elsewhere: 0,
  old: null,
  leases: { stale_text: 'Nodes use stale entries.' } as LeaseRules,
}
const COMPLETED = publicationOf({ arrived: ['A', 'E'] }, { number: 1, t: 61, messages: 9, channel: 'news' })

function after(
  old: Partial<OldEntries> | null,
  more: Partial<Leaving> = {},
  publications = [COMPLETED],
  setting: Setting = {},
): Story {
  const leaving = { ...SILENT, old: old && { ...FRESH, ...old }, ...more }
  const stop = old?.positions?.length === 0 && !old.other_wrong ? 64 : null
  return tell(
    at(65, spreading('Unsubscription', stop), {
      leaving,
      publications,
      steps: stop ? {} : { current: 3 },
      ...setting,
    }),
  )
}

const TWO = { topics: ['news', 'weather'] }
const EARLY: Setting = { events: [{ do: 'unsubscribe', t: 60, node: 'P' }], publications: [COMPLETED] }
const STEPS = {
  fresh: after({}),
  'fresh and stale, in two ranges': after({
    positions: [0, 1, 2, 30, 31],
    fresh: 4,
    stale: 1,
    with_candidate: 1,
  }),
  'stale, with one candidate missing': after({ fresh: 0, stale: 14, with_candidate: 13 }),
  'some replaced, and three ranges left': after({
    positions: [1, 3, 5],
    fresh: 0,
    stale: 3,
    with_candidate: 3,
    replaced: { ...NONE, count: 11 },
  }),
  'one is left, and loss has made others wrong': after({ positions: [7], fresh: 1, other_wrong: 3 }),
  'all replaced by one subscriber': after(GONE),
  'all replaced by two subscribers': after(GONE, { nextIds: ['A', 'E'] }),
  'some replaced by a message': after({ ...GONE, replaced: { ...GONE.replaced, expired: 9 } }),
  'all deleted, and wrong': after({
    ...GONE,
    other_wrong: 14,
    replaced: { ...GONE.replaced, empty: 14, wrong: 14 },
  }),
  'the beginning was not observed': after({ ...GONE, replaced: null }, { sent: null, is_silent: null }),
  'wrong entries on a renumbered ring': after({ ...GONE, replaced: null, other_wrong: 5 }),
  'an unsubscription during a repair': tell(
    at(95, HEALED, {
      events: [CUT, { do: 'unsubscribe', t: 61, node: 'P' }],
      leaving: { ...SILENT, t: 61, old: { ...FRESH, ...GONE } },
    }),
  ),
  'messages, and no ages': after(
    { fresh: null, stale: null, with_candidate: null },
    { sent: [{ message: 'STEPS', count: 2 }], is_silent: false, leaving_text: '' },
  ),
  'no ring, and not silent': after(null, {
    wrong_entries: null,
    is_silent: false,
    leaving_text: 'It tells them later.',
  }),
  'one of two channels': after({}, {}, [], TWO),
  'one of two channels, all replaced': after(GONE, {}, [], TWO),
  'only another channel is wrong': after(GONE, { wrong_elsewhere: 11 }, [], TWO),
  'only other entries are wrong': after({ ...GONE, other_wrong: 3 }),
  'during the start-up': tell(
    at(65, readingAfter(null, null), { ...EARLY, leaving: { ...SILENT, old: FRESH }, steps: { current: 3 } }),
  ),
  'a later relapse': tell(
    at(
      90,
      { ...STARTED, correct_since_s: 75, phase: 'relapse', wrong_since_s: 85 },
      {
        ...EARLY,
        own: true,
        leaving: {
          ...SILENT,
          old: { ...FRESH, ...GONE, other_wrong: 3, replaced: { ...GONE.replaced, wrong: 1 } },
        },
        steps: { current: 3, relapses: 1 },
      },
    ),
  ),
  'several nodes have left': after(null, { ids: ['P', 'L'] }),
}
const PUBLICATIONS = {
  'some transmissions served nobody': after({}),
  'the radio has repeated messages': after({}, {}, [{ ...COMPLETED, messages: 12 }]),
  'a later publication is on its way': after({}, {}, [
    COMPLETED,
    publicationOf({ 'on-its-way': ['A'] }, { number: 2, t: 64, channel: 'news' }),
  ]),
  'none served nobody': after({ publications: [{ ...WASTE, route: [] }], wasted: 0 }),
  'only earlier transmissions served nobody': after({
    ...GONE,
    publications: [{ ...WASTE, route: [] }],
    wasted: 13,
  }),
  'a publication on another channel': after(
    { publications: [] },
    {},
    [{ ...COMPLETED, channel: 'weather' }],
    TWO,
  ),
  'the transmissions are not known': after({ publications: [], wasted: null }),
}

const textsOf = (cases: Record<string, Story>, place: (story: Story) => Story['status'] | null | undefined) =>
  Object.fromEntries(
    Object.entries(cases).map(([title, story]) => [
      title,
      `${place(story)?.glyph}: ${place(story)?.lead}\n${place(story)?.text}`,
    ]),
  )

it('words the old entries and their cost', () =>
  expectWording('unsubscription', {
    ...textsOf(STEPS, ({ status }) => status),
    ...textsOf(PUBLICATIONS, ({ places }) => places?.publication),
  }))

it('tells a later publication on another channel, whose transmissions the engine does not follow', () => {
  const other = publicationOf({ missed: ['A'] }, { number: 2, t: 64, channel: 'weather' })
  expect(after({}, {}, [COMPLETED, other]).main).toMatchObject({ about: other, asks: 2 })
})

it('is grammatical', () => expect(Object.values({ ...STEPS, ...PUBLICATIONS }).flatMap(faultsOf)).toEqual([]))
