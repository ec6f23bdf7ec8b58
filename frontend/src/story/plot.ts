/**
 * Chooses what a run that is under way is about.
 *
 * Theory of operation. A run has a few kinds of turning point: a deed, the healing after it, a publication of the viewer's,
 * and a missed publication. The latest turning point is told. Of several misses in a row the first is told, so that the
 * sentence stays while they go on. Other publications are routine. They are told only when the latest turning point is over
 * and has been on the screen for a while.
 */
import { WINDOW_S } from '../run/measures/deliveryRatio'
import { isWrong } from '../run/measures/headline'
import { outcomeOf } from '../run/measures/outcome'
import type { Summary } from '../run/measures/summary'
import { elapsedTime, plural } from '../util/format'
import type { Publication } from '../wire/messages.gen'
import { canBeCause, causeOfMiss } from './cause'
import { asOneDeed, clauseOf, type Deed } from './deeds'
import { isServedAfter, missedBy } from './misses'
import { publicationClause } from './publication'
import type { Scene, Told } from './scene'
import { say, sentence, type Words } from './words'

/** How long a turning point outlasts routine publications, in seconds on the screen. */
const READ_S = { own: 20, scripted: 2 }
/** A publication that is so much older than a deed may have been in flight then, virtual s. */
const IN_FLIGHT_S = 30
/** On a radio that loses messages, a state that has been correct for less than this may be a pause in the healing. */
const CALM_S = 10

export const seconds = (s: number): string => Object.values(elapsedTime(s)).join(' ')

/** When the start-up ended, if nothing has gone wrong since; otherwise 0. */
export const startedAt = ({ stopwatch }: Summary): number => (stopwatch.start ? 0 : (stopwatch.stop ?? 0))

/** An own command may arrive before the frame that shows its time. */
const nowOf = ({ facts, playback, deeds }: Scene): number =>
  playback.present === null
    ? Math.max(facts.summary.t, deeds.findLast(({ own }) => own)?.t ?? 0)
    : facts.summary.t + 1e-6

/** The latest deed. What the scenario does to set a run up is part of the start-up, and what it does in vain is no news. */
export function latestDeed(scene: Scene): Deed | undefined {
  if (scene.facts.hunting) return undefined
  const now = nowOf(scene)
  const isSetUp = ({ own, t, events }: Deed): boolean =>
    !own && (t <= 0 || (events[0].do.endsWith('subscribe') && !scene.facts.summary.stopwatch.start))
  return scene.deeds.findLast((deed) => deed.t <= now && !isSetUp(deed) && (deed.own || !deed.inVain))
}

/** A storm or a loss burst that has not ended yet. */
export function lastingDeed(scene: Scene): { deed: Deed; end: number } | undefined {
  const now = nowOf(scene)
  const endOf = ({ t, events }: Deed): number => t + (events[0].duration_s ?? 0)
  const deed = scene.facts.hunting
    ? undefined
    : scene.deeds.findLast((one) => one.t <= now && now < endOf(one))
  return deed && { deed, end: endOf(deed) }
}

/** A miss must not look current while its subscribers receive publications again. */
function outcomeClause({ name, ownPublication, publications }: Scene, p: Publication): Words {
  const missed = missedBy(p)
  const earlier = missed.length > 0 && missed.every((id) => isServedAfter(p, id, publications))
  return publicationClause(p, name, p.number === ownPublication, earlier)
}

function ofPublication(scene: Scene, p: Publication): Told {
  const own = p.number === scene.ownPublication
  const { missed, onItsWay } = outcomeOf(p)
  const isNews = own || missed > 0
  return {
    words: sentence(outcomeClause(scene, p)),
    link: scene.explains ? { label: missed ? 'Why?' : 'Its route', publication: p.number } : undefined,
    key: isNews ? `publication ${p.number} ${missed ? 'missed' : onItsWay > 0}` : '',
    missed,
    about: p,
  }
}

/** Says "so" only if the server's explanation names the deed. Otherwise the deed and the miss are two statements. */
function ofMiss(scene: Scene, p: Publication, deed: Deed | undefined): Told {
  const told = ofPublication(scene, p)
  if (!deed) return told
  const { name, deeds } = scene
  const cause = causeOfMiss(scene.answers.get(p.number), missedBy(p), deeds, nowOf(scene))
  const miss = outcomeClause(scene, p)
  if (cause) return { ...told, words: sentence(say`${clauseOf(cause, name)}, so ${miss}`) }
  const isRelated = deed.t <= p.t && (p.t - deed.t < WINDOW_S || isWrong(scene.facts))
  return {
    ...told,
    words: isRelated ? say`${sentence(clauseOf(deed, name))} ${told.words}` : told.words,
    asks: canBeCause(deed) ? p.number : undefined,
  }
}

/**
 * When the layers became correct after the latest deed, and the sentence about that. The stopwatch also counts what the engine
 * does by itself, such as the end of a burst or the arrival of mobile nodes. The sentence names only deeds.
 */
function healing(scene: Scene, latest: Deed | undefined): { at: number; told: Told } | null {
  const { summary, outlook, hunting, measuring } = scene.facts
  const { cause, start, stop } = summary.stopwatch
  if (!cause || stop === null || stop < (latest?.t ?? 0) || isWrong(scene.facts)) return null
  if (hunting || measuring || lastingDeed(scene)) return null
  if (outlook?.state === 'lossy' && summary.t - stop < CALM_S) return null
  const deeds = scene.deeds.filter(({ own, inVain, t }) => t <= stop && (own || !inVain))
  const first =
    deeds.find(({ from, t }) => from <= cause.t && cause.t <= t) ??
    deeds.findLast(({ t, events }) => t <= cause.t && cause.t <= t + (events[0].duration_s ?? 0) + 1e-6)
  // The viewer's last deed matters more than the command with which the stopwatch began.
  const deed = latest && (latest.own || !first) && latest.t >= start ? latest : first
  if (!deed) return null
  const outcome = summary.judgedUpTo
    ? 'the checked layers were correct'
    : cause.effect !== 'fault'
      ? 'all nodes were up to date'
      : summary.parts.length > 1
        ? 'each partition healed on its own'
        : 'the network healed'
  const took = ({ from }: Deed): string => seconds(stop - from)
  const told = (one: Deed): Words => clauseOf(one, scene.name)
  const chain = deeds.slice(deeds.indexOf(deed))
  const [all, last = deed] = [asOneDeed(chain), chain.at(-1)]
  const also =
    last === deed
      ? ''
      : last.from === deed.from
        ? say` and ${told(last)}`
        : say`, and ${took(last)} after ${told(last)}`
  const clause = all
    ? say`${told(all)}, and ${outcome} within ${took(deed)}`
    : say`${outcome} ${took(deed)} after ${told(deed)}${also}`
  return { at: stop, told: { words: sentence(clause), key: `healed ${cause.t}`, helped: last !== first } }
}

/** The misses that followed the time `since`. */
function missesSince(scene: Scene, since: number, deed: Deed | undefined): Told | null {
  const { publications, facts } = scene
  const missed = publications.filter((p) => p.t >= since && missedBy(p).length)
  const [first, last] = [missed[0], missed.at(-1)]
  const isRecent = ({ t }: Publication): boolean => facts.summary.t - t < WINDOW_S
  if (!first || !last || !(isRecent(last) || last === publications.at(-1))) return null
  const followsTurn =
    first.t - since < WINDOW_S && (deed !== undefined || first.number === scene.ownPublication)
  if (followsTurn && isRecent(first)) return ofMiss(scene, first, deed)
  if (facts.missed <= missedBy(last).length) return ofMiss(scene, last, deed)
  return {
    words: sentence(
      `subscribers missed ${plural(facts.missed, 'delivery', 'deliveries')} in the last minute`,
    ),
    link: ofPublication(scene, last).link,
    key: 'misses',
    missed: facts.missed,
  }
}

/** A deed, with the loss of a publication that was in flight then. */
function ofDeed(scene: Scene, deed: Deed): Told {
  const told = { words: sentence(clauseOf(deed, scene.name)), key: `deed ${deed.from} ${deed.events[0].do}` }
  const p = scene.publications.findLast(
    (one) => one.t <= deed.t && deed.t - one.t < IN_FLIGHT_S && missedBy(one).length > 0,
  )
  if (!p || !canBeCause(deed)) return told
  const cause = causeOfMiss(scene.answers.get(p.number), missedBy(p), scene.deeds, deed.t)
  return cause === deed ? ofMiss(scene, p, deed) : { ...told, asks: p.number }
}

/** null: nothing has happened yet. */
export function plotOf(scene: Scene): Told | null {
  const { publications, facts, playback } = scene
  const deed = latestDeed(scene)
  const healed = healing(scene, deed)
  let turn = healed ?? (deed && { at: deed.t, told: ofDeed(scene, deed) })
  // Publications from this time on follow the turning point.
  let since = turn?.at ?? startedAt(facts.summary)
  let own = deed?.own ?? false

  const mine = publications.find(({ number }) => number === scene.ownPublication)
  if (mine) {
    const { missed, onItsWay } = outcomeOf(mine)
    const at = Object.values(mine.delivered).reduce((last, { t }) => Math.max(last, t), mine.t)
    const isLatest = !deed || (mine.t >= deed.t && !deed.followsPublishing)
    // Whoever holds or delivers a message wants to know when the publication has arrived.
    const isAwaited = deed?.events[0].do.endsWith('-message') && at > deed.t && !missed && !onItsWay
    if ((isLatest || isAwaited) && (onItsWay > 0 || at >= (turn?.at ?? 0))) {
      turn = { at, told: missed ? ofMiss(scene, mine, deed) : ofPublication(scene, mine) }
      since = mine.t
      own = true
    }
  }

  const isRecentMiss = turn?.told.missed && facts.summary.t - turn.at < WINDOW_S
  const misses = isRecentMiss ? null : missesSince(scene, since, deed)
  if (misses) return misses

  const routine = publications.find(({ number }) => number === scene.followed) ?? publications.at(-1)
  if (!routine || !turn) return routine ? ofPublication(scene, routine) : (turn?.told ?? null)
  const isDamaged = isWrong(facts) && facts.summary.stopwatch.cause?.effect === 'fault'
  const isOver = !isRecentMiss && !(deed && turn.at === deed.t && (isDamaged || lastingDeed(scene)))
  const pace = Math.max(1, playback.speed)
  // A scenario's subscriptions and moves only prepare its publications.
  const hasBeenRead = own
    ? routine.t - turn.at > READ_S.own * pace
    : deed?.effect === 'change'
      ? routine.t >= deed.t
      : routine.t >= turn.at && facts.summary.t - turn.at > READ_S.scripted * pace
  const isNews = routine.duplicates > 0 && routine.t > turn.at
  return (isOver && hasBeenRead) || isNews ? ofPublication(scene, routine) : turn.told
}
