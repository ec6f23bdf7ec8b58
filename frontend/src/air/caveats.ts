/** Words where the picture of a publication's frames differs from the map's links or its positions. */
import type { Run } from '../run/run.svelte'
import { radioFacts, type Radio } from '../run/scenario'
import { called, plural } from '../util/format'
import type { Air } from '../wire/messages.gen'
import { carries, INSTANT_S } from './map/flood'

const MOST_NAMED = 2

export const hasShadowing = (radio: Radio): boolean =>
  Boolean(radio['shadowing_db'] ?? radioFacts(radio).shadowing_db)

/** A phone has room only for the brief text. */
export const ringsText = (radio: Radio, isBrief: boolean): string =>
  isBrief && hasShadowing(radio)
    ? 'Rings: nominal range. Real links differ.'
    : `Rings show a frame’s nominal range.${hasShadowing(radio) ? ' With shadowing, real links differ.' : ''}`

/** Says which nodes were moved after a frame had begun. `isOutdated`: a node was moved after the last frame. */
export function movesSince(
  air: Air,
  shown: Pick<Run, 'events' | 'name'> & { state: { t: number } | null },
): { text: string; isOutdated: boolean } {
  const frames = air.frames.filter(carries)
  const [first, now] = [frames[0]?.start ?? Infinity, shown.state?.t ?? 0]
  const moves = shown.events.filter(
    ({ do: command, t = 0 }) => command === 'move-node' && t > first + INSTANT_S && t <= now + INSTANT_S,
  )
  if (!moves.length) return { text: '', isOutdated: false }
  const later = moves.filter(({ t = 0 }) => frames.every(({ end }) => end <= t + INSTANT_S))
  const isOutdated = later.length > 0
  const names = [...new Set((isOutdated ? later : moves).map(({ node = '' }) => shown.name(node)))]
  const who = names.length > MOST_NAMED ? plural(names.length, 'node') : called(...names)
  const moved = `${who} ${names.length > 1 ? 'were' : 'was'} moved`
  return { text: `${isOutdated ? 'These' : 'Some'} frames are from before ${moved}.`, isOutdated }
}
