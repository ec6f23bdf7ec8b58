/** Words the story's first statement: what has happened, and whether the network has recovered since. */
import { COMMANDS } from '../run/commands'
import { isWrong, type Facts } from '../run/measures/headline'
import { caveatOf, NOT_FINAL } from '../run/measures/stopwatch'
import type { Glyph } from '../run/symbols'
import { plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { RepairSteps } from '../wire/messages.gen'
import { clausesOf, linkText, type Deed } from './deeds'
import { deedsBetween, endOf, INSTANT_S, lastingDeed, latestDeed } from './plot'
import type { Scene, Verdict } from './scene'
import { plainText, say, sentence, type Words } from './words'

/** The start-up, a fault, or a change of subscriptions. */
export interface LatestEvent {
  words: Words
  /** Stays the same while only numbers change. */
  key: string
  symbol?: Glyph
  /** The deeds that the words name. */
  deeds: Deed[]
  /** The words leave out details of these deeds. */
  isShortened?: boolean
  /** The engine measures the recovery from this event, so it has a verdict. */
  isMeasured?: boolean
  /** Names the moment that times and misses count from; missing: "the fault". */
  moment?: string
  /** The words name another moment than `moment`, such as the beginning of a storm. */
  isEarlier?: boolean
}

const agoText = (age: number): string => (age < INSTANT_S ? 'just now' : `${timeText(age)} ago`)

/** Adds how long ago something happened. A comma keeps that time apart from a number, a duration, or a name that ends with a digit. */
function dated(clause: Words, age: number, { own }: Pick<Deed, 'own'>): Words {
  const comma = age >= INSTANT_S && /([\d%]|\d\sm?s)$/.test(plainText(clause)) ? ',' : ''
  return sentence(age < INSTANT_S && own ? clause : say`${clause}${comma} ${agoText(age)}`)
}

/** Returns a shorter clause for deeds beside a chart, or null if they have none. */
function shortened(deeds: readonly Deed[], { name, hasChart, topics }: Scene): Words | null {
  const [first, ...more] = deeds.flatMap(({ events }) => events)
  if (!hasChart || !first) return null
  if (first.do === 'loss-burst' && first.link && !deeds[0]?.own && !more.length)
    return [`the link ${linkText(first.link, name, first.oneway)} became lossy`]
  const isImplied = topics.length < 2
  if (![first, ...more].some(({ field, layer, channel }) => field ?? layer ?? (isImplied && channel)))
    return null
  const whole = ({ field: _f, layer: _l, channel, ...event }: typeof first): typeof first => ({
    ...event,
    ...(!isImplied && channel && { channel }),
  })
  const brief = (deed: Deed): Deed => ({
    ...deed,
    events: [whole(deed.events[0]), ...deed.events.slice(1).map(whole)],
  })
  return clausesOf(deeds.map(brief), name)
}

/** Words a run in which nobody has done anything yet. */
function startUp({ facts, topic, playback, protocol }: Scene): [key: string, clause: string] {
  const { summary, byQuality, moving, ended } = facts
  const { phase, kind, wrong_since_s, took_s } = summary.stopwatch
  if (ended) return ['ended', 'the run has ended']
  if (!playback.playing && summary.t === 0) return ['paused', 'the run is paused at its start']
  if (topic === 'measuring')
    return [topic, `the nodes are ${byQuality ? 'measuring their links' : 'looking for their neighbours'}`]
  if (phase === 'growing')
    return [phase, playback.playing ? 'the network is starting up' : 'the run is paused during the start-up']
  if (isWrong(facts)) return ['errors', `errors appeared at ${timeText(wrong_since_s ?? summary.t)}`]
  if (moving && phase === 'unjudged')
    return ['moving', 'nodes are moving, and nothing has been published yet']
  if (protocol.services.includes('publish')) return ['ready', 'nothing has been published yet']
  if (kind === 'start' && took_s !== null && took_s >= INSTANT_S)
    return [
      'ready',
      `the network finished its start-up after ${timeText(took_s)}${caveatOf(summary.stopwatch)}`,
    ]
  return ['ready', playback.playing ? 'the network is running' : 'the run is paused']
}

/** Words what precedes a relapse in a run without a fault. */
function withoutFault({ repair, facts }: Scene): LatestEvent {
  const clause = repair.loss
    ? `all links lose ${Number((100 * repair.loss).toPrecision(3))} %`
    : facts.outlook?.state === 'lossy'
      ? 'the radio loses messages'
      : 'there has been no fault'
  return { words: sentence(clause), key: 'loss', symbol: 'loss', deeds: [], isMeasured: true }
}

/** Words deeds, and dates their beginning `at`. Beside a verdict they suggest a cause, so all are named, or none. */
function ofDeeds(scene: Scene, first: Deed, later: Deed[], at: number, isSpread = false): LatestEvent {
  const deeds = [first, ...later]
  const short = shortened(deeds, scene)
  const clause = short ?? clausesOf(deeds, scene.name) ?? [`there were ${plural(deeds.length, 'change')}`]
  return {
    words: dated(isSpread ? say`${clause}, beginning` : clause, scene.facts.summary.t - at, first),
    key: `${first.events[0].do} ${first.from} ${later.length}`,
    symbol: COMMANDS[first.events[0].do].symbol,
    deeds,
    isShortened: short !== null,
  }
}

/** Returns the commands from which the engine measures the recovery. They were given at the time `at`, or since. */
function measured(scene: Scene, at: number): LatestEvent {
  const { t, stopwatch } = scene.facts.summary
  const isSubscription = stopwatch.kind === 'subscription'
  const change = `the ${stopwatch.cause?.spreads?.toLowerCase() ?? 'change'}`
  const candidates = deedsBetween(scene, at - INSTANT_S, (isSubscription ? t : at + INSTANT_S) + 1e-6).filter(
    ({ events, inVain }) => !inVain && events[0].do.endsWith('subscribe') === isSubscription,
  )
  const isAt = (time: number): boolean => Math.abs(time - at) < INSTANT_S
  const [first, ...later] = candidates.filter((deed) => deed.t >= at - INSTANT_S)
  const named = (isSubscription || scene.repair.deliveries.is_repair) && {
    moment: isSubscription ? change : 'the change',
  }
  if (first && !isSubscription) return { ...ofDeeds(scene, first, later, at), ...named }
  if (first) {
    const isEarlier = !isAt((later.at(-1) ?? first).t)
    return {
      ...ofDeeds(scene, first, later, at, isEarlier),
      moment: isEarlier ? 'the first change' : change,
      isEarlier,
    }
  }
  // The engine gives the commands of a storm, and ends a burst, by itself.
  const lasting = candidates.at(-1)
  if (lasting) {
    const [event, told] = [lasting.events[0], ofDeeds(scene, lasting, [], lasting.t)]
    if (event.do !== 'loss-burst' || !isAt(endOf(lasting)))
      return { ...told, moment: 'the latest fault', isEarlier: true }
    const where = event.link ? ` on the link ${linkText(event.link, scene.name, event.oneway)}` : ''
    const words = dated([`${lasting.own ? 'your' : 'the'} loss burst${where} ended`], t - at, { own: false })
    return { ...told, words, moment: 'the end of the burst' }
  }
  const { cause } = stopwatch
  const clause = cause && isAt(cause.t) ? `${cause.subject} ${cause.past}` : 'the network last changed'
  const words = dated([clause], t - at, { own: false })
  return { words, key: `change ${at}`, symbol: 'cross', deeds: [], ...named }
}

/** Returns the event of the moment shown. Beside a chart, that is the event at which the chart begins. */
export function eventOf(scene: Scene): LatestEvent {
  const { from_s } = scene.repair
  const deed = latestDeed(scene)
  const event = from_s && !scene.facts.hunting ? { ...measured(scene, from_s), isMeasured: true } : null
  if (scene.hasChart) return event ?? withoutFault(scene)
  if (deed) return event?.deeds.includes(deed) ? event : ofDeeds(scene, deed, [], deed.t)
  const [key, clause] = startUp(scene)
  return { words: sentence(clause), key, deeds: [] }
}

/** The time that a run took to recover from its latest event. */
export interface Healed {
  took_s: number
  /** `took_s` in words. */
  time: string
  final: boolean
}

/** Returns the healing time as the engine reports it, or null if the run has not recovered. */
export function healedOf(facts: Facts, steps: RepairSteps | null): Healed | null {
  const { stopwatch } = facts.summary
  if (facts.measuring && facts.summary.parts.length > 1) return null
  const { took_s, final, phase } = stopwatch
  // A frame may show errors that the reading does not know yet. They may lengthen a time that is not final.
  if (took_s === null || (!final && facts.summary.wrong > 0 && phase === 'legitimate')) return null
  return { took_s, time: timeText(took_s, steps?.sample_s), final }
}

/** Whether a recovery may be called a healing: all layers are judged, and the network is connected. */
export const canHeal = ({ summary }: Facts): boolean => !summary.judgedUpTo && summary.parts.length < 2

/** Whether the protocol promises to heal. The loss of a burst that still lasts does not cancel that promise. */
export const willHeal = ({ outlook }: Facts, lasts = false): boolean =>
  outlook?.state === 'promised' || (lasts && outlook?.state === 'lossy')

/** Returns whether the network has healed from this event, or null if that is not known. */
export function verdictOf(
  scene: Scene,
  { deeds, isMeasured, isEarlier, moment }: LatestEvent,
): Verdict | null {
  const { facts } = scene
  const { steps, from_s } = scene.repair
  const { t, stopwatch, judgedUpTo } = facts.summary
  if (!isMeasured || stopwatch.phase === 'unjudged' || scene.topic === 'measuring') return null
  if (stopwatch.phase === 'relapse')
    return { tone: 'wrong', text: `A relapse began ${agoText(t - (stopwatch.wrong_since_s ?? t))}.` }
  const isChange = deeds.length > 0 && deeds.every(({ effect }) => effect === 'change')
  const healed = healedOf(facts, steps)
  if (!healed) {
    if (!isWrong(facts)) return null
    if (judgedUpTo) return { tone: 'wrong', text: 'Errors remain.' }
    const yet = willHeal(facts, lastingDeed(scene) !== undefined) ? ' yet' : ''
    return { tone: 'wrong', text: `Not ${isChange ? 'up to date' : 'healed'}${yet}.` }
  }
  if (lastingDeed(scene)) return judgedUpTo ? null : { tone: 'plain', text: 'No errors at the moment.' }
  const caveat = healed.final ? undefined : NOT_FINAL
  if (!from_s) return judgedUpTo ? null : { tone: 'plain', text: `The start-up took ${healed.time}.`, caveat }
  const nothing = `Nothing to ${isChange ? 'update' : 'repair'}${isEarlier ? ` after ${moment}` : ''}${healed.final ? '' : ' so far'}.`
  if (healed.took_s < INSTANT_S) return judgedUpTo ? null : { tone: 'correct', text: nothing }
  const when = isEarlier ? `${healed.time} after ${moment}` : `in ${healed.time}`
  if (judgedUpTo) return { tone: 'plain', text: `The checked layers recovered ${when}.`, caveat }
  const outcome = isChange ? 'Up to date' : canHeal(facts) ? 'Healed' : 'Correct again'
  // "Correct again in 3 s" would read as a forecast.
  const time = outcome === 'Correct again' ? when.replace(/^in /, 'after ') : when
  return { tone: 'correct', text: `${outcome} ${time}.`, caveat }
}
