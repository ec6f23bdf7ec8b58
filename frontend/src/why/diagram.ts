/** Lays out the message diagram, which has a row for each node, time to the right, and an arrow for each message. */
import { distanceToSegment } from '../canvas/grid'
import { minBy, range, sortBy } from '../util/lists'
import type { MessageHop } from '../wire/messages.gen'

export interface Arrow {
  /** The index of its message. */
  hop: number
  from: readonly [number, number]
  to: readonly [number, number]
}

const ARRIVED: ReadonlySet<string> = new Set(['delivered', 'duplicate', 'passed-on', 'ignored', 'on-its-way'])

export const isLost = ({ outcome }: MessageHop): boolean => !ARRIVED.has(outcome)

/** Returns the indices of the messages in the order of sending. */
const bySending = (hops: readonly MessageHop[]): number[] => sortBy(range(hops.length), (k) => hops[k]!.start)

/** Returns the nodes that take part, each below the node that it heard first, so that arrows are short. */
export function nodesOf(hops: readonly MessageHop[]): string[] {
  const below = new Map<string, string[]>()
  const first: string[] = []
  for (const k of bySending(hops)) {
    const { sender, receiver } = hops[k] as MessageHop
    if (!below.has(sender)) first.push(sender)
    const heard = below.get(sender) ?? []
    below.set(sender, heard)
    if (receiver === null || below.has(receiver)) continue
    heard.push(receiver)
    below.set(receiver, [])
  }
  const found: string[] = []
  const waiting = first.toReversed()
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    found.push(node)
    waiting.push(...(below.get(node) ?? []).toReversed())
  }
  return found
}

/** Returns the indices of a message and of all messages that led to it, the earliest first. */
export function causes(hops: readonly MessageHop[], hop: number | null): number[] {
  const found: number[] = []
  for (let k = hop; k !== null; k = hops[k]?.parent ?? null) found.unshift(k)
  return found
}

/** Returns the arrows. `x` and `y` map a time and a node to coordinates. A broadcast in transit has no arrow. */
export function arrowsOf(
  hops: readonly MessageHop[],
  x: (t: number) => number,
  y: (node: string) => number,
): Arrow[] {
  return hops.flatMap(({ sender, receiver, start, end }, hop) =>
    receiver === null
      ? []
      : [{ hop, from: [x(start), y(sender)] as const, to: [x(end ?? start), y(receiver)] as const }],
  )
}

/** Returns the arrow closest to a point, or null if none is within `most` pixels. */
export function nearest(arrows: readonly Arrow[], px: number, py: number, most = 12): Arrow | null {
  const distance = ({ from, to }: Arrow): number => distanceToSegment(px, py, ...from, ...to)
  const best = minBy(arrows, distance)
  return best && distance(best) < most ? best : null
}

const HEAD = 5

/** The lines of arrows with their heads, as the path of an SVG. */
export function pathOf(arrows: readonly Arrow[]): string {
  return arrows
    .map(({ from, to }) => {
      const angle = Math.atan2(to[1] - from[1], to[0] - from[0])
      const barb = (turn: number): string =>
        `M${to}l${-HEAD * Math.cos(angle + turn)} ${-HEAD * Math.sin(angle + turn)}`
      return `M${from}L${to}${barb(0.45)}${barb(-0.45)}`
    })
    .join('')
}

/** Returns the message that an arrow key leads to: the next or previous message, its cause, or its first effect. */
export function step(hops: readonly MessageHop[], hop: number | null, key: string): number | null {
  const order = bySending(hops)
  if (hop === null) return order[0] ?? null
  const place = order.indexOf(hop)
  const targets: Record<string, number | null | undefined> = {
    ArrowRight: order[place + 1],
    ArrowLeft: order[place - 1],
    ArrowUp: hops[hop]?.parent,
    ArrowDown: order.find((k) => hops[k]?.parent === hop),
  }
  return key in targets ? (targets[key] ?? hop) : null
}
