/** Joins the legends of pictures, for the row below the stage and for saved pictures. */
import type { LegendEntry } from '../canvas/glyphs'
import { MEANINGS } from '../canvas/legend'
import type { Run } from '../run/run.svelte'
import { LOSSES } from '../run/symbols'
import { bands } from './bands.svelte'
import { shownRoutes } from './shownRoutes.svelte'

/** Whether a symbol belongs to a message, and so is drawn only for a moment. */
export const isFleeting = ([symbol]: LegendEntry): boolean =>
  [...LOSSES, 'pub', 'sub', 'sub-crowd', 'structure', 'ripple'].includes(symbol as string)

const ORDER: unknown[] = Object.keys(MEANINGS)

/** A short row keeps the nodes, then the marks of what is being explained, then the routes and the links. */
function rankOf(entry: LegendEntry): number {
  const rank = ORDER.indexOf(entry[0])
  return isFleeting(entry) ? ORDER.length : rank < 0 ? ORDER.indexOf('forwards') + 0.5 : rank
}

/** Returns the legend of these pictures as they were last painted, the most important entry first. */
export function legendOf(drawn: Iterable<readonly [{ legend(): LegendEntry[] }, Run]>): LegendEntry[] {
  const all = [...drawn].flatMap(([picture, shown]) => [
    ...(bands.of(shown)?.legend ?? []),
    ...(shownRoutes.of(shown)?.legend ?? []),
    ...picture.legend(),
  ])
  const texts = new Map<LegendEntry[0], string[]>()
  for (const [symbol, text] of all.filter(([, own], k) => all.findIndex(([, other]) => other === own) === k))
    texts.set(symbol, [...(texts.get(symbol) ?? []), text])
  // Several states of a subscriber have the same symbol, such as a real miss and a previewed miss.
  return [...texts]
    .map(([symbol, own]): LegendEntry => [symbol, own.join(' or ').replaceAll(' or subscriber, ', ' or ')])
    .toSorted((a, b) => rankOf(a) - rankOf(b))
}
