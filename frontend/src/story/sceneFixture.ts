/** Builds scenes for tests from what the server sends, and checks the grammar of the story's sentences. */
import { episodeOf } from '../repair/episode'
import { hasChart } from '../repair/hasRepair'
import { periodOf } from '../repair/misses'
import { deliveriesFrom } from '../repair/missesFixture'
import { withEffects } from '../run/effects'
import { addSample } from '../run/frames'
import { DeliveryRatio } from '../run/measures/deliveryRatio'
import { factsOf, topicOf, type Facts } from '../run/measures/headline'
import { quietFacts } from '../run/measures/headlineFixture'
import { structuralLayers } from '../run/measures/healing'
import { readingAfter } from '../run/measures/readingFixture'
import { readingOf, type Reading } from '../run/measures/stopwatch'
import { summarise, type Summary } from '../run/measures/summary'
import { columnOf, createCurves, createFlights, createState, FLAG } from '../run/model'
import type { Scenario, ScenarioEvent } from '../run/scenario'
import { worldOf } from '../run/worldFixture'
import type {
  CommandEffect,
  Outlook,
  Protocol,
  Publication,
  Reached,
  RepairSteps,
  Routes,
  RunState,
} from '../wire/messages.gen'
import { deedsOf } from './deeds'
import { headlineText } from './plainStory'
import type { Repair, Scene, Story } from './scene'
import { leavingOf } from './unsubscription'

/** Builds a scene whose repair and layout follow from the reading and its `steps`, as on the page. */
const sceneWith = (
  facts: Facts,
  steps: RepairSteps | null,
  wrong: string[],
  more: Partial<Scene>,
): Scene => ({
  facts,
  topic: topicOf(facts),
  protocol: {
    overlays: Object.fromEntries(
      ['neighbourhood', 'tree', 'ring'].map((name) => [name, { of: `${name}.x` }]),
    ),
    services: ['publish', 'subscribe'],
  },
  name: (id) => id,
  topics: [],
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
  repair: repairOf(facts.summary, steps, wrong, more.publications ?? []),
  hasChart: hasChart({
    ...facts,
    state: { recovery: { reading: facts.summary.stopwatch, steps } } as unknown as RunState,
    routes: null,
  }),
  leaving: null,
  newTreeLinks: [],
  disconnected: false,
  comparing: null,
  compared: [],
  ...more,
})

/** Returns steps that agree with this reading. While there are errors, the lowest layer is wrong. */
function stepsOf({ counted_from_s, correct_since_s, final, phase }: Reading): RepairSteps {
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

const PHRASES: Record<string, string> = {
  neighbourhood: 'Update the neighbours',
  tree: 'Repair the tree',
  ring: 'Renumber the ring',
  pubsub: 'Update the routes',
}

function repairOf(
  summary: Summary,
  all: RepairSteps | null,
  wrong: string[],
  publications: readonly Publication[],
): Repair {
  const { from_s, steps } = episodeOf({ steps: all, reading: summary.stopwatch })
  const phrases = summary.layers.map(({ name, title }) => ({
    layer: name,
    phrase: PHRASES[name] ?? title,
    timers: [],
  }))
  return { from_s, steps, phrases, wrong, deliveries: deliveriesFrom(publications, from_s), loss: 0 }
}

/** The fault of most tests, and the readings before and after it. */
export const CUT: ScenarioEvent = { do: 'fail-link', t: 60, link: ['e', 'c'] }
export const CAUSE = { t: 60, subject: 'e – c', past: 'failed', effect: 'fault' } as const
export const [STARTED, HEALING, HEALED] = [
  readingAfter(null, 23),
  readingAfter(CAUSE, null),
  readingAfter(CAUSE, 90.4),
]
export const RELAPSED: Reading = { ...HEALED, phase: 'relapse', wrong_since_s: 100 }
export const PROMISED: Outlook = { state: 'promised', reason: '', damage: ['links'] }

/** Returns the reading after a change of subscriptions at 60 s. */
export const spreading = (spreads: 'Subscription' | 'Unsubscription', stop: number | null): Reading =>
  readingAfter({ ...CAUSE, effect: 'change', spreads }, stop)

export interface Setting extends Partial<Omit<Scene, 'facts'>> {
  steps?: Partial<RepairSteps>
  facts?: Partial<Facts>
  summary?: Partial<Summary>
  events?: ScenarioEvent[]
  /** The viewer gave the events. */
  own?: boolean
  wrong?: string[]
}

/** Builds the scene of six nodes at time `t`. Unless the setting names other events, the reading's fault is `CUT`. */
export function at(t: number, stopwatch: Reading, setting: Setting = {}): Scene {
  const { events = stopwatch.kind === 'fault' ? [CUT] : [], own, wrong: ids = ['e', 'c'], ...rest } = setting
  const { steps: ofSteps, facts: ofFacts, summary: ofSummary, ...scene } = rest
  const wrong = stopwatch.phase === 'legitimate' ? 0 : ids.length
  const layers = Object.keys(PHRASES).map((name) => ({
    name,
    title: name,
    wrong,
    since: null,
    sign: 'ok' as const,
  }))
  const counts = { alive: 6, joined: 6, subscribers: 2, clients: 0, links: 6, lost: 0 }
  const parts = [{ size: 6, wrong, since: null }]
  const summary = { ...counts, t, wrong, checked: true, layers, parts, stopwatch, ...ofSummary }
  const steps = stopwatch.phase === 'unjudged' ? null : { ...stepsOf(stopwatch), ...ofSteps }
  const deeds = deedsOf(events, own ? 0 : Infinity)
  return sceneWith({ ...quietFacts(summary, PROMISED), ...ofFacts }, steps, ids, { deeds, ...scene })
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
  effects?: CommandEffect[]
  routes?: Routes
}

/** Builds the scene at one moment of a recorded run. The viewer gave the commands from `firstOwn` on. */
export function sceneAt(recorded: Recorded, moment: Moment, firstOwn = Infinity): Scene {
  const { scenario, protocol, layers, samples } = recorded
  const { t, ids, columns, publications = [] } = moment
  const [state, curves] = [createState(ids.length, 0), createCurves(layers)]
  state.t = t
  for (const [name, values] of Object.entries(columns)) state[columnOf(name)!]?.set(values)
  for (const [time, wrong] of samples) if (time <= t) addSample(curves, time, Int32Array.from(wrong))
  state.structural = structuralLayers(layers, protocol)
  const names = { name: (id: string) => id, indexOf: () => -1 }
  const events = withEffects(scenario.events ?? [], moment.effects ?? [])
  const watch = readingOf(moment.state.recovery?.reading, events, names)
  const model = { world: worldOf(ids, []), state, curves, flights: createFlights(1), columns: [], frame: 0 }
  const summary = summarise(model, protocol, [], watch)
  const shownRatio = new DeliveryRatio()
  if (moment.reached) shownRatio.restart(moment.reached)
  const measures = { shownRatio, delivery: shownRatio.at(t) ?? shownRatio.why(t) }
  const has = (id: string, flag: number): boolean => ((state.flags[ids.indexOf(id)] ?? 0) & flag) !== 0
  const steps = moment.state.recovery?.steps ?? null
  const layer = steps?.current ?? null
  const wrong = ids.filter((id) => layer !== null && has(id, FLAG.alive) && has(id, FLAG.wrong(layer)))
  const facts = factsOf(summary, { state: moment.state as RunState, scenario, publications, measures })
  const repair = repairOf(summary, steps, wrong, [])
  const misses = moment.state.recovery?.[watch.kind === 'subscription' ? 'subscription_misses' : 'misses']
  return sceneWith(facts, steps, wrong, {
    repair: { ...repair, deliveries: periodOf(misses ?? undefined, shownRatio.between(repair.from_s, t)) },
    protocol,
    deeds: deedsOf(
      events.filter((event, k) => k < firstOwn || (event.t ?? 0) <= t),
      firstOwn,
    ),
    publications,
    failed: ids.length - summary.alive,
    hasFailed: (id) => !has(id, FLAG.alive),
    leaving: leavingOf(moment.routes ?? null, ids),
  })
}

export const mainText = ({ main }: Story): string => headlineText(main)
export const statusText = ({ status }: Story): string =>
  [status.lead, status.text, ...status.details].filter(Boolean).join(' ')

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
  ...(statusText(story) ? [] : [`“${mainText(story)}” has no second line`]),
]
