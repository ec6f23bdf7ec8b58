/**
 * Tracks which nodes are still healing since the latest fault.
 *
 * A node whose neighbourhood or tree is wrong has a wrong view of the network. Most others only have something to learn
 * from their neighbours, such as a new ring position. That is harmless at first, and spreads as a wave.
 */
import type { Protocol } from '../../wire/messages.gen'
import { FLAG } from '../model'
import type { Healing, State } from '../model'

/** Divides the judged `layers` of a protocol into two bit masks: see `place` and `learned` of `Healing`. */
export function divideLayers(
  layers: readonly string[],
  protocol: Pick<Protocol, 'overlays'> | null,
): Pick<Healing, 'place' | 'learned'> {
  const builds = (overlay: string): number =>
    layers.indexOf(Object.values(protocol?.overlays[overlay] ?? {})[0]?.split('.')[0] ?? '')
  const top = Math.max(0, builds('tree'))
  let place = 0
  for (let layer = 0; layer <= top; layer++) place |= FLAG.wrong(layer)
  const ring = builds('ring')
  return { place, learned: ring > top ? FLAG.wrong(ring) : FLAG.anyWrong & ~place }
}

/** Records the time at which each node's learned layers become correct. `since` is when the stopwatch started. */
export function followHealing({ healing, flags, t }: State, since: number): void {
  const { learned, learnedAt } = healing
  if (since !== healing.since) {
    healing.since = since
    learnedAt.fill(-1)
  }
  for (let v = 0; v < flags.length; v++) {
    if ((flags[v] ?? 0) & learned) learnedAt[v] = Infinity
    else if (learnedAt[v] === Infinity) learnedAt[v] = t
  }
}
