/** Builds the marks of the timeline: the commands and the publications. */
import type { EventMark } from '../canvas/timeline/marks'
import type { DeliveryRatio } from '../run/measures/deliveryRatio'
import type { Mark } from '../run/model'
import type { OwnMark } from '../state/openPanels.svelte'
import { called } from '../util/format'

/** Labels the marks of commands. A mark that stands for exactly one action of the user gets the label of that action. */
export const withOwnLabels = (commands: readonly Mark[], own: readonly OwnMark[]): Mark[] =>
  commands.map((mark) => {
    const deed = own.find(
      ({ t, symbol, size }) => t === mark.t && symbol === mark.symbol && size === (mark.size ?? 1),
    )
    return { ...mark, label: deed?.label ?? mark.label }
  })

/**
 * Adds the publications to the marks of the commands. A workload publishes without a command, so its publications get
 * marks of their own. `publisherOf` names the node of a publication, if that is still known.
 */
export function eventMarks(
  commands: readonly Mark[],
  ratio: DeliveryRatio,
  publisherOf: (publication: number) => string | undefined,
): EventMark[] {
  const times = ratio.misses().t
  const first = ratio.numberAt(times[0] ?? NaN) ?? 0
  const byCommand = new Map(commands.filter(({ symbol }) => symbol === 'pub').map((mark) => [mark.t, mark]))
  const publications = times.map((t, i): EventMark => {
    const publication = first + i
    const publisher = publisherOf(publication)
    const label = publisher ? `${called(publisher)} publishes` : (byCommand.get(t)?.label ?? 'a publication')
    return { t, symbol: 'pub', label, effect: 'none', node: byCommand.get(t)?.node ?? -1, publication }
  })
  const published = new Set(times)
  const others = commands.filter(({ symbol, t }) => symbol !== 'pub' || !published.has(t))
  return [...others, ...publications].toSorted((a, b) => a.t - b.t)
}

/** Moves ascending positions away from the position with the index `fixed`, until neighbours are `apart` from each other. */
export function spread(xs: readonly number[], fixed: number, apart: number): number[] {
  const moved = [...xs]
  for (let k = fixed + 1; k < xs.length; k++) moved[k] = Math.max(moved[k]!, moved[k - 1]! + apart)
  for (let k = fixed - 1; k >= 0; k--) moved[k] = Math.min(moved[k]!, moved[k + 1]! - apart)
  return moved
}
