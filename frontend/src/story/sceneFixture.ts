/** Builds scenes for tests from what the server sends, and checks the grammar of the story's sentences. */
import { addSample } from '../run/frames'
import { DeliveryRatio } from '../run/measures/deliveryRatio'
import { factsOf, topicOf, type Facts } from '../run/measures/headline'
import { divideLayers } from '../run/measures/healing'
import { readingOf } from '../run/measures/stopwatch'
import { summarise } from '../run/measures/summary'
import { columnOf, createCurves, createFlights, createState, FLAG } from '../run/model'
import type { Scenario } from '../run/scenario'
import { worldOf } from '../run/worldFixture'
import type { Protocol, Publication, Reached, RunState } from '../wire/messages.gen'
import { deedsOf } from './deeds'
import type { Scene, Story } from './scene'
import { plainText } from './words'

export const sceneWith = (facts: Facts, more: Partial<Scene> = {}): Scene => ({
  facts,
  topic: topicOf(facts),
  protocol: { overlays: { neighbourhood: {}, tree: {}, ring: {} }, services: ['publish', 'subscribe'] },
  name: (id) => id,
  deeds: [],
  publications: [],
  ownPublication: null,
  followed: null,
  pictured: null,
  answers: new Map(),
  explains: true,
  owner: true,
  playback: { playing: true, speed: 1, present: null },
  routing: { flooded: null, travel: {} },
  failed: 0,
  hasFailed: () => false,
  awaitsCheck: false,
  unaware: [],
  newTreeLinks: [],
  disconnected: false,
  comparing: null,
  ...more,
})

export interface Recorded {
  scenario: Scenario
  protocol: Protocol
  layers: string[]
  samples: [number, number[]][]
}
export interface Moment {
  t: number
  ids: string[]
  columns: Record<string, number[]> & { flags: number[] }
  state: Partial<RunState>
  publications?: Publication[]
  reached?: Reached
}

/** Builds the scene at one moment of a recorded run. The viewer gave the commands from `firstOwn` on. */
export function sceneAt(recorded: Recorded, moment: Moment, firstOwn = Infinity): Scene {
  const { scenario, protocol, layers, samples } = recorded
  const { t, ids, columns, publications = [] } = moment
  const [state, curves] = [createState(ids.length, 0), createCurves(layers)]
  state.t = t
  for (const [name, values] of Object.entries(columns)) state[columnOf(name)!]?.set(values)
  for (const [time, wrong] of samples) if (time <= t) addSample(curves, time, Int32Array.from(wrong))
  Object.assign(state.healing, divideLayers(layers, protocol))
  const names = { name: (id: string) => id, indexOf: () => -1 }
  const events = scenario.events ?? []
  const watch = readingOf(moment.state.recovery?.reading, events, names)
  const model = { world: worldOf(ids, []), state, curves, flights: createFlights(1), columns: [], frame: 0 }
  const summary = summarise(model, protocol, [], watch)
  const shownRatio = new DeliveryRatio()
  if (moment.reached) shownRatio.restart(moment.reached)
  const measures = { shownRatio, delivery: shownRatio.at(t) ?? shownRatio.why(t) }
  const has = (id: string, flag: number): boolean => ((state.flags[ids.indexOf(id)] ?? 0) & flag) !== 0
  return sceneWith(factsOf(summary, { state: moment.state as RunState, scenario, publications, measures }), {
    protocol,
    deeds: deedsOf(
      events.filter((event, k) => k < firstOwn || (event.t ?? 0) <= t),
      firstOwn,
    ),
    publications,
    failed: ids.length - summary.alive,
    hasFailed: (id) => !has(id, FLAG.alive),
    unaware: ids.filter((id) => has(id, FLAG.alive) && has(id, FLAG.wrong(0))),
  })
}

export const mainText = ({ main }: Story): string => plainText(main.words)
export const statusText = ({ status }: Story): string =>
  [status.lead, status.text, ...status.details].filter(Boolean).join(' ')

const VERB =
  /\b(is|are|was|were|has|have|had|do|does|cut|set|let|hid|held|made|left|came|began|lies|lasts|loses|takes|uses|show|starts|differ|agree|fails|will|Switch|\w{2,}ed)\b/
const LEAD =
  /^((Starting|Healing|Updating|Damaged|Disturbed|Wrong)( for (?!0\.0)[\d.]+ (s|min|h))?|Still wrong( after (?!0\.0)[\d.]+ (s|min|h))?|(Healing|Updating|Damaged|Disturbed|Wrong|Still wrong|Relapse) since \d+(:\d\d)+)\.$/
const FAULTS: Record<string, RegExp> = {
  'has a gap or a placeholder': /undefined|null|NaN|Infinity|false|\[|\]|[{}]|“”| {2}|\s[.,]|\.\.|some nodes/,
  'has a duration of zero': /\b0\.0 s/,
  'has a negative number': /(^|\s)-\d/,
  'has a plural after 1':
    /(?<![\d.,]|of )\b1 (more )?(nodes|links|subscribers|deliveries|partitions|transmissions|changes)\b/,
  'has a singular after another number':
    /\b(0|[2-9]|\d\d+) (node|link|subscriber|delivery|partition|transmission|change)\b/,
  'has a verb that disagrees':
    /^1 (of \d+ )?\w+ (have|are|were)\b|^(All )?([02-9]|\d\d+) (of \d+ )?\w+ (has|is|was)\b/,
  'has a singular before two names': /\bnode \S+ and \S+ (missed|failed|subscribed)/i,
  'repeats a word': /\b([a-z]+) \1\b/i,
  'uses another name for a term': /\b(sends|report|router|last message)\b/,
}

/** Returns the grammatical errors in these sentences. */
export function faultsOfText(text: string): string[] {
  return text.split(/(?<=\.) (?=[A-Z\d])/).flatMap((one) => {
    const broken = Object.entries(FAULTS).flatMap(([fault, pattern]) => (pattern.test(one) ? [fault] : []))
    if (!/^[A-Z\d].*\.$/.test(one) || /\. [a-z]/.test(one)) broken.push('is not punctuated as a sentence')
    if (!VERB.test(one)) broken.push('has no verb')
    return broken.map((fault) => `“${one}” ${fault}`)
  })
}

/** Returns the grammatical errors of a story. Its details are left out, because they quote the server. */
export const faultsOf = (story: Story): string[] => [
  ...faultsOfText(mainText(story)),
  ...(story.status.text ? faultsOfText(story.status.text) : []),
  ...(story.status.lead && !LEAD.test(story.status.lead) ? [`“${story.status.lead}” is no state`] : []),
  ...(statusText(story) ? [] : [`“${mainText(story)}” has no second line`]),
]
