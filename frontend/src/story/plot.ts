/**
 * Chooses which event the story's main sentence reports in a run without a fault.
 *
 * Theory of operation. A run has a few kinds of turning point: a deed (a group of commands), the healing after it, a
 * publication of the viewer's, and a missed publication. The latest turning point is told. Of several misses in a row the
 * first is told, so that the sentence stays while they go on. Other publications are routine. They are told only when the
 * latest turning point is over and has been on the screen for a while. A publication that was the viewer's last action
 * outranks the healing around it.
 *
 * A sentence that puts deeds beside a healing or a miss suggests a cause. It therefore names every deed since the state
 * was last correct, or none of them. Only the server's explanation can single one deed out.
 */
import { WINDOW_S, windowText } from '../run/measures/deliveryRatio'
import { outcomeOf } from '../run/measures/outcome'
import { caveatOf } from '../run/measures/stopwatch'
import type { Summary } from '../run/measures/summary'
import { plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { Publication } from '../wire/messages.gen'
import { clauseOf, clausesOf, type Deed } from './deeds'
import { missedBy } from '../run/measures/misses'
import { publicationClause } from './publication'
import type { Scene, Told } from './scene'
import { say, sentence, type Words } from './words'

/** How long a turning point outlasts routine publications, in seconds on the screen. */
const READ_S = 20
/** A deed that is no fault is told beside a miss only for this long, virtual s. */
const FRESH_S = 10
/** A shorter time would be shown as 0.0 s. */
export const INSTANT_S = 0.05

/** Stretches virtual seconds by the radio's time scale. */
const scaled = ({ facts }: Scene, s: number): number => s * (facts.timeScale ?? 1)

/** When the start-up ended, if nothing has gone wrong since; otherwise 0. */
export const startedAt = ({ stopwatch }: Summary): number =>
  stopwatch.kind === 'start' ? (stopwatch.correct_since_s ?? 0) : 0

/** Returns the time up to which deeds count. The viewer's command may arrive before the frame that shows its time. */
const nowOf = ({ facts, playback, deeds }: Scene): number =>
  playback.present === null
    ? Math.max(facts.summary.t, deeds.findLast(({ own }) => own)?.t ?? 0)
    : facts.summary.t + 1e-6

/**
 * Returns the latest deed, except the scenario's set-up, which is part of the start-up, and its commands without effect.
 */
export function latestDeed(scene: Scene): Deed | undefined {
  if (scene.facts.hunting) return undefined
  const now = nowOf(scene)
  const isSetUp = ({ own, t, events }: Deed): boolean =>
    !own && (t <= 0 || (events[0].do.endsWith('subscribe') && scene.facts.summary.stopwatch.kind === 'start'))
  return scene.deeds.findLast((deed) => deed.t <= now && !isSetUp(deed) && (deed.own || !deed.inVain))
}

export const endOf = ({ t, events }: Deed): number => t + (events[0].duration_s ?? 0)

/** The deeds that were in effect at some time from `since` to `until`. */
export const deedsBetween = ({ deeds }: Scene, since: number, until: number): Deed[] =>
  deeds.filter((deed) => deed.t <= until && endOf(deed) + 1e-6 >= since && (deed.own || !deed.inVain))

/** Returns the viewer's publication, unless the viewer or the scenario has done something after it. */
export function lastPublished(scene: Scene, deed: Deed | undefined): Publication | undefined {
  const mine = scene.publications.find(({ number }) => number === scene.ownPublication)
  return mine && (!deed || (mine.t >= deed.t && !deed.followsPublishing)) ? mine : undefined
}

/** Returns a fault storm or loss burst that has not ended yet, with its end. */
export function lastingDeed(scene: Scene): { deed: Deed; end: number } | undefined {
  const now = nowOf(scene)
  const deed = scene.facts.hunting
    ? undefined
    : scene.deeds.findLast((one) => one.t <= now && now < endOf(one))
  return deed && { deed, end: endOf(deed) }
}

/** Whether `p` was missed and the pictures show a later publication, for which it must not be mistaken. */
const isEarlierMiss = ({ pictured, publications }: Scene, p: Publication): boolean =>
  missedBy(p).length > 0 && (pictured ?? publications.at(-1)?.number ?? 0) > p.number

/**
 * Adds that the latest publication was missed too, if it was. The earlier miss alone would suggest that the
 * latest arrived, and a cause of the earlier miss does not cover it.
 */
function withLatestMiss(scene: Scene, p: Publication, words: Words): Words {
  const latest = scene.publications.at(-1)
  return latest && isEarlierMiss(scene, p) && missedBy(latest).length
    ? say`${words} The latest was missed too.`
    : words
}

/** Words the outcome of a publication as a clause. */
function outcomeClause(scene: Scene, p: Publication): Words {
  return publicationClause(p, scene.name, {
    own: p.number === scene.ownPublication,
    earlier: isEarlierMiss(scene, p),
  })
}

/** Returns the sentence about a publication's outcome, with a link to its explanation. */
function ofPublication(scene: Scene, p: Publication): Told {
  const own = p.number === scene.ownPublication
  const { missed, onItsWay } = outcomeOf(p)
  const isNews = own || missed > 0
  return {
    words: withLatestMiss(scene, p, sentence(outcomeClause(scene, p))),
    link: scene.explains ? { label: missed ? 'Why?' : 'Its route', publication: p.number } : undefined,
    key: isNews ? `publication ${p.number} ${missed ? 'missed' : onItsWay > 0}` : '',
    missed,
    about: p,
  }
}

/**
 * Returns the deeds from which the network had not recovered when `p` was published, or none if no fault or fresh change
 * is among them.
 */
function suspects(scene: Scene, p: Publication): Deed[] {
  const { cause, unsettled_s, wrong_since_s, correct_since_s: stop } = scene.facts.summary.stopwatch
  const isUnhealed = cause !== null && p.t <= (stop ?? Infinity)
  const deeds = deedsBetween(scene, isUnhealed ? unsettled_s : (stop ?? wrong_since_s ?? 0), p.t).filter(
    (deed) => isUnhealed || (deed.t > 0 && p.t - endOf(deed) < scaled(scene, WINDOW_S)),
  )
  const matters = ({ effect, t }: Deed): boolean =>
    effect === 'fault' || (isUnhealed && p.t - t < scaled(scene, FRESH_S))
  return deeds.some(matters) ? deeds : []
}

/** Whether this deed has unsubscribed all the subscribers that missed `p`. */
const haveLeft = ({ events }: Deed, p: Publication): boolean =>
  missedBy(p).length > 0 &&
  missedBy(p).every((id) => events.some((event) => event.do === 'unsubscribe' && event.node === id))

/** Whether the server's explanation confirms that the subscribers missed `p` because of this deed. */
function explains({ answers }: Scene, deed: Deed, p: Publication): boolean {
  const rows = answers.get(p.number)?.rows.filter(({ state }) => state === 'missed') ?? []
  return haveLeft(deed, p) && rows.length > 0 && rows.every(({ kind }) => kind === 'unsubscribed')
}

/**
 * Returns the sentence about a missed publication and the deeds before it. It says "so" only if the server's explanation
 * finds that the subscribers have left. Otherwise the deed and the miss are two statements.
 */
function ofMiss(scene: Scene, p: Publication, deed: Deed | undefined): Told {
  const told = ofPublication(scene, p)
  if (!deed) return told
  if (explains(scene, deed, p)) {
    const clause = say`${clauseOf(deed, scene.name)}, so ${outcomeClause(scene, p)}`
    return { ...told, words: withLatestMiss(scene, p, sentence(clause)) }
  }
  const before = clausesOf(deed.t <= p.t ? suspects(scene, p) : [], scene.name)
  return {
    ...told,
    words: before ? say`${sentence(before)} ${told.words}` : told.words,
    asks: haveLeft(deed, p) ? p.number : undefined,
  }
}

/** Whether a frame shows errors that the reading does not know yet. They may lengthen a time that is not final. */
export const hasNewErrors = ({ summary }: Scene['facts']): boolean =>
  summary.wrong > 0 && summary.stopwatch.phase === 'legitimate'

/**
 * Returns when the layers became correct after the latest deed, and the sentence about that, or null. The stopwatch also
 * counts what the engine does by itself, such as the end of a burst. The sentence names only deeds.
 */
function healing(scene: Scene, latest: Deed | undefined): { at: number; told: Told } | null {
  const { summary, hunting, measuring } = scene.facts
  const { cause, unsettled_s, counted_from_s: from, correct_since_s: stop, took_s, final } = summary.stopwatch
  if (!cause || stop === null || took_s === null || stop < (latest?.t ?? 0)) return null
  if (!final && hasNewErrors(scene.facts)) return null
  if (hunting || measuring || lastingDeed(scene)) return null
  const deeds = deedsBetween(scene, unsettled_s, stop)
  const [first, last] = [deeds[0], deeds.at(-1)]
  // A deed that makes the state correct at once, such as the repair of a cut, has left nothing to heal.
  if (!first || !last || took_s < INSTANT_S) return null
  const nodes = scene.failed ? 'all working nodes' : 'all nodes'
  const outcome = summary.judgedUpTo
    ? 'the checked layers were correct'
    : `${nodes} were ${deeds.some(({ effect }) => effect === 'fault') ? 'correct again' : 'up to date'}`
  const [all, took] = [clausesOf(deeds, scene.name), timeText(took_s)]
  const you = deeds.every(({ own }) => own) ? 'you made ' : ''
  // The time is that of the report. It need not count from the last deed, which may be a subscription or a long storm.
  const since = `${outcome} ${took} after the change at ${timeText(from)}`
  const clause =
    Math.abs(from - last.t) >= INSTANT_S
      ? all
        ? say`${all}, and ${since}`
        : `${you || 'there were '}${plural(deeds.length, 'change')}, and ${since}`
      : !all
        ? `${outcome} ${took} after ${you}the last of ${plural(deeds.length, 'change')}`
        : first.from === last.from
          ? say`${outcome} ${took} after ${all}`
          : say`${all}, and ${outcome} ${took} after the last change`
  const words = sentence(say`${clause}${caveatOf(summary.stopwatch)}`)
  return { at: stop, told: { words, key: `healed ${cause.t}`, helped: last !== first } }
}

/** Returns the sentence about publications that were missed after the time `since`, or null if there is no recent miss. */
function missesSince(scene: Scene, since: number, deed: Deed | undefined): Told | null {
  const { publications, facts } = scene
  const missed = publications.filter((p) => p.t >= since && missedBy(p).length)
  const [first, last] = [missed[0], missed.at(-1)]
  const isRecent = ({ t }: Publication): boolean => facts.summary.t - t < scaled(scene, WINDOW_S)
  if (!first || !last || !(isRecent(last) || last === publications.at(-1))) return null
  const followsTurn =
    first.t - since < scaled(scene, WINDOW_S) && (deed !== undefined || first.number === scene.ownPublication)
  if (followsTurn && isRecent(first)) return ofMiss(scene, first, deed)
  if (facts.missed <= missedBy(last).length) return ofMiss(scene, last, deed)
  return {
    words: sentence(
      `subscribers missed ${plural(facts.missed, 'delivery', 'deliveries')} in ${windowText(facts.summary.t, facts.timeScale)}`,
    ),
    link: ofPublication(scene, last).link,
    key: 'misses',
    missed: facts.missed,
  }
}

/** Returns the sentence about a deed, including the loss of a publication in flight if the deed caused it. */
function ofDeed(scene: Scene, deed: Deed): Told {
  const told = { words: sentence(clauseOf(deed, scene.name)), key: `deed ${deed.from} ${deed.events[0].do}` }
  const p = scene.publications.findLast((one) => one.t <= deed.t && haveLeft(deed, one))
  if (!p || deed.t - p.t >= scaled(scene, WINDOW_S)) return told
  return explains(scene, deed, p) ? ofMiss(scene, p, deed) : { ...told, asks: p.number }
}

/** Returns the sentence about the event that matters most now, or null if nothing has happened yet. */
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
    // A user who holds or delivers a message wants to know when the publication has arrived.
    const isAwaited = deed?.events[0].do.endsWith('-message') && at > deed.t && !missed && !onItsWay
    if (lastPublished(scene, deed) || (isAwaited && at >= (turn?.at ?? 0))) {
      const told = missed ? ofMiss(scene, mine, deed) : ofPublication(scene, mine)
      if (healed && healed.at > mine.t) told.healing = healed.told.words
      since = Math.max(mine.t, healed?.at ?? 0)
      turn = { at: Math.max(at, since), told }
      own = true
    }
  }

  const isRecentMiss = turn?.told.missed && facts.summary.t - turn.at < scaled(scene, WINDOW_S)
  const misses = isRecentMiss ? null : missesSince(scene, since, deed)
  if (misses) return misses

  const routine = publications.find(({ number }) => number === scene.followed) ?? publications.at(-1)
  if (!routine || !turn) return routine ? ofPublication(scene, routine) : (turn?.told ?? null)
  const isOver = !isRecentMiss && !(deed && turn.at === deed.t && lastingDeed(scene))
  // A scenario's subscriptions only prepare its publications.
  const hasBeenRead =
    !own && deed?.effect === 'change'
      ? routine.t >= deed.t
      : routine.t - turn.at > READ_S * Math.max(1, playback.speed)
  const isNews = routine.duplicates > 0 && routine.t > turn.at
  return (isOver && hasBeenRead) || isNews ? ofPublication(scene, routine) : turn.told
}
