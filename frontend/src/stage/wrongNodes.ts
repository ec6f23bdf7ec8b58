/** Describes the wrong nodes for a screen reader, divided as the map and its legend divide them. */
import { count, plural } from '../util/format'

/** `wrong` nodes have an error in any layer, and the `marked` nodes among them in the lowest wrong layer. */
export function wrongNodesText(wrong: number, marked: number): string {
  const step = wrong > marked ? `, ${count(marked)} of them in the current step` : ''
  return `${plural(wrong, 'node')} with wrong state${step}`
}
