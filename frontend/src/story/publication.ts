/** Words the outcome of a publication. A count that may still grow is in the present perfect, or says "so far". */
import { isTraced, outcomeOf, soFar } from '../run/measures/outcome'
import { countOf, idsOf, UNREACHABLE } from '../run/subscribers'
import { count, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { Publication } from '../wire/messages.gen'
import { missedBy } from '../run/measures/misses'
import { nodeList, nodeWords, say, type Name, type Words } from './words'

const MOST_NAMED = 2

const subscribers = (k: number): string => plural(k, 'subscriber')
const transmissions = (p: Publication): string => plural(p.messages, 'transmission')

/** Returns the subscribers that counted as out of reach but got the publication, for example over a one-way link. */
const reachedAnyway = (p: Publication): string[] => idsOf(p, { state: 'arrived', expected: false })

const everySubscriber = (k: number, noun: string): string =>
  k === 1 ? `its only ${noun}` : k === 2 ? `both ${noun}s` : `all ${plural(k, noun)}`

/** Words the subscribers out of reach that got the publication, and then those that did not. */
function beyondReach(p: Publication, name: Name): Words {
  const who = (ids: readonly string[], more: string): string | Words =>
    ids.length > MOST_NAMED ? `${count(ids.length)} ${more}` : nodeList(ids, name)
  const left = idsOf(p, UNREACHABLE)
  return say`${who(reachedAnyway(p), 'more')}${left.length ? say`, but not ${who(left, 'others')}` : ''}`
}

interface Circumstances {
  /** The viewer has published it. */
  own?: boolean
  /** It was missed, and the pictures show a later publication, so its time is named. */
  earlier?: boolean
  /** It belongs to an earlier step of the lesson. */
  beforeStep?: boolean
}

/** Words the outcome of a publication as a clause, such as "node a missed the publication from node r". */
export function publicationClause(
  p: Publication,
  name: Name,
  { own, earlier, beforeStep }: Circumstances = {},
): Words {
  const noun = p.is_by_subscriber ? 'other subscriber' : 'subscriber'
  const when = earlier ? ` at ${timeText(p.t)}` : ''
  const it = say`${own ? 'your' : beforeStep ? 'the earlier' : 'the'} publication from ${nodeWords(p.node, name)}${when}`
  const { expected, arrived, onItsWay, kept } = outcomeOf(p)
  const missed = missedBy(p)
  const inReach = countOf(p, { expected: false }) ? ' in reach' : ''
  const hasMore = reachedAnyway(p).length > 0
  const also = hasMore ? say`, and also ${beyondReach(p, name)}` : ''
  if (missed.length > MOST_NAMED) {
    const who =
      missed.length < expected ? `${count(missed.length)} of ${count(expected)}` : `all ${count(expected)}`
    return say`${who} ${noun}s${hasMore ? inReach : ''} ${onItsWay + kept ? 'have ' : ''}missed ${it}`
  }
  if (missed.length) return say`${nodeList(missed, name)} missed ${it}`
  if (p.duplicates) {
    const duplicates = plural(p.duplicates, 'duplicate delivery', 'duplicate deliveries')
    return say`${it} ${p.final ? 'caused' : 'has caused'} ${soFar(duplicates, p.final)}`
  }
  if (!expected)
    return say`${it} had no ${noun}${inReach}${hasMore ? say`, yet it reached ${beyondReach(p, name)}` : ''}`
  if (arrived === expected)
    return p.final && isTraced(p)
      ? say`${it} reached ${everySubscriber(expected, noun)}${inReach} with ${transmissions(p)}${also}`
      : say`${it} has reached ${everySubscriber(expected, noun)}${inReach}${also}`
  if (arrived) return say`${it} has reached ${count(arrived)} of ${plural(expected, noun)}${inReach}${also}`
  return onItsWay ? say`${it} is on its way` : say`${it} is kept for ${subscribers(kept)}`
}

/** Returns sentences with the details that the clause leaves out. `hasFailed` tells whether a node is switched off now. */
export function publicationDetails(
  p: Publication,
  hasFailed: (id: string) => boolean,
  hasToldAway = false,
): string[] {
  const { arrived, kept } = outcomeOf(p)
  const failed = idsOf(p, { state: 'on-its-way', expected: true }).filter(hasFailed).length
  const [others, waiting] = [Object.keys(p.delivered).length - arrived, countOf(p, 'kept') - kept]
  const away = countOf(p, { expected: false }) - reachedAnyway(p).length
  const duplicates = plural(p.duplicates, 'duplicate delivery', 'duplicate deliveries')
  return [
    failed && `${subscribers(failed)} failed before the publication arrived.`,
    kept && `The publication is kept for ${subscribers(kept)}.`,
    away > waiting &&
      !hasToldAway &&
      `${subscribers(away)} ${away === 1 ? 'was' : 'were'} out of reach of the publication.`,
    waiting && `The publication is kept for ${subscribers(waiting)} out of reach.`,
    others && `The publication also reached ${plural(others, 'other node')}.`,
    p.duplicates &&
      isTraced(p) &&
      `${soFar(`The publication has caused ${duplicates} among ${transmissions(p)}`, p.final)}.`,
  ].filter((text) => typeof text === 'string')
}
