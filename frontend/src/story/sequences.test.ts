/** Tests the story after every sequence of up to three actions, given in one pause or several seconds apart. */
import { describe, expect, it } from 'vitest'
import { causeOf } from '../run/measures/history'
import { readingAfter } from '../run/measures/readingFixture'
import { publicationOf } from '../run/publicationFixture'
import type { ScenarioEvent } from '../run/scenario'
import type { Publication } from '../wire/messages.gen'
import { deedsOf } from './deeds'
import { belowText } from './plainStory'
import type { Scene } from './scene'
import { at, faultsOf, mainText, statusText } from './sceneFixture'
import { tell } from './tell'

interface Action {
  event: ScenarioEvent
  /** Finds the action in a sentence, whoever gave it. */
  named: RegExp
}
const PUBLISH: Action = { event: { do: 'publish', node: 'd' }, named: /publication from node d/ }
const ACTIONS: Action[] = [
  { event: { do: 'fail-link', link: ['d', 'b'] }, named: /d–b/ },
  { event: { do: 'restore-link', link: ['c', 'e'] }, named: /c–e/ },
  { event: { do: 'fail-node', node: 'r' }, named: /node r/i },
  { event: { do: 'corrupt', node: 'e' }, named: /corrupted node e/ },
  { event: { do: 'unsubscribe', node: 'g' }, named: /node g/i },
  PUBLISH,
]
const longer = (all: Action[][]): Action[][] =>
  all.flatMap((one) => ACTIONS.filter((next) => !one.includes(next)).map((next) => [...one, next]))
const SEQUENCES = [longer([[]]), longer(longer([[]])), longer(longer(longer([[]])))].flat()
const [FIRST_S, NAMES] = [50, { name: (id: string) => id, indexOf: () => -1 }]
const SET_UP: ScenarioEvent = { do: 'subscribe', t: 20, node: 'z' }

const published = (number: number, t: number, node: string, arrives: boolean): Publication =>
  publicationOf({ [arrives ? 'arrived' : 'missed']: ['a'] }, { number, t, node, messages: 3 })

interface Course {
  /** The time between two actions, from the last action to the healing, and from the last action to the moment shown. */
  apart: number
  heals: number
  shown: number
  arrives?: boolean
  /** A publication of the scenario is made a second before the moment shown. */
  routine?: boolean
  own?: boolean
}

/** Builds the scene that follows these actions, with the given timing. */
function sceneAfter(
  actions: Action[],
  { apart, heals, shown, arrives = true, routine, own = true }: Course,
): Scene {
  const events = actions.map(({ event }, k) => ({ ...event, t: FIRST_S + k * apart }))
  const last = FIRST_S + (actions.length - 1) * apart
  const t = last + shown
  // Nothing heals between the actions, so subscriptions join the open episode, and each fault opens the next episode.
  const changes = events.filter((one) => one.do !== 'publish')
  const faults = changes.filter((one) => !one.do.endsWith('subscribe'))
  const [cause, from] = [faults[0] ?? changes[0], (faults.at(-1) ?? changes[0])?.t ?? 0]
  const stopwatch = cause
    ? readingAfter(causeOf(cause, NAMES), heals <= shown ? last + heals : null, {
        more: changes.length - 1 - changes.indexOf(cause),
        unsettled_s: changes[0]?.t ?? 0,
        counted_from_s: from,
      })
    : readingAfter(null, 10)
  const mine = events.find((event) => event.do === 'publish')
  const publications = [
    ...(mine ? [published(1, mine.t, 'd', arrives)] : []),
    ...(routine ? [published(2, t - 1, 'p', arrives)] : []),
  ]
  return at(t, stopwatch, {
    deeds: deedsOf([SET_UP, ...events], own ? 1 : Infinity),
    publications,
    ownPublication: mine && own ? 1 : null,
    playback: { playing: false, speed: 1, present: null },
  })
}

const changesOf = (actions: Action[]): Action[] => actions.filter((action) => action !== PUBLISH)
const namedIn = (text: string, actions: Action[]): Action[] => actions.filter(({ named }) => named.test(text))
const WITHOUT_PUBLISHING = SEQUENCES.filter((actions) => !actions.includes(PUBLISH))

describe.each([0, 3])('actions %d s apart', (apart) => {
  it('are told grammatically, without a duration of zero and without the set-up', () => {
    const stories = SEQUENCES.flatMap((actions) =>
      [0, 5, Infinity].flatMap((heals) =>
        [0, 8].map((shown) => tell(sceneAfter(actions, { apart, heals, shown, arrives: false }))),
      ),
    )
    expect([...new Set(stories.flatMap(faultsOf))]).toEqual([])
    expect(stories.map(mainText).filter((text) => /node z/i.test(text))).toEqual([])
  })

  it('are all named with their healing', () => {
    for (const actions of SEQUENCES.filter((one) => one.at(-1) !== PUBLISH)) {
      const story = tell(sceneAfter(actions, { apart, heals: 5, shown: 8 }))
      const text = `${mainText(story)} ${statusText(story)}`
      expect(namedIn(text, changesOf(actions)), text).toEqual(changesOf(actions))
      expect(story.main.verdict?.tone).toBe('correct')
    }
  })

  it('are not blamed for a miss that has no explanation', () => {
    for (const actions of WITHOUT_PUBLISHING)
      for (const heals of [1, Infinity]) {
        const story = tell(sceneAfter(actions, { apart, heals, shown: 3, arrives: false, routine: true }))
        const text = `${mainText(story)} ${belowText(story)}`
        expect(text).toContain('Node a missed')
        expect(text).not.toMatch(/, so |because/)
      }
  })

  it('come with the result of the publication if that was the last action', () => {
    for (const actions of SEQUENCES.filter((one) => one.at(-1) === PUBLISH))
      for (const arrives of [true, false]) {
        const scene = sceneAfter(actions, { apart, heals: 5, shown: 8, arrives })
        const story = tell(scene)
        const place = story.places?.publication
        expect(place?.lead ?? mainText(story)).toMatch(/your publication/i)
        expect((place ?? story.main).link).toEqual({ label: arrives ? 'Its route' : 'Why?', publication: 1 })
        expect(story.main.verdict?.tone === 'correct').toBe(actions.length > 1)
        const compared = tell({ ...scene, comparing: { t: 30, behind: '', text: 'They differ.' } })
        expect(mainText(compared)).toMatch(/^You published from node d at 5\d\.0 s\. The runs/)
      }
  })

  it('lead to the same story in a copy of the run if there was a fault', () => {
    for (const actions of WITHOUT_PUBLISHING.filter(([first]) => first?.event.do.startsWith('fail')))
      for (const shown of [8, 20, 40]) {
        const [original, copy] = [true, false].map(
          (own) => tell(sceneAfter(actions, { apart, heals: 5, shown, routine: true, own })).main.key,
        )
        expect(copy).toBe(original)
      }
  })
})
