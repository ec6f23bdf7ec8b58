/** Chooses what the map shows of a publication's frames at one time. */
import { lossReasons } from '../../run/measures/losses'
import { groupsOf } from '../../util/lists'
import type { Air, AirFrame, AirLoss } from '../../wire/messages.gen'
import { spreadOf } from '../spread'

export interface Copy {
  from: number
  to: number
}

export interface Flood {
  publisher: number
  /** The rank of each sender, from 1. It is empty until a node has broadcast. */
  ranks: ReadonlyMap<number, number>
  broadcasters: ReadonlySet<number>
  /** The first copies that came by broadcast. */
  copies: Copy[]
  /** The unicast hops, each with the share of its link that it has covered. */
  unicasts: (Copy & { u: number })[]
  silent: ReadonlySet<number>
  /** For each node without a copy, the latest copy that it has lost from each sender. */
  losses: ReadonlyMap<number, AirLoss[]>
  /** The frames that the losses refer to. */
  frames: readonly AirFrame[]
}

/** Times that differ by less are the same moment, because some messages round them, s. */
export const INSTANT_S = 1e-6
/** The line of a lost unicast ends at this share of its link. */
const LOST_AT = 0.8
/** The map has a sign on the failed node or link already. */
const SIGNED = ['dead-node', 'dead-link']

export const carries = ({ is_other }: AirFrame): boolean => !is_other

export const hasBroadcast = (air: Air | null | undefined): air is Air =>
  air?.frames.some((frame) => frame.to < 0 && carries(frame)) ?? false

export const framesAt = ({ frames }: Air, t: number): AirFrame[] =>
  frames.filter(({ start, end }) => start <= t + INSTANT_S && t <= end + INSTANT_S)

export function floodOf(air: Air, t = Infinity): Flood {
  const until = t + INSTANT_S
  const { senders, firstCopies, silent, needed } = spreadOf(air, until)
  const arrived = new Set(air.receptions.filter((one) => one.t <= until).map(({ frame }) => frame))
  const broadcasters = new Set<number>()
  const unicasts: Flood['unicasts'] = []
  air.frames.forEach((frame, k) => {
    const { sender: from, to, start, end } = frame
    if (start > until || !carries(frame)) return
    if (to < 0) broadcasters.add(from)
    else unicasts.push({ from, to, u: arrived.has(k) ? 1 : end > until ? 0.5 : LOST_AT })
  })
  const copies: Copy[] = []
  for (const [to, { frame }] of firstCopies) {
    const sent = air.frames[frame]
    if (sent && sent.to < 0) copies.push({ from: sent.sender, to })
  }
  const lost = needed.filter(({ reason }) => !SIGNED.includes(reason))
  const latest = new Map(lost.map((loss) => [`${loss.sender} ${loss.node}`, loss]))
  return {
    publisher: air.node,
    frames: air.frames,
    ranks: broadcasters.size ? senders : new Map(),
    broadcasters,
    copies,
    unicasts,
    silent: new Set(silent.keys()),
    losses: new Map(groupsOf([...latest.values()], ({ node }) => node).map((all) => [all[0].node, all])),
  }
}

/** Returns the flood of a publication whose frames are unknown. Some senders may be missing, so they get no ranks. */
export const sendersOnly = (publisher: number, senders: Iterable<number>): Flood => ({
  publisher,
  ranks: new Map(),
  broadcasters: new Set(senders),
  copies: [],
  unicasts: [],
  silent: new Set(),
  losses: new Map(),
  frames: [],
})

/** Returns the strongest rival of each loss if it is other traffic, and no lost copy comes from the same sender. */
export function rivalsOf({ frames }: Flood, losses: readonly AirLoss[]): Copy[] {
  const found = new Map<string, Copy>()
  for (const { node, rivals } of losses) {
    const rival = frames[rivals[0]?.frame ?? -1]
    if (rival?.is_other && rival.sender !== node)
      found.set(`${rival.sender} ${node}`, { from: rival.sender, to: node })
  }
  for (const { sender, node } of losses) found.delete(`${sender} ${node}`)
  return [...found.values()]
}

/** Returns the symbol and the words for a node's losses. Distant senders are often too weak, so other reasons come first. */
export function reasonOf(losses: readonly AirLoss[]): (typeof lossReasons)[number] {
  const main = losses.find(({ reason }) => reason !== 'fading') ?? losses[0]
  return lossReasons.find(({ reason }) => reason === main?.reason) ?? lossReasons[0]!
}
