/** Tests the story's third statement. */
import { expect, it } from 'vitest'
import { readingAfter } from '../run/measures/readingFixture'
import { publicationOf, type Fates } from '../run/publicationFixture'
import { expectWording } from '../util/wordingFixture'
import type { Publication, Why } from '../wire/messages.gen'
import {
  at,
  CAUSE,
  faultsOf,
  HEALED,
  HEALING,
  mainText,
  spreading,
  STARTED,
  type Setting,
} from './sceneFixture'
import { tell } from './tell'

const sent = (number: number, t: number, fates: Fates): Publication => publicationOf(fates, { number, t })
const [BEFORE, MISSED] = [
  sent(1, 59, { arrived: ['a', 'b'] }),
  sent(2, 61, { arrived: ['b'], missed: ['a'] }),
]
const LATER = [BEFORE, MISSED, sent(3, 73, { missed: ['a', 'b'] }), sent(4, 79, { arrived: ['a', 'b'] })]
const TWICE = { ...BEFORE, t: 94, duplicates: 2 }
const STORM: Setting = { events: [{ do: 'storm', t: 50, duration_s: 20 }] }

function told(t: number, reading: typeof HEALED, publications: Publication[], setting: Setting = {}): string {
  const story = tell(at(t, reading, { publications, ...setting }))
  const {
    lead = mainText(story),
    text = story.status.text,
    link = story.main.link,
    details = [],
  } = story.places?.publication ?? {}
  return [lead, text, ...details, link && Object.values(link).join(' ')].filter(Boolean).join('\n')
}

function answers(confirmed: boolean): Setting {
  const [sentence, text] = ['Node a missed the publication after the cut.', 'The copy to node c is lost.']
  const why = { cause: { subscriber: 'a', sentence, confirmed, steps: [{ text }], deciding_step: 0 } } as Why
  return { answers: new Map([[2, why]]) }
}

it('words the latest publication and the misses', () =>
  expectWording('latestPublication', {
    'a miss without an explanation': told(62, HEALING, [BEFORE, MISSED]),
    'a miss with a confirmed cause': told(62, HEALING, [BEFORE, MISSED], answers(true)),
    'a miss whose cause is not confirmed': told(62, HEALING, [BEFORE, MISSED], answers(false)),
    'it arrives before the healing': told(80, HEALING, LATER),
    'it arrives after the healing': told(95, HEALED, LATER),
    'it arrived before the fault': told(62, HEALING, [BEFORE]),
    'it was missed before the fault': told(62, HEALING, [sent(1, 59, { missed: ['a'] })]),
    'a miss that the healing has outdated': told(95, HEALED, [MISSED]),
    'before the last fault of a storm': told(95, readingAfter(CAUSE, 60), [BEFORE], STORM),
    'after the last fault of a storm': told(95, HEALED, LATER, STORM),
    'only misses before the fault': told(95, HEALED, [
      sent(1, 50, { missed: ['a'] }),
      ...[2, 3].map((number) => sent(number, 90 + number, { arrived: ['a', 'b'] })),
    ]),
    'before an unsubscription of the workload': told(65, spreading('Unsubscription', null), [BEFORE]),
    'a subscriber out of reach': told(95, HEALED, [sent(1, 94, { arrived: ['a'], 'out-of-reach': ['b'] })]),
    'duplicates with their cause': told(95, HEALED, [TWICE], {
      duplicated: { number: 1, because: ['because of a copy'] },
    }),
    'quiet: the same': told(95, STARTED, [TWICE], {
      duplicated: { number: 1, because: ['because of a copy'] },
    }),
    'quiet: earlier misses': told(80, STARTED, LATER, { facts: { missed: 3 } }),
    'quiet: the pictures show the miss': told(80, STARTED, LATER.slice(2), {
      facts: { missed: 2 },
      pictured: 3,
    }),
    'quiet: a miss of the start-up': told(
      30,
      STARTED,
      [sent(1, 9, { missed: ['a'] }), { ...BEFORE, number: 2, t: 29 }],
      { facts: { missed: 1 } },
    ),
  }))

it('asks the server why a publication was missed', () =>
  expect(
    [[BEFORE], [MISSED]].map((publications) => tell(at(62, HEALING, { publications })).main.asks),
  ).toEqual([undefined, 2]))

it('is grammatical for every outcome', () => {
  const states = ['arrived', 'missed', 'on-its-way', 'kept', 'out-of-reach'] as const
  const stories = states.flatMap((one) =>
    states.flatMap((other) =>
      [[], ['b'], [...'bcdef']].map((ids) =>
        tell(at(80, HEALING, { publications: [sent(1, 79, { [other]: ids, [one]: ['a'] })] })),
      ),
    ),
  )
  expect(stories.flatMap(faultsOf)).toEqual([])
})
