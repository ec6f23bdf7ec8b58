/** Draws a Chord circle: peers in the order of their hashes, a link from each to the next, and fingers farther ahead. */
import { contactsOf } from '../../run/model'
import { hasFailed, linkBetween } from '../failures'
import { circle, stroke, strokeCurves } from '../pen'
import { Circle } from './circle'
import type { Curve } from './curve'
import type { Drawing, Overlay, Scene } from './drawing'
import { HEIGHT, widthOfNames } from './nodes'

/** Positions on the circle are given in units of 1 / WHOLE of a turn. */
const WHOLE = 1 << 20
/** Room for a peer without its name, px. */
const DOT = 13

export const CHORD: Overlay = { ends: 'peers', draw }

/** Lays out the peers on the circle. */
function draw(scene: Scene): Drawing {
  const { state, nodes, theme, wrongMask, box } = scene
  const order = nodes.toSorted((a, b) => state.place[a]! - state.place[b]!)
  const half = Math.min(box.right - box.left, box.bottom - box.top) / 2
  // Few peers on a large circle get more room each, and so larger marks.
  const spare = Math.max(1, Math.min(2.8, (3.4 * half) / (order.length * widthOfNames(scene)), half / 70))
  const [names, height] = [spare * widthOfNames(scene), spare * HEIGHT]
  // Long names are not written, and must not use up the circle.
  const fits = names < half
  const g = new Circle(
    (box.left + box.right) / 2,
    (box.top + box.bottom) / 2,
    Math.max(4, half - (fits ? names : DOT) / 2 - 4),
    1,
  )
  const places = order.map((v) => state.place[v]! / WHOLE)
  const around = 2 * Math.PI * g.radius
  // Side by side names need their width, one above the other their height.
  const forNames = (turn: number): number => {
    const [dx, dy] = [Math.abs(Math.sin(g.angle(turn))), Math.abs(Math.cos(g.angle(turn)))]
    return Math.min(names / dx, height / dy) / around
  }
  const named = fits && order.reduce((sum, _, i) => sum + forNames(i / order.length), 0) < 0.9
  const dot = Math.min(DOT / around, 0.9 / order.length)
  const turns = spread(places, named ? forNames : () => dot)
  const rank = new Map(order.map((v, i) => [v, i]))
  const seats: Drawing['seats'][number][] = []
  order.forEach((node, i) => (seats[node] = { node, ...g.at(turns[i]!) }))
  const curve: Drawing['curve'] = (from, to) => {
    const [a, b] = [rank.get(from)!, rank.get(to)!]
    const apart = Math.abs(a - b)
    const areNext = apart === 1 || apart === order.length - 1
    return areNext ? g.arc(turns[a]!, turns[b]!) : g.chord(turns[a]!, turns[b]!)
  }
  /** The links from a node to the next peer, or to its fingers. */
  const links = (v: number, which: 'next' | 'fingers'): Curve[] => {
    const [next = -1, ...fingers] = new Set(contactsOf(state, v))
    return (which === 'next' ? [next] : fingers)
      .filter((w) => w !== v && seats[w] && seats[v] && !hasFailed(scene, linkBetween(scene.world, v, w)))
      .map((w) => curve(v, w))
  }
  return {
    seats,
    room: named ? { width: names, height } : { width: DOT, height: DOT },
    order,
    curve,
    paintGround(ctx) {
      circle(ctx, g.cx, g.cy, g.radius)
      stroke(ctx, theme.color['line-2'], 1, [2, 4])
      ctx.globalAlpha = 0.5
      strokeCurves(
        ctx,
        nodes.flatMap((v) => links(v, 'fingers')),
        theme.color.chord,
        0.8,
      )
      ctx.globalAlpha = 1
      for (const wrong of [false, true]) {
        const some = nodes.filter((v) => ((state.flags[v]! & wrongMask) !== 0) === wrong)
        strokeCurves(
          ctx,
          some.flatMap((v) => links(v, 'next')),
          theme.color[wrong ? 'wrong' : 'ink'],
          1.8,
        )
      }
    },
    paintFocus(ctx, { node }) {
      if (node >= 0) strokeCurves(ctx, links(node, 'fingers'), theme.color.ink, 1.6)
    },
  }
}

/** Returns ordered positions on a circle of length 1, moved apart where they are closer than `needed` there. */
export function spread(places: readonly number[], needed: (turn: number) => number): number[] {
  const turns = [...places]
  const n = turns.length
  if (n < 2) return turns
  for (let round = 0; round < 200; round++) {
    let most = 0
    for (let i = 0; i < n; i++) {
      const j = (i + 1) % n
      const gap = turns[j]! - turns[i]! + (j ? 0 : 1)
      const short = needed(turns[i]! + gap / 2) - gap
      if (short <= 1e-4) continue
      turns[i]! -= short / 2
      turns[j]! += short / 2
      most = Math.max(most, short)
    }
    if (!most) break
  }
  return turns
}
