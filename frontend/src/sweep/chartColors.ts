/** Finds the colours of a sweep's chart, which the selected run also shows. */
import { theme } from '../util/theme.svelte'
import { coloredOf } from './charts/spec'
import { colorsOf, type Dimension } from './dimensions'
import type { Result } from './result.svelte'
import { fixedAxes } from './results'

/** Returns the coloured axis and the colours of its values. Without such an axis, there is one colour. */
export function chartColors({ view, dims, shown, document }: Result): {
  dim: Dimension | null
  hues: string[]
} {
  const dim = (view && coloredOf({ view, ...shown })?.dim) ?? null
  const held = view && fixedAxes(view, dims).find((axis) => axis.dim.protocols)
  const protocol = held?.dim.protocols?.[held.at] ?? document?.base.protocol.name ?? ''
  // A colour that stands for runs of several protocols must not be the colour of one protocol.
  const isMixed = Object.values(shown).some((axis) => axis?.protocols)
  return { dim, hues: colorsOf(dim, isMixed ? '' : protocol, theme.name) }
}
