/** Words the story's third statement: a publication, and the deliveries that were missed. */
import { missesText } from '../repair/misses'
import { windowText } from '../run/measures/deliveryRatio'
import { isWrong } from '../run/measures/headline'
import { missedBy } from '../run/measures/misses'
import { outcomeOf, soFar } from '../run/measures/outcome'
import { countOf, UNREACHABLE } from '../run/subscribers'
import { plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { Publication } from '../wire/messages.gen'
import type { LatestEvent } from './latestEvent'
import { hasServedAll } from './optimum'
import { startedAt } from './plot'
import { publicationClause, publicationDetails } from './publication'
import type { Link, Scene, Status, Told } from './scene'
import { are, joined, share } from './status'
import { wasteText } from './unsubscription'
import { channelText, nodeList, plainText, say, sentence, type Words } from './words'

const MOST_NAMED = 4

/** Returns the link to the explanation of the publication `missed`, or else to the route of `p`. */
function linkOf(scene: Scene, p: Publication, missed?: { number: number } | null): Link | undefined {
  if (!scene.explains) return undefined
  return { label: missed ? 'Why?' : 'Its route', publication: (missed ?? p).number }
}

const isBeforeStep = ({ stepStart = 0 }: Scene, p: Publication): boolean => p.t < stepStart

const becauseOf = ({ duplicated }: Scene, p: Publication): Words =>
  duplicated?.number === p.number ? say`, ${duplicated.because}` : []

/** Returns a publication's outcome as the sentence that leads the quiet layout. */
export function publicationSentence(scene: Scene, p: Publication): Told {
  const { missed, onItsWay } = outcomeOf(p)
  const own = p.number === scene.ownPublication
  // A miss must not be mistaken for the later publication that the pictures show.
  const earlier = missed > 0 && (scene.pictured ?? scene.publications.at(-1)?.number ?? 0) > p.number
  const clause = publicationClause(p, scene.name, { own, earlier, beforeStep: isBeforeStep(scene, p) })
  return {
    words: sentence(missed ? clause : say`${clause}${becauseOf(scene, p)}`),
    link: linkOf(scene, p, missed ? p : null),
    // Of several misses in a row, only the first is announced.
    key: own ? `publication ${p.number} ${missed ? 'missed' : onItsWay > 0}` : missed ? 'missed' : '',
    missed,
    about: p,
    hasCost: !p.duplicates,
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
  return { glyph: 'pub', lead: `${share(waiting, expected, noun)} ${are(waiting)} waiting for ${it}` }
}

/** Words who missed `p`, and what decided that. The server's own sentence would mostly repeat the fault of the headline. */
function missText({ answers, name }: Scene, p: Publication): string {
  const [missed, cause] = [missedBy(p), answers.get(p.number)?.cause]
  const told = (ids: readonly string[], what: string): string =>
    plainText(sentence(say`${nodeList(ids, name)} ${what}`))
  if (!cause || !missed.includes(cause.subscriber))
    return missed.length && missed.length <= MOST_NAMED ? told(missed, 'missed it') : ''
  const decision = cause.confirmed && cause.steps[cause.deciding_step]?.text
  const who = told([cause.subscriber], missed.length > 1 ? 'is among them' : 'missed it')
  return decision ? `${who} ${decision}` : cause.sentence
}

/** Returns the statement for the third place. Its `lead` is its title. It is null if the protocol has no publications. */
export function publicationPlace(
  scene: Scene,
  event: LatestEvent,
): (Status & Pick<Told, 'about' | 'hasCost'>) | null {
  const { publications, facts, repair, leaving } = scene
  if (!scene.protocol.services.includes('publish')) return null
  // The transmissions of a publication that served nobody are known only when no copy of it is left.
  const completed = leaving?.old?.publications.at(-1)?.number ?? Infinity
  const elsewhere = publications.findLast(({ channel }) => channel !== leaving?.channel)?.number ?? 0
  const wanted = scene.pictured ?? Math.max(completed, elsewhere, scene.ownPublication ?? 0)
  const p = publications.find(({ number }) => number === wanted) ?? publications.at(-1)
  if (!p) return { glyph: 'pub', lead: 'Nothing has been published yet', text: '', details: [] }
  const whose =
    p.number === scene.ownPublication ? 'your' : isBeforeStep(scene, p) ? 'the earlier' : 'the latest'
  const on = leaving ? channelText('on', p.channel, scene.topics) : ''
  const it =
    p === publications.at(-1) ? `${whose} publication${on}` : `the publication${on} at ${timeText(p.t)}`
  const { expected, arrived, missed } = outcomeOf(p)
  const { deliveries, from_s } = repair
  const [isOld, waste, because] = [p.t < from_s, wasteText(scene, p), plainText(becauseOf(scene, p))]
  const isAffected = !isOld && (!leaving || p.channel === leaving.channel)
  const isDespite = isAffected && isWrong(facts) && p.t >= (facts.summary.stopwatch.wrong_since_s ?? Infinity)
  // The count adds nothing to a single publication, unless it dates a miss that would seem new beside a healed network.
  const counts = deliveries.lastMissed
    ? deliveries.total.missed + deliveries.later > missed || !isWrong(facts)
    : !waste && deliveries.publications.length > 1
  const isChange = facts.summary.stopwatch.kind === 'subscription'
  const away = countOf(p, UNREACHABLE)
  // Under running traffic, the cost would come and go too quickly to be read.
  const hasCost =
    p.t >= (facts.summary.stopwatch.correct_since_s ?? from_s) &&
    !(isOld || isWrong(facts) || waste || p.duplicates) &&
    (p.number === scene.ownPublication || !scene.playback.playing) &&
    hasServedAll(p)
  const text = joined(
    isOld && `It was published before ${event.moment ?? 'the fault'}.`,
    missText(scene, p),
    waste ||
      (isDespite && expected > 0 && arrived === expected && 'It arrived although nodes are still wrong.'),
    away > 0 && `${plural(away, 'subscriber was', 'subscribers were')} out of reach.`,
    // A change of subscriptions has no record of the publications that were in flight.
    counts &&
      (isChange && !deliveries.lastMissed && deliveries.total.expected
        ? `No publication made since ${event.moment ?? 'the change'} has been missed.`
        : missesText(deliveries, from_s, false, event.moment)),
    // The count begins at the latest fault of a storm, so it would understate the damage.
    counts &&
      event.isEarlier === true &&
      facts.summary.stopwatch.kind === 'fault' &&
      'Earlier misses are not counted.',
    p.duplicates > 0 &&
      `${soFar(`It has caused ${plural(p.duplicates, 'duplicate delivery', 'duplicate deliveries')}`, p.final)}${because}.`,
  )
  return {
    ...outcomeTitle(p, it),
    text: joined(
      text || (scene.spreadText?.(p) ?? ''),
      hasCost && `${text ? 'This publication' : 'It'} took ${plural(p.messages, 'transmission')}.`,
    ),
    hasCost,
    details: publicationDetails(p, scene.hasFailed, away > 0),
    link: linkOf(scene, p, missed ? p : deliveries.lastMissed),
    about: p,
  }
}
