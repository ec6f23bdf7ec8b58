/** Shows on the map what an arc of the ring means: the nodes of its interval, and the nodes that got a duplicate. */
import { linkBetween } from '../failures'
import type { Shade } from '../map/painter'
import { haloOf } from '../map/scene'
import { sheetOf } from '../map/sheet'
import { FEW_POSITIONS } from '../overlay/circle'
import { along } from '../overlay/curve'
import { circle, fill, line, polyline, stroke, strokeCurves } from '../pen'
import { writeLabel } from '../sketch/labels'
import { mix } from '../theme'
import { isCopy, isOn, positionsIn, revisitsNodes, type Arc, type Spread } from './arcs'

const MOST_LABELS = 3
const HEAD = [1, 0, -1, 0.8, -1, -0.8]

/**
 * Returns the ends of the interval to shade, or undefined if it has no node or is no area of the map. For a copy that has
 * left its sender's interval, it is the interval that the sender had to serve.
 */
export function shadedBy({ of }: Spread, arc: Arc): [start: number, end: number] | undefined {
  if (revisitsNodes(of)) return undefined
  const { start, end } = isCopy(arc) ? arc.copy : arc.gap
  const given = isCopy(arc) && arc.copy.fault === 'left' ? of.copies[arc.copy.parent] : undefined
  const ends: [number, number] =
    given && isOn(of, given.goal, given.end) ? [given.goal, given.end] : [start, end]
  return positionsIn(of, ...ends).some((p) => of.owners[p]! >= 0) ? ends : undefined
}

export function shadeOf(spread: Spread, arc: Arc): Shade {
  const { of } = spread
  const ends = shadedBy(spread, arc)
  const faulty = isCopy(arc) && arc.copy.fault ? arc : undefined
  const held = ends ? positionsIn(of, ...ends).map((p) => of.owners[p]!) : []
  const nodes = faulty?.copy.fault === 'left' && ends ? [faulty.copy.sender, ...held] : held
  return {
    below(ctx, scene) {
      const { sx, sy, world, theme, r, font } = scene
      const ink = theme.color[isCopy(arc) ? 'pub' : arc.isAmber ? 'wrong' : 'ghost']
      ctx.beginPath()
      nodes.forEach((v, k) => {
        if (!Number.isFinite(sx[v])) return
        const before = nodes[k - 1] ?? -1
        const w = before >= 0 && before < world.n && linkBetween(world, v, before) >= 0 ? before : v
        // A line without length would not be painted.
        line(ctx, sx[v]!, sy[v]!, sx[w]! + 0.1, sy[w]!)
      })
      // The shade of a few nodes must reach beyond their halos, or it would be hidden.
      const halos =
        nodes.length > FEW_POSITIONS
          ? []
          : nodes.filter((v) => Number.isFinite(sx[v])).map((v) => haloOf(scene, v))
      const width = font ? 3.4 * r + 6 : 2 * Math.max(r, ...halos) + 12
      ctx.lineCap = 'round'
      stroke(ctx, mix(ink, theme.color.paper, font ? 0.2 : 0.6), width + 2.4)
      stroke(ctx, mix(ink, theme.color.paper, 0.88), width)
    },
    above(ctx, scene, taken) {
      if (!faulty) return []
      const sheet = sheetOf(scene)
      const { color } = scene.theme
      const [a, b] = [faulty.copy.sender, faulty.copy.receiver].map((v) => sheet.anchorsOf(v)[0])
      if (a && b) {
        // The arrow bends away from the link, which another copy may have taken.
        const c = { x: (a.x + b.x) / 2 + 0.3 * (b.y - a.y), y: (a.y + b.y) / 2 - 0.3 * (b.x - a.x) }
        const rim = ({ x, y, r }: typeof a): { x: number; y: number } => {
          const share = Math.min(0.8, r / (Math.hypot(c.x - x, c.y - y) || 1))
          return { x: x + (c.x - x) * share, y: y + (c.y - y) * share }
        }
        const curve = { a: rim(a), b: rim(b), c }
        strokeCurves(ctx, [curve], color.wrong, 3)
        const { x, y, angle } = along(curve, 0.6)
        ctx.beginPath()
        polyline(ctx, HEAD, x, y, angle, 6.5)
        fill(ctx, color['wrong-ink'])
      }
      const boxes = [...taken]
      faulty.doubled.forEach((v, k) => {
        const [at] = sheet.anchorsOf(v)
        if (!at) return
        circle(ctx, at.x, at.y, haloOf(scene, v))
        stroke(ctx, color.wrong, 3)
        const label = { text: 'got a duplicate', ink: 'wrong-ink', framed: true } as const
        const box = k < MOST_LABELS && writeLabel(ctx, sheet, at, label, boxes, [])
        if (box) boxes.push(box)
      })
      return boxes.slice(taken.length)
    },
  }
}
