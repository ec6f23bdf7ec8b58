/** Builds scenes for tests from what the server sends, and checks the grammar of the story's sentences. */
import { hasRepair } from '../repair/hasRepair'
import { periodOf } from '../repair/misses'
import { deliveriesFrom } from '../repair/missesFixture'
import { addSample } from '../run/frames'
import { DeliveryRatio } from '../run/measures/deliveryRatio'
import { factsOf, topicOf, type Facts } from '../run/measures/headline'
import { divideLayers } from '../run/measures/healing'
import { readingOf, type Reading } from '../run/measures/stopwatch'
import { summarise } from '../run/measures/summary'
import { columnOf, createCurves, createFlights, createState, FLAG } from '../run/model'
import type { Scenario } from '../run/scenario'
import { worldOf } from '../run/worldFixture'
import type { Protocol, Publication, Reached, RepairSteps, RunState } from '../wire/messages.gen'
import { deedsOf } from './deeds'
import { headlineText } from './plainStory'
import type { Repair, Scene, Story } from './scene'

export const sceneWith = (facts: Facts, more: Partial<Scene> = {}): Scene => ({
  facts,
  topic: topicOf(facts),
  protocol: {
    overlays: Object.fromEntries(
      ['neighbourhood', 'tree', 'ring'].map((name) => [name, { of: `${name}.x` }]),
    ),
    services: ['publish', 'subscribe'],
  },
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
  repair: null,
  newTreeLinks: [],
  disconnected: false,
  comparing: null,
  compared: [],
  ...more,
})

/** Returns steps that agree with this reading. While there are errors, the lowest layer is wrong. */
export function stepsOf({ counted_from_s, correct_since_s, final, phase }: Reading): RepairSteps {
  const totals = { layers_s: [], correct_s: 0 }
  return {
    from_s: counted_from_s,
    periods: [],
    left_out: 0,
    totals,
    healing: totals,
    correct_since_s,
    final,
    current: phase === 'legitimate' ? null : 0,
    returned: false,
    relapses: 0,
    was_wrong: false,
    sample_s: 0.1,
    failed: null,
  }
}

export function repairOf(steps: RepairSteps | null, publications: readonly Publication[]): Repair {
  const phrases = [{ layer: 'neighbourhood', phrase: 'Update the neighbours', timers: [] }]
  return { steps, phrases, wrong: [], deliveries: deliveriesFrom(publications, steps?.from_s ?? 0), loss: 0 }
}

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
  const steps = moment.state.recovery?.steps ?? null
  const layer = steps?.current ?? null
  const repair = {
    ...repairOf(steps, publications),
    deliveries: periodOf(moment.state.recovery?.misses, shownRatio.between(steps?.from_s ?? 0, t)),
    phrases: summary.layers.map(({ name, title }) => ({ layer: name, phrase: title, timers: [] })),
    wrong: ids.filter((id) => layer !== null && has(id, FLAG.alive) && has(id, FLAG.wrong(layer))),
  }
  return sceneWith(factsOf(summary, { state: moment.state as RunState, scenario, publications, measures }), {
    protocol,
    deeds: deedsOf(
      events.filter((event, k) => k < firstOwn || (event.t ?? 0) <= t),
      firstOwn,
    ),
    publications,
    failed: ids.length - summary.alive,
    hasFailed: (id) => !has(id, FLAG.alive),
    repair: hasRepair({ state: moment.state as RunState, hunting: false }) ? repair : null,
  })
}

export const mainText = ({ main }: Story): string => headlineText(main)
export const statusText = ({ status }: Story): string =>
  [status.lead, status.text, ...status.details].filter(Boolean).join(' ')

const VERB =
  /\b(is|are|was|were|has|have|had|do|does|cut|set|let|hid|held|made|left|came|began|lies|lasts|loses|takes|uses|show|starts|differ|agree|fails|will|Switch|got|took|became|Nothing to|Up to date|Not up|Correct again|No errors|remain|lose|\w{2,}ed)\b/
const LEAD =
  /^((Starting|Healing|Updating|Damaged|Disturbed|Wrong)( for (?!0\.0)[\d.]+ (s|min|h))?|Still wrong( after (?!0\.0)[\d.]+ (s|min|h))?|(Healing|Updating|Damaged|Disturbed|Wrong|Still wrong|Relapse) since [\d.]+ s)\.$/
const FAULTS: Record<string, RegExp> = {
  'has a gap or a placeholder': /undefined|null|NaN|Infinity|false|\[|\]|[{}]|“”| {2}|\s[.,]|\.\.|some nodes/,
  'has a duration of zero': /(?<![\d.])0\.0 s/,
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
  ...(story.places?.publication
    ? faultsOfText(`${story.places.publication.lead}. ${story.places.publication.text}`.trim())
    : []),
  ...(story.status.lead && !story.main.symbol && !LEAD.test(story.status.lead)
    ? [`“${story.status.lead}” is no state`]
    : []),
  ...(statusText(story) ? [] : [`“${mainText(story)}” has no second line`]),
]
