/** Words the first place of the story after a fault: what has happened, and whether the network has healed since. */
import { faultTimeOf } from '../repair/hasRepair'
import { COMMANDS } from '../run/commands'
import { isWrong, type Facts } from '../run/measures/headline'
import type { Glyph } from '../run/symbols'
import { plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { RepairSteps } from '../wire/messages.gen'
import { clauseOf, clausesOf, linkText, type Deed } from './deeds'
import { endOf, hasNewErrors, INSTANT_S, lastingDeed } from './plot'
import type { Scene, Verdict } from './scene'
import { plainText, say, sentence, type Words } from './words'

/** The latest fault, as the engine counts it. */
export interface Fault {
  words: Words
  symbol: Glyph
  /** The deeds that the words name. */
  deeds: Deed[]
  /** The healing time counts from a later moment than the words name, such as the last command of a storm. */
  isEarlier: boolean
  /** Names the moment that times and misses count from, if "the fault" would be taken for an earlier moment. */
  moment?: 'the latest fault' | 'the end of the burst'
}

export const faultTime = ({ summary }: Facts, steps: RepairSteps | null): number =>
  faultTimeOf({ steps, reading: summary.stopwatch })

export const agoText = (age: number): string => (age < INSTANT_S ? 'just now' : `${timeText(age)} ago`)

/** Adds how long ago something happened. A comma keeps that time apart from a number, a duration, or a name that ends with a digit. */
function dated(clause: Words, age: number, { own }: Pick<Deed, 'own'>): Words {
  const comma = age >= INSTANT_S && /([\d%]|\d\sm?s)$/.test(plainText(clause)) ? ',' : ''
  return sentence(age < INSTANT_S && own ? clause : say`${clause}${comma} ${agoText(age)}`)
}

/** Words a deed briefly. The details of the story have its full clause. */
function briefly(deed: Deed, { name }: Scene): Words {
  const [first, ...more] = deed.events
  if (first.do === 'loss-burst' && first.link && !deed.own && !more.length)
    return [`the link ${linkText(first.link, name, first.oneway)} became lossy`]
  if (first.do !== 'corrupt') return clauseOf(deed, name)
  const whole = ({ field: _field, layer: _layer, ...event }: typeof first): typeof first => event
  return clauseOf({ ...deed, events: [whole(first), ...more.map(whole)] }, name)
}

/** Words what precedes a relapse in a run without a fault. */
function withoutFault({ repair, facts }: Scene): Fault {
  const clause = repair?.loss
    ? `all links lose ${Number((100 * repair.loss).toPrecision(3))} %`
    : facts.outlook?.state === 'lossy'
      ? 'the radio loses messages'
      : 'there has been no fault'
  return { words: sentence(clause), symbol: 'loss', deeds: [], isEarlier: false }
}

/** Returns the latest fault of the moment shown. */
export function faultOf(scene: Scene): Fault {
  const { t, stopwatch } = scene.facts.summary
  const at = faultTime(scene.facts, scene.repair?.steps ?? null)
  if (!at) return withoutFault(scene)
  const candidates = scene.deeds.filter(
    ({ from, events, inVain }) => from <= at + 1e-6 && !inVain && !events[0].do.endsWith('subscribe'),
  )
  const isAt = (time: number): boolean => Math.abs(time - at) < INSTANT_S
  const deeds = candidates.filter((deed) => deed.t >= at - INSTANT_S)
  const [only, second] = deeds
  if (only) {
    const clause = second ? clausesOf(deeds, scene.name) : briefly(only, scene)
    const words = dated(clause ?? [`there were ${plural(deeds.length, 'change')}`], t - at, only)
    return { words, symbol: COMMANDS[only.events[0].do].symbol, deeds, isEarlier: false }
  }
  // The engine gives the commands of a storm, and ends a burst, by itself.
  const lasting = candidates.findLast((deed) => endOf(deed) >= at - INSTANT_S)
  if (lasting) {
    const [event] = lasting.events
    const hasEnded = event.do === 'loss-burst' && isAt(endOf(lasting))
    const where = event.link ? ` on the link ${linkText(event.link, scene.name, event.oneway)}` : ''
    const words = hasEnded
      ? dated([`${lasting.own ? 'your' : 'the'} loss burst${where} ended`], t - at, { own: false })
      : dated(briefly(lasting, scene), t - lasting.t, lasting)
    const moment = hasEnded ? 'the end of the burst' : 'the latest fault'
    return { words, symbol: COMMANDS[event.do].symbol, deeds: [lasting], isEarlier: !hasEnded, moment }
  }
  const { cause } = stopwatch
  const clause = cause && isAt(cause.t) ? `${cause.subject} ${cause.past}` : 'the network last changed'
  return { words: dated([clause], t - at, { own: false }), symbol: 'cross', deeds: [], isEarlier: false }
}

/** The time that a run took to recover from its latest fault. */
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
  // A later subscription has an episode of its own, and leaves the time of the fault to the steps.
  const isLater = stopwatch.kind === 'subscription'
  const end = steps?.correct_since_s ?? null
  const took_s = isLater ? (steps && end !== null ? end - steps.from_s : null) : stopwatch.took_s
  const final = isLater ? Boolean(steps?.final) : stopwatch.final
  if (took_s === null || (!final && hasNewErrors(facts))) return null
  return { took_s, time: timeText(took_s, steps?.sample_s), final }
}

/** Whether a recovery may be called a healing: all layers are judged, and the network is connected. */
export const canHeal = ({ summary }: Facts): boolean => !summary.judgedUpTo && summary.parts.length < 2

/** Whether the protocol promises to heal. The loss of a burst that still lasts does not cancel that promise. */
export const willHeal = ({ outlook }: Facts, lasts = false): boolean =>
  outlook?.state === 'promised' || (lasts && outlook?.state === 'lossy')

/** Returns whether the network has healed from this fault, or null if that is not known. */
export function verdictOf(scene: Scene, { deeds, isEarlier }: Fault): Verdict | null {
  const { facts } = scene
  const steps = scene.repair?.steps ?? null
  const { t, stopwatch, judgedUpTo } = facts.summary
  if (stopwatch.phase === 'unjudged' || scene.topic === 'measuring') return null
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
  const caveat = healed.final ? undefined : '(not final yet)'
  if (!faultTime(facts, steps))
    return judgedUpTo ? null : { tone: 'plain', text: `The start-up took ${healed.time}.`, caveat }
  const nothing = `Nothing to repair${isEarlier ? ' after its last fault' : ''}${healed.final ? '' : ' so far'}.`
  if (healed.took_s < INSTANT_S) return judgedUpTo ? null : { tone: 'correct', text: nothing }
  const when = isEarlier ? `${healed.time} after its last fault` : `in ${healed.time}`
  if (judgedUpTo) return { tone: 'plain', text: `The checked layers recovered ${when}.`, caveat }
  const outcome = isChange ? 'Up to date' : canHeal(facts) ? 'Healed' : 'Correct again'
  return { tone: 'correct', text: `${outcome} ${when}.`, caveat }
}
