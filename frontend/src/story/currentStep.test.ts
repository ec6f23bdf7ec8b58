/** Tests the story's second statement, and the circumstances that accompany it. */
import { it } from 'vitest'
import { readingAfter } from '../run/measures/readingFixture'
import { publicationOf } from '../run/publicationFixture'
import { expectWording } from '../util/wordingFixture'
import type { Scene } from './scene'
import { at, CAUSE, CUT, HEALED, HEALING, PROMISED, RELAPSED, spreading, STARTED } from './sceneFixture'
import { tell } from './tell'

function step(...args: Parameters<typeof at>): string {
  const { glyph, lead, text, details } = tell(at(...args)).status
  return [`${glyph}: ${lead}`.trim(), text, ...details.map((detail) => `More: ${detail}`)]
    .filter(Boolean)
    .join('\n')
}
const [STARTING, UNJUDGED] = [readingAfter(null, null), readingAfter(null, null, { phase: 'unjudged' })]
const delivered = (reached: number, expected: number): string =>
  step(60, UNJUDGED, { facts: { delivery: { publications: 1, expected, reached, onItsWay: 0, kept: 0 } } })
const healing = { layers_s: [3.6, 0.9, 3.1, 22.8], correct_s: 0 }
const parts = [
  { size: 4, wrong: 2, since: null },
  { size: 2, wrong: 0, since: 62 },
]

it('words the current step', () =>
  expectWording('currentStep', {
    'the start-up of the tree': step(5, STARTING, { steps: { current: 1 }, summary: { joined: 4 } }),
    'the start-up of the routes': step(5, STARTING, { steps: { current: 3 } }),
    'after the start-up': step(30, STARTED),
    'a subscription': step(61, spreading('Subscription', null), { steps: { current: 3, returned: true } }),
    'errors after a correct period': step(
      80,
      { ...spreading('Subscription', null), wrong_since_s: 75 },
      { events: [{ do: 'subscribe', t: 60, node: 'a' }] },
    ),
    ...Object.fromEntries(
      [0, 1, 2, 3].map((current) => [
        `layer ${current} after a cut`,
        step(65, HEALING, { steps: { current } }),
      ]),
    ),
    'a step that has returned blames no cut': step(65, HEALING, {
      steps: { returned: true },
      wrong: [...'abcdef'],
    }),
    'healed, with a new link': step(95, HEALED, { steps: { healing }, newTreeLinks: [['c', 'd']] }),
    'healed, with two new links': step(95, HEALED, { newTreeLinks: [[...'IN'], [...'JK']] }),
    'a relapse': step(102, RELAPSED, { steps: { relapses: 2 } }),
    'a fault in a wrong network': step(65, readingAfter(CAUSE, null, { counted_from_s: 63, more: 1 }), {
      events: [CUT, { do: 'fail-node', t: 63, node: 'a' }],
      steps: { was_wrong: true },
    }),
    'a headline that leaves out the layer': step(65, HEALING, {
      events: [{ do: 'corrupt', t: 60, node: 'a', layer: 'tree' }],
    }),
    'a subscription during the repair': step(65, HEALING, {
      events: [CUT, { do: 'subscribe', t: 63, node: 'a' }],
      own: true,
    }),
    'a cut while an unsubscription spreads': step(
      95,
      { ...HEALED, unsettled_s: 59 },
      { events: [{ do: 'unsubscribe', t: 59, node: 'a' }, CUT], steps: { healing } },
    ),
    'an unsubscription of the scenario during the repair': step(95, HEALED, {
      events: [CUT, { do: 'unsubscribe', t: 61, node: 'a' }],
    }),
    'a state older than the viewer’s command': step(60, STARTED, { events: [CUT], own: true }),
    'partitions, doubt and routing': step(65, HEALING, {
      summary: { parts },
      facts: { outlook: { ...PROMISED, state: 'unpromised', reason: 'Nothing renews a route.' } },
      publications: [publicationOf({}, { number: 2 })],
      routing: {
        flooded: { publication: 2, reason: 'It had no route.' },
        travel: { PUB: { underlay: 3 } },
      } as unknown as Scene['routing'],
    }),
    'publications that are kept': step(70, HEALED, {
      summary: { parts },
      publications: [1, 2].map((number) =>
        publicationOf({ kept: ['s'], unexpected: ['s'] }, { number, t: 65 }),
      ),
    }),
    'no judges, 1 of 1 arrived': delivered(1, 1),
    'no judges, 0 of 1 arrived': delivered(0, 1),
    'no judges, 2 of 2 arrived': delivered(2, 2),
    'no judges, 3 of 3 arrived': delivered(3, 3),
    'no judges, 1 of 3 arrived': delivered(1, 3),
  }))
