/** The message diagram: a row a node, time to the right, an arrow a message. */
import { distanceToSegment } from '../canvas/grid'
import { minBy, range, sortBy } from '../util/lists'
import type { MessageHop } from '../wire/messages.gen'

export interface Arrow {
  /** Its place in the list of messages. */
  hop: number
  from: readonly [number, number]
  to: readonly [number, number]
}

const ARRIVED: ReadonlySet<string> = new Set(['delivered', 'duplicate', 'passed-on', 'ignored', 'on-its-way'])

export const isLost = ({ outcome }: MessageHop): boolean => !ARRIVED.has(outcome)

/** The places of the messages by the time they were sent. */
const bySending = (hops: readonly MessageHop[]): number[] => sortBy(range(hops.length), (k) => hops[k]!.start)

/** The nodes that take part, each below the one that it heard first, so that arrows are short. */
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

/** A message and all that led to it, the first one first. */
export function causes(hops: readonly MessageHop[], hop: number | null): number[] {
  const found: number[] = []
  for (let k = hop; k !== null; k = hops[k]?.parent ?? null) found.unshift(k)
  return found
}

/** Where the arrows are; `x` and `y` place a time and a node. A message to all that is on its way has none. */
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

/** The arrow closest to a point, if it is as close as this. */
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

/** The message that an arrow key leads to: the next or previous one, what caused this one, or what it caused. */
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
