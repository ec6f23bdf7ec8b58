/** Joins the legends of pictures, for the row below the stage and for saved pictures. */
import type { LegendEntry } from '../canvas/glyphs'
import { MEANINGS } from '../canvas/legend'
import type { Run } from '../run/run.svelte'
import { LOSSES } from '../run/symbols'
import { bands } from './bands.svelte'
import { optimum } from './optimum.svelte'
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

/** The map names these symbols itself, or they say nothing about a fault. */
const MINOR: unknown[] = [
  'forwards',
  'root',
  'publisher',
  'named-publisher',
  'publisher-subscriber',
  'step',
  'earlier',
  'dangling',
  'excluded',
]

/** Whether the row leaves an entry to its list of all entries once a fault has happened. */
export const isMinor = (entry: LegendEntry): boolean => MINOR.includes(entry[0]) || isFleeting(entry)

const BRIEF = new Map([
  [MEANINGS.wrong, 'wrong now'],
  [MEANINGS.delivered, 'got it'],
])

/** Shortens an entry for the row of a phone. */
export const briefly = ([symbol, text]: LegendEntry): LegendEntry => [
  symbol,
  BRIEF.get(text) ?? text.replace('subscriber, ', ''),
]

/** Returns the legend of these pictures as they were last painted, the most important entry first. */
export function legendOf(drawn: Iterable<readonly [{ legend(): LegendEntry[] }, Run]>): LegendEntry[] {
  const all = [...drawn].flatMap(([picture, shown]) => {
    const ofRoutes = shownRoutes.of(shown)?.legend ?? []
    // The routing entries may give a symbol of the picture a more precise meaning.
    const own = picture.legend().filter(([symbol]) => !ofRoutes.some(([other]) => other === symbol))
    const band = optimum.of(shown)?.legend
    return [...(band ? [band] : []), ...(bands.of(shown)?.legend ?? []), ...ofRoutes, ...own]
  })
  return all
    .filter(([, own], k) => all.findIndex(([, other]) => other === own) === k)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
}
