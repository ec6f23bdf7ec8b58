/**
 * Divides a protocol's layers by what their errors mean.
 *
 * A node whose neighbourhood or tree is wrong has a wrong view of the network. Most others only have something to learn
 * from their neighbours, such as a new ring position. That is harmless at first, and spreads as a wave.
 */
import type { Protocol } from '../../wire/messages.gen'
import { FLAG } from '../model'

/** Returns the name of the layer that builds this overlay, such as the tree, or '' if there is none. */
export const layerOf = (protocol: Pick<Protocol, 'overlays'> | null, overlay: string): string =>
  Object.values(protocol?.overlays[overlay] ?? {})[0]?.split('.')[0] ?? ''

/** Returns the FLAG.wrong bits of the structural layers among the judged `layers`: those up to the tree, or else the lowest. */
export function structuralLayers(
  layers: readonly string[],
  protocol: Pick<Protocol, 'overlays'> | null,
): number {
  const top = Math.max(0, layers.indexOf(layerOf(protocol, 'tree')))
  let bits = 0
  for (let layer = 0; layer <= top; layer++) bits |= FLAG.wrong(layer)
  return bits
}
