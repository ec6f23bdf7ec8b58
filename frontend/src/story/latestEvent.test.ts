/** Tests the story's first statement. */
import { expect, it } from 'vitest'
import { readingAfter } from '../run/measures/readingFixture'
import type { ScenarioEvent } from '../run/scenario'
import { expectWording } from '../util/wordingFixture'
import { deedsOf } from './deeds'
import { belowText } from './plainStory'
import {
  at,
  CAUSE,
  CUT,
  HEALED,
  HEALING,
  mainText,
  PROMISED,
  RELAPSED,
  spreading,
  STARTED,
} from './sceneFixture'
import { tell } from './tell'

const said = (...args: Parameters<typeof at>): string => mainText(tell(at(...args)))
const OFF: ScenarioEvent = { do: 'fail-node', t: 60, node: 'e' }
const BURST: ScenarioEvent = { ...CUT, do: 'loss-burst', loss: 0.5, duration_s: 40 }
const STORM: ScenarioEvent = { do: 'storm', t: 50, duration_s: 30 }
const JOIN: ScenarioEvent = { do: 'subscribe', t: 60, node: 'a', channel: 'news' }
const LEAVE: ScenarioEvent = { ...JOIN, do: 'unsubscribe' }
const OPEN = { ...HEALED, final: false }
const THREE: ScenarioEvent[] = [CUT, { ...OFF, node: 'r' }, { do: 'corrupt', t: 60, node: 'a' }]

it('words the latest event and its verdict', () =>
  expectWording('latestEvent', {
    'the start-up': said(5, readingAfter(null, null)),
    'after the start-up': said(30, STARTED),
    'errors without a cause': said(70, { ...STARTED, phase: 'healing', wrong_since_s: 65 }),
    'a relapse without a fault': said(70, { ...STARTED, phase: 'relapse', wrong_since_s: 65 }),
    'a cut': said(61.5, HEALING),
    'the viewer’s cut, at once': said(60, HEALING, { own: true }),
    'no promise to heal': said(65, HEALING, { facts: { outlook: { ...PROMISED, state: 'unpromised' } } }),
    healed: said(95.5, HEALED),
    'a time that is not final': said(91, OPEN),
    'a frame with errors withdraws that time': said(91, OPEN, { summary: { wrong: 2 } }),
    'a final time stays': said(91, HEALED, { summary: { wrong: 2 } }),
    'a sample every 5 s': said(95, HEALED, { steps: { sample_s: 5 } }),
    'a relapse': said(102.2, RELAPSED),
    partitioned: said(95, HEALED, {
      summary: { parts: [4, 2].map((size) => ({ size, wrong: 0, since: null })) },
    }),
    'no judges': said(65, { ...HEALING, phase: 'unjudged' }),
    'three faults in one pause': said(95, HEALED, { events: THREE, own: true }),
    'four faults in one pause': said(95, HEALED, {
      events: [...THREE, { do: 'partition', t: 60 }],
      own: true,
    }),
    'a burst that lasts': said(95, HEALED, { events: [BURST] }),
    'after a burst': said(115, readingAfter(CAUSE, 112, { counted_from_s: 100 }), { events: [BURST] }),
    'a clause that ends with a duration': said(61.5, HEALING, {
      events: [{ do: 'delay-message', t: 60, from: 'e', to: 'c', by_s: 2 }],
    }),
    'after a storm': said(100, readingAfter(CAUSE, 90, { counted_from_s: 77 }), { events: [STORM] }),
    'a storm whose last fault was harmless': said(95, readingAfter(CAUSE, 60), { events: [STORM] }),
    'a subscription': said(61, spreading('Subscription', null), { events: [JOIN], own: true }),
    'a subscription that has spread': said(65, spreading('Subscription', 61.9), { events: [JOIN] }),
    'two subscriptions': said(65, spreading('Subscription', 62.6), {
      events: [JOIN, { ...JOIN, t: 61, node: 'b' }],
    }),
    'an unsubscription': said(62, spreading('Unsubscription', null), { events: [LEAVE], own: true }),
    'an unsubscription from one of two channels': said(62, spreading('Unsubscription', null), {
      events: [LEAVE],
      topics: ['news', 'weather'],
    }),
    'two unsubscriptions': said(68, spreading('Unsubscription', null), {
      events: [LEAVE, { ...LEAVE, t: 66, node: 'b' }],
    }),
    'an unsubscription that has spread': said(74.5, spreading('Unsubscription', 72.6), { events: [LEAVE] }),
  }))

it('never calls a protocol healed that is not wholly judged', () => {
  for (const reading of [HEALING, HEALED, RELAPSED]) {
    const story = tell(at(105, reading, { summary: { judgedUpTo: 'Tree' } }))
    expect(`${mainText(story)} ${belowText(story)}`).not.toMatch(/heal/i)
  }
})

it('passes over a command of the scenario that had no effect', () => {
  const deeds = deedsOf([CUT, { ...CUT, t: 92 }], Infinity).map((deed, k) => ({ ...deed, inVain: k > 0 }))
  expect(tell(at(95, HEALED, { deeds }))).toEqual(tell(at(95, HEALED)))
})
