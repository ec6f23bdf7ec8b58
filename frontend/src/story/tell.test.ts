/** Tests which statement leads the story, and the sentences about the run as a whole. */
import { describe, expect, it } from 'vitest'
import type { Facts } from '../run/measures/headline'
import { readingAfter } from '../run/measures/readingFixture'
import { publicationOf, type Fates } from '../run/publicationFixture'
import type { ScenarioEvent } from '../run/scenario'
import { expectWording } from '../util/wordingFixture'
import type { Publication } from '../wire/messages.gen'
import { spokenText } from './plainStory'
import {
  at,
  CUT,
  faultsOf,
  faultsOfText,
  HEALED,
  HEALING,
  mainText,
  PROMISED,
  RELAPSED,
  spreading,
  STARTED,
  statusText,
  type Setting,
} from './sceneFixture'
import { tell } from './tell'

const sent = (number: number, t: number, fates: Fates): Publication =>
  publicationOf(fates, { number, t, node: 'd' })
const [WHOLE, MISSED] = [sent(1, 59, { arrived: ['a', 'b'] }), sent(2, 61, { arrived: ['b'], missed: ['a'] })]
const PAST = { playing: false, speed: 1, present: 75 }

it('words the run as a whole', () => {
  const both = (setting: Setting): string => {
    const story = tell(at(65, STARTED, setting))
    return [
      story.past,
      mainText(story),
      story.status.glyph !== 'ok' && story.status.text,
      ...story.status.details,
    ]
      .filter(Boolean)
      .join('\n')
  }
  const known = (t: number, more: Setting = {}): string => {
    const comparing = { t: null, behind: '', text: '', known: { t, finished: 1, text: 'A reached nobody.' } }
    return mainText(tell(at(65, HEALING, { own: true, publications: [WHOLE, MISSED], comparing, ...more })))
  }
  return expectWording('tell', {
    'in the past': both({ playback: PAST }),
    'in the past, for a watcher': both({ playback: PAST, owner: false }),
    replaying: both({ facts: { replaying: 80 } }),
    'replaying after an undo': both({ facts: { replaying: 50 } }),
    hurrying: both({ playback: { playing: true, speed: 1, present: null, hurrying: 20 } }),
    disconnected: both({ disconnected: true }),
    'a message storm': both({ facts: { storm: 5000 } }),
    'no working node': both({ summary: { alive: 0 } }),
    'a hidden fault': both({ facts: { hunting: true } }),
    'compared: a publication': known(59, { events: [] }),
    'compared: a publication after the action': known(61),
    'compared: a publication before the action': known(59),
    'compared: the viewer’s publication': known(61, { ownPublication: 2 }),
    'compared: another publication than the viewer’s': known(62, { ownPublication: 2 }),
  })
})

it('gives each statement a place after a fault or an unsubscription, and not after the start-up or a subscription', () => {
  const readings = [HEALING, spreading('Unsubscription', null), STARTED, spreading('Subscription', null)]
  expect(readings.map((one) => 'places' in tell(at(65, one)))).toEqual([true, true, false, false])
})

it('tells of a storm without a duration, and shows no repair once it has lasted until the end', () => {
  const events: ScenarioEvent[] = [{ do: 'storm', t: 50 }]
  const during = tell(at(65, { ...HEALING, faults_until_s: 70, is_cut_off: false }, { events }))
  const after = tell(at(70, { ...HEALING, faults_until_s: 70, is_cut_off: true }, { events }))
  expect(['places' in during, 'places' in after]).toEqual([true, false])
  expect(during.status.text).toContain('lasts until 70')
  expect(after.status.text).toContain('no healing time')
})

describe('the quiet layout', () => {
  const SUBSCRIBE: ScenarioEvent = { do: 'subscribe', t: 60, node: 'a', channel: 'news' }
  /** Returns the number of the publication that leads, or else the command. */
  const leader = (
    t: number,
    setting: Setting,
    reading = spreading('Subscription', 62),
  ): number | string | undefined => {
    const { about, deeds } = tell(at(t, reading, { events: [SUBSCRIBE], ...setting })).main
    return about?.number ?? deeds?.at(-1)?.events[0].do
  }
  const arrived = (t: number): Publication => sent(3, t, { arrived: ['a', 'b'] })

  it('keeps the viewer’s action until it has been read, but not the scenario’s subscription', () => {
    expect(leader(65, { publications: [WHOLE] })).toBe('subscribe')
    expect(leader(65, { publications: [arrived(64)] })).toBe(3)
    expect([64, 90].map((t) => leader(t, { own: true, publications: [arrived(t)] }))).toEqual([
      'subscribe',
      3,
    ])
  })

  it('keeps a recent miss while later publications arrive, unless they are the viewer’s', () => {
    const publications = [MISSED, arrived(64)]
    expect([65, 125].map((t) => leader(t, { publications }))).toEqual([2, 3])
    const story = tell(at(65, STARTED, { publications, ownPublication: 3, facts: { missed: 1 } }))
    expect([story.main.about?.number, story.status.glyph]).toEqual([3, 'missed'])
  })

  it('follows the viewer’s commands on a publication in order while the run is paused', () => {
    const publish: ScenarioEvent = { do: 'publish', t: 40, node: 'd' }
    const message = { t: 40, message: 'PUB', from: 'f', to: 'd' }
    const hold: ScenarioEvent = { ...message, do: 'delay-message', by_s: 60 }
    const deliver: ScenarioEvent = { ...message, do: 'deliver-message', t: 63 }
    const after = (events: ScenarioEvent[], p = sent(3, 40, { 'on-its-way': ['a', 'b'] })) =>
      leader(64, { events, own: true, publications: [p], ownPublication: 3 }, STARTED)
    expect([after([publish, hold]), after([hold, publish])]).toEqual(['delay-message', 3])
    expect(after([publish, hold, deliver])).toBe('deliver-message')
    expect(after([publish, hold, deliver], { ...arrived(63), t: 40 })).toBe(3)
  })
})

it('announces the first miss after a fault, and not every step or publication', () => {
  const publications = [
    WHOLE,
    MISSED,
    sent(3, 73, { missed: ['a', 'b'] }),
    sent(4, 79, { arrived: ['a', 'b'] }),
  ]
  const storyAt = (t: number, current: number, k: number) =>
    tell(at(t, HEALING, { steps: { current }, publications: publications.slice(0, k) }))
  const stories = [storyAt(60.5, 0, 1), storyAt(62, 0, 2), storyAt(74, 2, 3), storyAt(80, 3, 4)]
  expect(stories.map(({ main }) => main.key === stories[1]?.main.key)).toEqual([false, true, true, true])
  for (const story of stories)
    expect(spokenText(story)).toBe(
      `${mainText(story)} ${story.status.lead}. ${story.places?.publication?.lead}.`,
    )
})

it('describes the time shown after rewinding', () =>
  expect(mainText(tell(at(65, HEALING, { playback: PAST })))).toBe(mainText(tell(at(65, HEALING)))))

it('reveals nothing about a hidden fault', () => {
  const events: ScenarioEvent[] = [{ do: 'plant', t: 60, fault: 'one-way-link', where: ['e', 'c'] }, CUT]
  const summary = { parts: [4, 2].map((size) => ({ size, wrong: 1, since: null })) }
  for (const watch of [HEALING, HEALED])
    for (const publications of [[], [MISSED]]) {
      const story = tell(
        at(95, watch, { events, own: true, publications, summary, facts: { hunting: true } }),
      )
      expect(`${mainText(story)} ${statusText(story)}`).not.toMatch(/\b[ec]\b|cut|partition|heal|, so/i)
      expect(story.main.asks).toBeUndefined()
    }
})

it('the story is grammatical in every state of a run', () => {
  const watches = [
    STARTED,
    HEALING,
    HEALED,
    { ...HEALED, final: false },
    RELAPSED,
    ...[null, 62].map((stop) => spreading('Subscription', stop)),
    spreading('Unsubscription', null),
    ...(['growing', 'unjudged'] as const).map((phase) => readingAfter(null, null, { phase })),
  ]
  const troubles: Partial<Facts>[] = [
    {},
    { replaying: 80 },
    { stopped: { kind: 'message-storm', reason: 'the run was stopped', text: 'The run was stopped.' } },
    { storm: 5000 },
    { measuring: true },
    { moving: true, delivery: { publications: 1, expected: 2, reached: 1, onItsWay: 0, kept: 0 } },
    { missed: 3 },
    { failure: 'this code will fail at 90 s' },
    { failure: 'the checker is testing whether this code fails here' },
    { hunting: true },
    { ended: true },
    ...(['unpromised', 'lossy', 'overdue'] as const).map((state) => ({ outlook: { ...PROMISED, state } })),
  ]
  const views: Setting[] = [
    {},
    { deeds: [], publications: [] },
    { deeds: [], publications: [], playback: { playing: false, speed: 1, present: null } },
    { failed: 1, publications: [WHOLE] },
    { playback: { playing: false, speed: 1, present: 700 } },
    { disconnected: true },
    { playback: { playing: true, speed: 1, present: null, hurrying: 20 } },
    { comparing: { t: 32, behind: '', text: 'The publication at 0:32 reached 1 of 2 with A.' } },
    { comparing: { t: null, behind: 'B', text: 'There is nothing to compare yet.' } },
  ]
  const faults = new Set<string>()
  for (const watch of watches)
    for (const trouble of troubles)
      for (const sizes of [[], [1], [2], [6], [5, 1], [3, 3], [2, 2, 1, 1]])
        for (const judgedUpTo of [undefined, 'Tree']) {
          const parts = sizes.map((size) => ({ size, wrong: 0, since: null }))
          const alive = sizes.reduce((a, b) => a + b, 0)
          const summary = { parts, alive, joined: Math.min(alive, 1), judgedUpTo }
          for (const view of views) {
            const setting = { facts: trouble, summary, publications: [WHOLE, MISSED], own: true, ...view }
            for (const fault of faultsOf(tell(at(105, watch, setting)))) faults.add(fault)
          }
        }
  expect([...faults]).toEqual([])
})

it.each([
  '100 % Nodes move of recent deliveries to subscribers in reach arrived',
  '1 nodes have wrong routes.',
  '2 nodes has wrong routes.',
  'You cut undefined.',
  'You cut e–c. a missed it.',
])('the check of grammar refuses “%s”', (text) => expect(faultsOfText(text)).not.toEqual([]))
