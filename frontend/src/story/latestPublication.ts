/** Words the story's third statement: a publication, and the deliveries that were missed. */
import { missesText } from '../repair/misses'
import { windowText } from '../run/measures/deliveryRatio'
import { isWrong } from '../run/measures/headline'
import { missedBy } from '../run/measures/misses'
import { outcomeOf, soFar } from '../run/measures/outcome'
import { countOf, UNREACHABLE } from '../run/subscribers'
import { andList, count, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { Publication, WhyCause } from '../wire/messages.gen'
import { agoText, type LatestEvent } from './latestEvent'
import { INSTANT_S, startedAt } from './plot'
import { publicationClause, publicationDetails } from './publication'
import type { Link, Scene, Status, Told } from './scene'
import { are, joined, share } from './status'
import { wasteText } from './unsubscription'
import { nodeWords, plainText, say, sentence, type Name, type Words } from './words'

const MOST_NAMED = 4

/** Returns the link to the explanation of the publication `missed`, or else to the route of `p`. */
function linkOf(scene: Scene, p: Publication, missed?: { number: number } | null): Link | undefined {
  return scene.explains
    ? { label: missed ? 'Why?' : 'Its route', publication: (missed ?? p).number }
    : undefined
}

const becauseOf = ({ duplicated }: Scene, p: Publication): Words =>
  duplicated?.number === p.number ? say`, ${duplicated.because}` : []

/** Returns a publication's outcome as the sentence that leads the quiet layout. */
export function publicationSentence(scene: Scene, p: Publication): Told {
  const { missed, onItsWay } = outcomeOf(p)
  const own = p.number === scene.ownPublication
  // A miss must not be mistaken for the later publication that the pictures show.
  const earlier = missed > 0 && (scene.pictured ?? scene.publications.at(-1)?.number ?? 0) > p.number
  return {
    words: sentence(
      say`${publicationClause(p, scene.name, { own, earlier })}${missed ? '' : becauseOf(scene, p)}`,
    ),
    link: linkOf(scene, p, missed ? p : null),
    // Of several misses in a row, only the first is announced.
    key: own ? `publication ${p.number} ${missed ? 'missed' : onItsWay > 0}` : missed ? 'missed' : '',
    missed,
    about: p,
  }
}

/** Counts the misses that lower the Delivery lane, unless the sentence above, which tells `told` of them, has them all. */
export function recentMisses({ facts, publications }: Scene, told: number): string {
  const { summary, missed, timeScale } = facts
  if (missed <= told || summary.stopwatch.phase === 'unjudged') return ''
  const isEarly = (publications.findLast((p) => missedBy(p).length)?.t ?? Infinity) < startedAt(summary)
  const when = isEarly ? 'during the start-up' : `in ${windowText(summary.t, timeScale)}`
  return `${plural(missed, 'delivery was', 'deliveries were')} missed ${when}.`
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

/** Counts the deliveries that were missed since the event, and says when the last was missed. `briefly` omits the count. */
function missesSoFar({ facts, repair }: Scene, { moment }: LatestEvent, briefly: boolean): string {
  const { deliveries, from_s: at } = repair
  const { total, lastMissed, publications } = deliveries
  if (!lastMissed)
    return total.expected > 0 && publications.length > 1
      ? `No delivery has been missed${at ? ` since ${moment ?? 'the fault'}` : ''}.`
      : ''
  // The count lacks the earlier misses of a storm, so it would understate the damage.
  const isPartial = moment !== undefined && facts.summary.stopwatch.kind === 'fault'
  if (!(briefly || isPartial) || lastMissed.t < at) return missesText(deliveries, at, false, moment)
  const when = at
    ? `${timeText(lastMissed.t - at)} after ${moment ?? 'the fault'}`
    : agoText(facts.summary.t - lastMissed.t)
  return `The last miss was ${at && lastMissed.t - at < INSTANT_S ? `at the time of ${moment ?? 'the fault'}` : when}.`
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

/** Returns the statement for the third place. Its `lead` is its title. It is null if the protocol has no publications. */
export function publicationPlace(
  scene: Scene,
  event: LatestEvent,
): (Status & { about?: Publication }) | null {
  const { publications, facts, name, repair } = scene
  if (!scene.protocol.services.includes('publish')) return null
  // The transmissions of a publication that served nobody are known only when no copy of it is left.
  const completed = Math.max(
    scene.leaving?.old?.publications.at(-1)?.number ?? Infinity,
    scene.ownPublication ?? 0,
  )
  const p = publications.find(({ number }) => number === (scene.pictured ?? completed)) ?? publications.at(-1)
  if (!p) return { glyph: 'pub', lead: 'Nothing has been published yet', text: '', details: [] }
  const own = p.number === scene.ownPublication
  const it =
    p === publications.at(-1)
      ? `${own ? 'your' : 'the latest'} publication`
      : `the publication at ${timeText(p.t)}`
  const { expected, arrived } = outcomeOf(p)
  const missed = missedBy(p)
  const { stopwatch } = facts.summary
  const isOld = p.t < repair.from_s
  const isDespite =
    expected > 0 &&
    arrived === expected &&
    !isOld &&
    isWrong(facts) &&
    p.t >= (stopwatch.wrong_since_s ?? Infinity)
  const { cause } = scene.answers.get(p.number) ?? {}
  const { total, later } = repair.deliveries
  const who = missed.length > 1 ? 'Nodes' : 'Node'
  const ofMiss =
    cause && missed.includes(cause.subscriber)
      ? causeText(cause, name, missed.length === 1)
      : joined(
          missed.length <= MOST_NAMED && `${who} ${andList(missed.map(name))} missed it.`,
          total.missed + later > missed.length &&
            (later
              ? missesText(repair.deliveries, repair.from_s)
              : `${count(total.missed)} deliveries have been missed so far.`),
        )
  const waste = wasteText(scene, p)
  const away = countOf(p, UNREACHABLE)
  const text = joined(
    isOld && `It was published before ${event.moment ?? 'the fault'}.`,
    // Beside a healed network, the miss would otherwise seem to be new.
    missed.length > 0 && !isOld && !isWrong(facts) && missesSoFar(scene, event, true),
    missed.length > 0 && ofMiss,
    waste || (isDespite && 'It arrived although nodes are still wrong.'),
    away > 0 && `${plural(away, 'subscriber was', 'subscribers were')} out of reach.`,
    !missed.length &&
      (!waste || repair.deliveries.lastMissed !== null) &&
      missesSoFar(scene, event, isDespite),
    p.duplicates > 0 &&
      `${soFar(`It has caused ${plural(p.duplicates, 'duplicate delivery', 'duplicate deliveries')}`, p.final)}${plainText(becauseOf(scene, p))}.`,
  )
  return {
    ...outcomeTitle(p, it),
    text: text || (scene.spreadText?.(p) ?? ''),
    details: publicationDetails(p, scene.hasFailed, { hasToldAway: away > 0 }),
    link: linkOf(scene, p, missed.length ? p : repair.deliveries.lastMissed),
    about: p,
  }
}
