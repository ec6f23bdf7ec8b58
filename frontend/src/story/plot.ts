/** Finds the deeds that matter at the moment shown, and chooses the publication that outranks them in the quiet layout. */
import { WINDOW_S } from '../run/measures/deliveryRatio'
import { missedBy } from '../run/measures/misses'
import { outcomeOf } from '../run/measures/outcome'
import type { Summary } from '../run/measures/summary'
import type { Publication } from '../wire/messages.gen'
import type { Deed } from './deeds'
import type { Scene } from './scene'

/** How long an event outlasts routine publications, in seconds on the screen. */
const READ_S = 20
/** A shorter time would be shown as 0.0 s. */
export const INSTANT_S = 0.05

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
    !own && (t <= 0 || (events[0].do === 'subscribe' && scene.facts.summary.stopwatch.kind === 'start'))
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
  const { faults_until_s = 0, is_cut_off } = scene.facts.summary.stopwatch
  // Only the engine knows the end of a storm without a duration.
  const until = (one: Deed): number =>
    one.events[0].do === 'storm' && !one.events[0].duration_s ? faults_until_s : endOf(one)
  const lasts = (one: Deed): boolean =>
    now < until(one) || (is_cut_off === true && until(one) === faults_until_s)
  const deed = scene.facts.hunting ? undefined : scene.deeds.findLast((one) => one.t <= now && lasts(one))
  return deed && { deed, end: until(deed) }
}

/** Returns the viewer's publication if it is the viewer's last action, or has arrived since the viewer held or delivered it. */
function awaited(scene: Scene, deed: Deed | undefined): Publication | undefined {
  const mine = scene.publications.find(({ number }) => number === scene.ownPublication)
  if (!mine || !deed?.events[0].do.endsWith('-message')) return lastPublished(scene, deed)
  const { missed, onItsWay } = outcomeOf(mine)
  return !missed && !onItsWay && arrivalOf(mine) > deed.t ? mine : lastPublished(scene, deed)
}

const arrivalOf = (p: Publication): number => Math.max(p.t, ...Object.values(p.delivered).map(({ t }) => t))

/**
 * Returns the publication that leads the quiet layout, or undefined if the event leads it. A recent miss comes first, and
 * then the viewer's last action. Other publications are routine, and wait until that action has been read.
 */
export function leadingPublication(scene: Scene): Publication | undefined {
  const { publications, facts, playback } = scene
  const { t, stopwatch } = facts.summary
  const deed = latestDeed(scene)
  const mine = awaited(scene, deed)
  const missed = publications.findLast((p) => missedBy(p).length)
  const isRecent =
    missed && (t - missed.t < WINDOW_S * (facts.timeScale ?? 1) || missed === publications.at(-1))
  if (isRecent && missed.t >= (mine?.t ?? Math.max(deed?.t ?? 0, startedAt(facts.summary)))) return missed

  const routine = publications.find(({ number }) => number === scene.followed) ?? publications.at(-1)
  const at = mine ? arrivalOf(mine) : deed && Math.max(deed.t, stopwatch.correct_since_s ?? 0)
  if (!routine || at === undefined) return routine
  // A scenario's subscriptions only prepare its publications.
  const hasBeenRead =
    !mine && deed?.effect === 'change' && !deed.own
      ? routine.t >= deed.t
      : routine.t - at > READ_S * Math.max(1, playback.speed)
  return hasBeenRead || (routine.duplicates > 0 && routine.t > at) ? routine : mine
}
