/** Words the third place of the story after a fault: the latest publication, and the deliveries missed since the fault. */
import { missesText } from '../repair/misses'
import { isWrong } from '../run/measures/headline'
import { missedBy } from '../run/measures/misses'
import { outcomeOf, soFar } from '../run/measures/outcome'
import { countOf, UNREACHABLE } from '../run/subscribers'
import { andList, count, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { Publication, WhyCause } from '../wire/messages.gen'
import { agoText, faultTime, type Fault } from './faultHeadline'
import { publicationDetails } from './publication'
import type { Link, Repair, Scene, Status } from './scene'
import { are, joined } from './status'
import { nodeWords, plainText, say, sentence, type Name } from './words'

const MOST_NAMED = 4

/** Words `some` of `all` subscribers, to begin a sentence. */
function share(some: number, all: number, noun: string): string {
  if (some < all) return `${count(some)} of ${plural(all, noun)}`
  return [`The only ${noun}`, `Both ${noun}s`][all - 1] ?? `All ${plural(all, noun)}`
}

/** Returns the symbol and the title for a publication's outcome. `it` names the publication. */
function outcomeTitle(p: Publication, it: string): Pick<Status, 'glyph' | 'lead'> {
  const { expected, arrived, missed, onItsWay, kept } = outcomeOf(p)
  const hasOthers = countOf(p, { expected: false }) > 0
  const other = p.is_by_subscriber ? 'other ' : ''
  const noun = `${other}${missed || hasOthers ? 'reachable ' : ''}subscriber`
  if (missed) return { glyph: 'missed', lead: `${share(missed, expected, noun)} missed ${it}` }
  if (!expected) return { glyph: 'pub', lead: `There was no ${noun} for ${it}` }
  if (arrived === expected) return { glyph: 'delivered', lead: `${share(arrived, expected, noun)} got ${it}` }
  const waiting = onItsWay || kept
  return {
    glyph: 'pub',
    lead: `${share(waiting, expected, noun)} ${are(waiting)} waiting for ${it}`,
  }
}

/** Counts the deliveries that were missed since the fault, and says when the last was missed. `briefly` omits the count. */
function missesSoFar(
  { facts }: Scene,
  { deliveries, steps }: Repair,
  { moment }: Fault,
  briefly: boolean,
): string {
  const { total, lastMissed, publications } = deliveries
  const at = faultTime(facts, steps)
  if (!lastMissed)
    return total.expected > 0 && publications.length > 1
      ? `No delivery has been missed${at ? ` since ${moment ?? 'the fault'}` : ''}.`
      : ''
  // The count lacks the earlier misses of a storm, so it would understate the damage.
  if (!(briefly || moment) || lastMissed.t < at) return missesText(deliveries, at, false, moment)
  const when = at
    ? `${timeText(lastMissed.t - at)} after ${moment ?? 'the fault'}`
    : agoText(facts.summary.t - lastMissed.t)
  return `The last miss was ${when.startsWith('0.0 s') ? `at the time of ${moment ?? 'the fault'}` : when}.`
}

/** Words what decided a subscriber's miss. The server's own sentence would mostly repeat the fault of the headline. */
function causeText(
  { subscriber, confirmed, steps, deciding_step, sentence: whole }: WhyCause,
  name: Name,
  isOnly: boolean,
): string {
  const decision = confirmed && steps[deciding_step]?.text
  const who = say`${nodeWords(subscriber, name)} ${isOnly ? 'missed it' : 'is among them'}`
  return decision ? `${plainText(sentence(who))} ${decision}` : whole
}

/** Returns the third place. Its `lead` is its title. It is null if the protocol has no publications. */
export function publicationOf(
  scene: Scene,
  repair: Repair,
  fault: Fault,
): (Status & { about?: Publication }) | null {
  const { publications, facts, name } = scene
  if (!scene.protocol.services.includes('publish')) return null
  const p = publications.find(({ number }) => number === scene.pictured) ?? publications.at(-1)
  if (!p) return { glyph: 'pub', lead: 'Nothing has been published yet', text: '', details: [] }
  const own = p.number === scene.ownPublication
  const it =
    p === publications.at(-1)
      ? `${own ? 'your' : 'the latest'} publication`
      : `the publication at ${timeText(p.t)}`
  const { expected, arrived } = outcomeOf(p)
  const missed = missedBy(p)
  const { stopwatch } = facts.summary
  const isOld = p.t < faultTime(facts, repair.steps)
  const isDespite =
    expected > 0 &&
    arrived === expected &&
    !isOld &&
    isWrong(facts) &&
    p.t >= (stopwatch.wrong_since_s ?? Infinity)
  const { cause } = scene.answers.get(p.number) ?? {}
  const who = missed.length > 1 ? 'Nodes' : 'Node'
  const ofMiss =
    cause && missed.includes(cause.subscriber)
      ? causeText(cause, name, missed.length === 1)
      : joined(
          missed.length <= MOST_NAMED && `${who} ${andList(missed.map(name))} missed it.`,
          repair.deliveries.total.missed > missed.length &&
            `${count(repair.deliveries.total.missed)} deliveries have been missed so far.`,
        )
  const away = countOf(p, UNREACHABLE)
  const text = joined(
    isOld && `It was published before ${fault.moment ?? 'the fault'}.`,
    // Beside a healed network, the miss would otherwise seem to be new.
    missed.length > 0 && !isOld && !isWrong(facts) && missesSoFar(scene, repair, fault, true),
    missed.length > 0 && ofMiss,
    isDespite && 'It arrived although nodes are still wrong.',
    away > 0 && `${plural(away, 'subscriber was', 'subscribers were')} out of reach.`,
    !missed.length && missesSoFar(scene, repair, fault, isDespite),
    p.duplicates > 0 &&
      `${soFar(`It has caused ${plural(p.duplicates, 'duplicate delivery', 'duplicate deliveries')}`, p.final)}.`,
  )
  const asked = missed.length ? p : repair.deliveries.lastMissed
  const link: Link = asked
    ? { label: 'Why?', publication: asked.number }
    : { label: 'Its route', publication: p.number }
  return {
    ...outcomeTitle(p, it),
    text: text || (scene.spreadText?.(p) ?? ''),
    details: publicationDetails(p, scene.hasFailed).filter(
      (detail) => !away || !detail.includes('out of reach of'),
    ),
    link: scene.explains ? link : undefined,
    about: p,
  }
}
