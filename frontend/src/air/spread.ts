/** Derives from a publication's frames who sent it, who got it from whom, who stayed silent, and who lost it. */
import type { Air, AirLoss, AirSilence } from '../wire/messages.gen'

export interface Spread {
  /** The senders in the order of their first frames, each with its rank from 1. */
  senders: Map<number, number>
  /** For each node, the frame that brought its first copy, and when. */
  firstCopies: Map<number, { frame: number; t: number }>
  /** The nodes that have withheld the publication and have not sent it. */
  silent: Map<number, AirSilence>
  /** The lost copies of the nodes that have no copy. */
  needed: AirLoss[]
}

/** Returns how far the publication had spread at the time `until`. */
export function spreadOf(air: Air, until = Infinity): Spread {
  const senders: Spread['senders'] = new Map()
  for (const { sender, start, is_other } of air.frames)
    if (!is_other && start <= until && !senders.has(sender)) senders.set(sender, senders.size + 1)
  const firstCopies: Spread['firstCopies'] = new Map()
  for (const { frame, t, first } of air.receptions)
    if (t <= until) for (const node of first) firstCopies.set(node, { frame, t })
  const silences = air.silences.filter(({ node, t }) => t <= until && !senders.has(node))
  const needed = air.losses.filter(
    ({ node, t, is_final }) => is_final && t <= until && node !== air.node && !firstCopies.has(node),
  )
  return { senders, firstCopies, silent: new Map(silences.map((one) => [one.node, one])), needed }
}
