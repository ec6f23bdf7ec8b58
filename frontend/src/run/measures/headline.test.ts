/** Tests the choice and wording of a run's headline. */

import { expect, it } from 'vitest'
import type { Outlook, Publication, RunState } from '../../wire/messages.gen'
import { publicationOf } from '../publicationFixture'
import { DeliveryRatio } from './deliveryRatio'
import { factsOf, type Facts } from './headline'
import { headlineOf, headlineText } from './headlineWords'
import { quietFacts } from './headlineFixture'
import type { Cause } from './history'
import { readingAfter } from './readingFixture'
import type { Reading } from './stopwatch'
import type { Summary } from './summary'

const fault: Cause = { t: 50, subject: 'a', past: 'failed', effect: 'fault' }
const joins: Cause = { t: 50, subject: 'a', past: 'subscribed', effect: 'change', spreads: 'Subscription' }
const reading = (phase: Reading['phase'], cause: Cause | null = null): Reading =>
  readingAfter(cause, phase === 'legitimate' ? 55 : null, { phase })

function summaryOf(stopwatch: Reading, sizes: number[], more: Partial<Summary> = {}): Summary {
  const alive = sizes.reduce((a, b) => a + b, 0)
  const wrong = ['healing', 'growing'].includes(stopwatch.phase) ? 2 : 0
  const parts = sizes.map((size) => ({ size, wrong: 0, since: 1 }))
  const counts = { subscribers: 2, clients: 0, links: 9, lost: 0 }
  return {
    ...counts,
    t: 70,
    alive,
    joined: alive,
    wrong,
    checked: true,
    layers: [],
    parts,
    stopwatch,
    ...more,
  }
}
const calm = summaryOf(reading('legitimate'), [6])
const promised: Outlook = { state: 'promised', reason: '', damage: [] }

const TROUBLES: Partial<Facts>[] = [
  { replaying: 12 },
  { stopped: { kind: 'code-error', reason: 'too many messages', text: 'Too many messages.' } },
  { storm: 5000 },
  { measuring: true },
  { missed: 2 },
  { missedLatest: 1 },
  { duplicates: 3 },
  { failure: 'found by the checker' },
  { hunting: true },
  { ended: true },
]

function* everyCombination(): Generator<[Facts, boolean]> {
  const readings = [
    reading('growing'),
    reading('unjudged'),
    ...[null, fault, joins].flatMap((cause) => [reading('healing', cause), reading('legitimate', cause)]),
  ]
  const summaries = readings.flatMap((watch) =>
    [[], [6], [5, 1], [3, 3]].flatMap((sizes) =>
      [undefined, 'Tree'].map((judgedUpTo) => summaryOf(watch, sizes, { judgedUpTo })),
    ),
  )
  for (let bits = 0; bits < 1 << TROUBLES.length; bits++) {
    const troubles = Object.assign({}, ...TROUBLES.filter((_, k) => (bits >> k) & 1)) as Partial<Facts>
    const base = { ...quietFacts(calm, null), ...troubles }
    for (const summary of summaries)
      for (const state of ['promised', 'unpromised', 'lossy', 'overdue'] as const)
        for (const moving of summary.stopwatch.phase === 'unjudged' ? [false, true] : [false])
          yield [{ ...base, summary, moving, outlook: { ...promised, state } }, bits > 0]
  }
}

it('the headline is "All correct" only without any problem, and otherwise names the most urgent', () => {
  const [topics, broken] = [new Set<string>(), new Set<string>()]
  for (const [f, isTroubled] of everyCombination()) {
    const { topic, word, detail, glyph } = headlineOf(f)
    const { stopwatch, parts, judgedUpTo, alive } = f.summary
    const isFine = !isTroubled && stopwatch.phase === 'legitimate' && parts.length === 1 && !judgedUpTo
    const runs = f.replaying === null && !f.stopped && !f.storm && alive > 0 && !f.moving
    const isSettled = runs && !f.measuring && ['legitimate', 'unjudged'].includes(stopwatch.phase)
    const isSpreading = stopwatch.phase === 'healing' && stopwatch.cause === joins
    const holds = {
      green: [topic === 'correct', glyph === 'ok', word === 'All correct'].every((is) => is === isFine),
      words: Boolean(word && detail) && !/undefined|NaN|null/.test(word + detail),
      stopped: !f.stopped || f.replaying !== null || detail === f.stopped.reason,
      missed: !isSettled || word.endsWith('missed') === f.missed + f.missedLatest > 0,
      measuring: !(runs && f.measuring && parts.length > 1) || word === 'Measuring links',
      spreading:
        !(runs && !f.measuring && f.outlook?.state === 'promised') ||
        (word === 'Routes not up to date') === isSpreading,
      promise: !/Healing|Updating/.test(word) || f.outlook?.state === 'promised',
      hidden: !f.hunting || topic !== 'partitions',
    }
    for (const [name, is] of Object.entries(holds)) if (!is) broken.add(`${name}: ${word}`)
    topics.add(topic)
  }
  expect([...broken]).toEqual([])
  expect(topics.size).toBe(17)
})

it.each([
  [[1, 1, 1], '3 Isolated nodes'],
  [[5, 1], '1 Isolated node'],
  [[3, 2, 1], '3 Partitions'],
])('the headline counts the partitions of sizes %j', (sizes, text) => {
  const { figure, word, detail } = headlineOf(
    quietFacts(summaryOf(reading('legitimate', fault), sizes), promised),
  )
  expect(`${figure?.value} ${word}`).toBe(text)
  expect(detail).toContain('5.0 s after a failed')
})

it('counts the later changes in every headline that names the first fault', () => {
  const [healing, correct] = [
    { ...reading('healing', fault), more: 2 },
    { ...reading('legitimate', fault), more: 2 },
  ]
  const healed = quietFacts(summaryOf(correct, [6]), promised)
  const headlines = [
    quietFacts(summaryOf(healing, [6]), promised),
    healed,
    { ...healed, missed: 1 },
    { ...healed, duplicates: 1 },
    quietFacts(summaryOf(correct, [3, 3]), promised),
    quietFacts(summaryOf(correct, [6], { judgedUpTo: 'Tree' }), promised),
  ].map(headlineOf)
  expect(new Set(headlines.map(({ topic }) => topic)).size).toBe(6)
  for (const { detail } of headlines) expect(detail).toContain('a failed, followed by 2 more changes')
})

it.each([
  [0, 60, 'Starting'],
  [0, 61, 'Disturbed'],
  [50, 110, 'Starting'],
  [50, 111, 'Disturbed'],
])(
  'a lossy start-up whose links are measured until %d s has at %d s the headline "%s"',
  (measured_at, t, word) => {
    const state = { outlook: { ...promised, state: 'lossy' }, measured_at } as RunState
    const measures = { shownRatio: new DeliveryRatio(), delivery: 'no publication' as const }
    const summary = summaryOf(reading('growing'), [6], { t })
    expect(headlineOf(factsOf(summary, { state, scenario: null, publications: [], measures })).word).toBe(
      word,
    )
  },
)

it('the headline names a relapse, and keeps the time to heal', () => {
  const said = (cause: Cause | null): string => {
    const watch = readingAfter(cause, 55, { phase: 'relapse', wrong_since_s: 66 })
    return headlineText(headlineOf(quietFacts(summaryOf(watch, [6]), promised)))
  }
  expect(said(fault)).toBe('Relapse: since 66 s; nodes correct 5.0 s after a failed')
  expect(said(joins)).toMatch(/^Relapse: since 66 s/)
  expect(said(null)).toBe('Relapse: since 66 s')
})

it('the headline marks a time that is not final', () => {
  const summary = summaryOf(readingAfter(fault, 55, { final: false }), [3, 3])
  expect(headlineOf(quietFacts(summary, promised)).detail).toMatch(
    /5\.0 s after a failed \(unless errors return\)$/,
  )
})

it('the headline does not date errors that follow a correct period from the fault', () => {
  const detail = (stopwatch: Reading): string =>
    headlineOf(quietFacts(summaryOf(stopwatch, [6]), promised)).detail
  expect(detail(reading('healing', fault))).toBe('since a failed')
  expect(detail({ ...reading('healing', fault), wrong_since_s: 66 })).toBe('since 66 s')
})

it.each([
  ['overdue', 'Wrong: since 66 s'],
  ['lossy', 'Disturbed: since 66 s'],
] as const)('the headline words errors that follow a correct period (%s)', (state, text) => {
  const summary = summaryOf({ ...reading('healing', fault), wrong_since_s: 66 }, [6])
  expect(headlineText(headlineOf(quietFacts(summary, { ...promised, state })))).toBe(text)
})

it('the headline of a start-up counts the nodes in the tree', () => {
  const layers = [{ name: 'tree', title: 'Tree', sign: 'bad' as const, wrong: 6, since: null }]
  const summary = summaryOf(reading('growing'), [6], { joined: 0, layers })
  expect(headlineOf(quietFacts(summary, promised)).detail).toBe('0 of 6 nodes in the tree')
})

it.each([
  ['lossy', 20, 0, 'Starting'],
  ['lossy', 20, 3, 'Deliveries missed'],
  ['lossy', 90, 0, 'Disturbed'],
  ['lossy', 90, 3, 'Deliveries missed'],
  ['promised', 90, 3, 'Starting'],
] as const)(
  'a %s start-up of %d s with %d misses has the headline "%s"',
  (state, startingFor, missed, word) => {
    const quiet = quietFacts(summaryOf(reading('growing'), [6]), { ...promised, state })
    expect(headlineOf({ ...quiet, startingFor, missed }).word).toBe(word)
  },
)

const publication = (number: number, t: number, more: Partial<Publication> = {}): Publication =>
  publicationOf({ arrived: ['s'] }, { number, t, messages: 5, ...more })

function wordAt(t: number, publications: Publication[], recent_misses = 0): string {
  const state = { recovery: { recent_misses } } as RunState
  const measures = { shownRatio: new DeliveryRatio(), delivery: 'no publication' as const }
  return headlineOf(factsOf({ ...calm, t }, { state, scenario: null, publications, measures })).word
}

it('the headline reports a miss while it is recent, and for as long as it is the latest publication', () => {
  const [lost, later] = [publicationOf({ missed: ['s'] }, { t: 10 }), publication(2, 20)]
  expect([1, 0].map((recent) => wordAt(70, [lost, later], recent))).toEqual([
    'Delivery missed',
    'All correct',
  ])
  expect(wordAt(500, [lost])).toBe('Delivery missed')
})

it('the headline distinguishes a message storm from ordinary flooding', () => {
  const sent = (messages: number): string => wordAt(11, [publication(1, 10, { messages, final: false })])
  expect([sent(2 * calm.links), sent(5000)]).toEqual(['All correct', 'Message storm'])
})

it('the headline says "Healing" for a fault that closely follows a subscription', () => {
  const watch = { ...reading('healing', fault), unsettled_s: 49.8 }
  expect(headlineOf(quietFacts(summaryOf(watch, [6]), promised)).word).toBe('Healing')
})

it('counts the time to heal from the last fault, as the report does', () => {
  const watch = readingAfter(fault, 55, { more: 1, counted_from_s: 52 })
  const { detail } = headlineOf(quietFacts(summaryOf(watch, [3, 3]), promised))
  expect(detail).toContain('nodes correct 3.0 s after the change at 0')
})

it('names the partitions beside missed deliveries, unless a fault is hidden', () => {
  const facts = { ...quietFacts(summaryOf(reading('legitimate'), [4, 2]), promised), missed: 3 }
  expect(headlineOf(facts).detail).toBe('in the last minute; the network has 2 partitions')
  expect(headlineOf({ ...facts, hunting: true }).detail).not.toContain('partitions')
})
