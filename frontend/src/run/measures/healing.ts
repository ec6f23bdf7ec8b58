/**
 * Divides a protocol's layers by what their errors mean.
 *
 * A node whose neighbourhood or tree is wrong has a wrong view of the network. Most others only have something to learn
 * from their neighbours, such as a new ring position. That is harmless at first, and spreads as a wave.
 */
import type { Protocol } from '../../wire/messages.gen'
import { FLAG } from '../model'
import type { Healing } from '../model'

/** Returns the name of the layer that builds this overlay, such as the tree, or '' if there is none. */
export const layerOf = (protocol: Pick<Protocol, 'overlays'> | null, overlay: string): string =>
  Object.values(protocol?.overlays[overlay] ?? {})[0]?.split('.')[0] ?? ''

/** Divides the judged `layers` of a protocol into two bit masks: see `place` and `learned` of `Healing`. */
export function divideLayers(
  layers: readonly string[],
  protocol: Pick<Protocol, 'overlays'> | null,
): Healing {
  const builds = (overlay: string): number => layers.indexOf(layerOf(protocol, overlay))
  const top = Math.max(0, builds('tree'))
  let place = 0
  for (let layer = 0; layer <= top; layer++) place |= FLAG.wrong(layer)
  const ring = builds('ring')
  return { place, learned: ring > top ? FLAG.wrong(ring) : FLAG.anyWrong & ~place }
}
