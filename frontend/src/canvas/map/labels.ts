/** Paints names, and rings around hovered, selected and focused nodes. */
import type { Box } from '../../util/box'
import type { Grid } from '../grid'
import type { Hop } from '../paths'
import { isVector } from '../paint'
import { BADGED, missedOf, TRAIT } from '../named'
import { circle, stroke, writeWithHalo } from '../pen'
import { boxAround, distanceTo, overlap } from '../room'
import type { Canvas2D, Ink, Theme } from '../theme'
import { namesWrong, SUBSCRIBER, type Name } from './names'
import { haloOf, reachOf, widestReach, type Scene } from './scene'
import { discOf } from './wrongNodes'

/** Space (px) between a name and the edge of the picture. */
const EDGE = 8
/** In a crowd, a name moves away from its node by one of these distances (px) if it then covers no node. */
const FAR = [16, 32, 52, 76, 104, 136, 172, 220, 280]
const DIRECTIONS = 24
/** A name keeps its position unless another position costs this much less. */
const KEEP = 7

/** The position of a label, relative to its node. */
interface Place {
  dx: number
  dy: number
  align: CanvasTextAlign
  /** How much further from the node the label is than usual, px. A line then leads to the name. */
  far?: number
  /** The name would cover a node or another name there. */
  covers?: boolean
}

/** Chooses positions for the labels of nodes, and keeps them while the picture moves. */
export class Labels {
  private places = new Map<number, Place & { width: number }>()
  private lastFailed: number | undefined

  /** Forgets the positions of the labels, so that they are chosen again. */
  replace(): void {
    this.places.clear()
  }

  /** Paints the labels, and returns the boxes that are now occupied. With `choose`, all positions are chosen again. */
  paint(
    ctx: CanvasRenderingContext2D,
    scene: Scene,
    labels: readonly Name[],
    grid: Grid,
    path: readonly Pick<Hop, 'from' | 'to'>[],
    choose: boolean,
    notes: readonly Box[],
  ): Box[] {
    const taken = [...keptFree(scene), ...notes]
    // The sign of a failed node is larger than the node.
    choose ||= scene.failed[0] !== this.lastFailed
    this.lastFailed = scene.failed[0]
    for (const label of labels) {
      const x = scene.sx[label.node]!
      const y = scene.sy[label.node]!
      if (x < -20 || y < -20 || x > scene.camera.width + 20 || y > scene.camera.height + 20) continue
      const { name, ink } = label
      const font = `${label.weight} ${label.size}px ${scene.theme.sans}`
      const plain = `${ink === 'ink-2' || (ink === 'pub' && !name) ? 400 : 600} ${label.size}px ${scene.theme.sans}`
      ctx.font = font
      const nameWidth = ctx.measureText(name).width
      ctx.font = plain
      const caption = name && label.caption ? ` ${label.caption}` : label.caption
      const width = nameWidth + (caption ? ctx.measureText(caption).width : 0)
      let place = this.places.get(label.node)
      // A name that has gained a caption, or has reached the edge, would be pushed back over its node.
      const kept = place && boxOf(x, y, place, width, label.size)
      const isPushed = kept && inside(kept, scene.camera.width).left !== kept.left
      if (!place || choose || place.width !== width || isPushed)
        place = { ...this.choose(scene, label, width, taken, grid, path, place), width }
      this.places.set(label.node, place)
      if (place.covers && label.optional) continue
      const box = inside(boxOf(x, y, place, width, label.size), scene.camera.width)
      taken.push(box)
      if (place.far) paintLeader(ctx, scene, label.node, box)
      const base = y + place.dy
      if (name) write(ctx, scene, name, box.left, base, font, ink === 'ink-2' ? 'ink' : ink)
      if (caption) write(ctx, scene, caption, box.left + nameWidth, base, plain, ink)
    }
    return taken
  }

  /** Returns the position for a label that covers the fewest nodes, links and other labels. */
  private choose(
    scene: Scene,
    label: Name,
    width: number,
    taken: readonly Box[],
    grid: Grid,
    path: readonly Pick<Hop, 'from' | 'to'>[],
    before?: Place,
  ): Place {
    const { sx, sy, camera } = scene
    const x = sx[label.node]!
    const y = sy[label.node]!
    const haloed = scene.font > 0 || scene.traits[label.node]! & (BADGED | TRAIT.special)
    const disc = !scene.font && namesWrong(scene) && scene.wrong.nodes.includes(label.node)
    const gap = disc
      ? discOf(scene, label.node) + 3
      : haloed
        ? haloOf(scene, label.node) + (scene.traits[label.node]! & (TRAIT.special | TRAIT.publisher) ? 8 : 3)
        : reachOf(scene, label.node) + (label.size > 12 ? 8 : 4)
    const { from, to } = scene.world
    const links = [...from.keys()]
      .filter((k) => from[k] === label.node || to[k] === label.node)
      .map((k) => ({ from: from[k]!, to: to[k]! }))
    const margin = scene.font ? scene.r + 2 : widestReach(scene.r)
    let best: Place = { dx: gap, dy: 4, align: 'left' }
    let least = Infinity
    // Among symbols the publisher is hard to find, so its name moves out of a crowd instead of being left out.
    const staysNear = label.optional && (scene.font > 0 || label.ink !== 'pub')
    for (const place of candidates(gap, scene.font > 0, label.size)) {
      let cost = place.far ? 10 + place.far / 8 : 0
      if (cost - KEEP >= least || (staysNear && place.far)) break
      const wanted = boxOf(x, y, place, width, label.size)
      const box = inside(wanted, camera.width)
      if (box.left !== wanted.left) cost += 8
      let covered = box.top < 4 || box.bottom > camera.height - 4 ? 3 : 0
      for (const t of taken) if (overlap(box, t)) covered += 2
      const a = camera.worldAt(box.left - margin, box.top - margin)
      const b = camera.worldAt(box.right + margin, box.bottom + margin)
      grid.within(a.x, a.y, b.x, b.y, (i) => {
        const away = Math.max(box.left - sx[i]!, sx[i]! - box.right, box.top - sy[i]!, sy[i]! - box.bottom)
        const space = i === label.node ? away : away - reachOf(scene, i) + HALO
        if (Math.min(away, space) < 0) covered += i === label.node ? 5 : 1
        else if (space < HALO && i !== label.node) cost += 6
      })
      // A caption without a name or a line belongs to the node that is nearest to it.
      if (scene.font && !label.name && !place.far) {
        const misleads = isNearerToAnother(scene, grid, label.node, box)
        if (misleads) cost += 20
        if (label.caption === SUBSCRIBER) {
          const middle = boxAround({ x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 }, 0)
          const isAstray = misleads || isNearerToAnother(scene, grid, label.node, middle)
          // In a row with another label, the word would continue that label, as in "4th subscriber".
          const row = { ...box, left: box.left - label.size, right: box.right + label.size }
          const continues = taken.some((t) => overlap(row, t) && t.top < middle.top && middle.top < t.bottom)
          if (isAstray || continues || links.some((link) => crosses(scene, link, box))) covered++
        }
      }
      if (place.far && covered) continue
      cost += 40 * covered
      for (const hop of path.slice(-120)) if (crosses(scene, hop, box)) cost += 3
      for (const link of links) if (crosses(scene, link, box)) cost += 3
      const same = before && before.dx === place.dx && before.dy === place.dy && before.align === place.align
      if (same) cost -= KEEP
      if (cost < least) {
        least = cost
        best = { ...place, covers: covered > 0 }
      }
    }
    return best
  }
}

/** Whether another node is nearer to a label's box than the label's own `node`. */
export function isNearerToAnother(
  { sx, sy, camera }: Pick<Scene, 'sx' | 'sy'> & { camera: Pick<Scene['camera'], 'worldAt'> },
  grid: Pick<Grid, 'within'>,
  node: number,
  box: Box,
): boolean {
  const { left, top, right, bottom } = box
  const distance = (v: number): number => distanceTo(box, { x: sx[v]!, y: sy[v]! })
  const own = distance(node)
  const [a, b] = [camera.worldAt(left - own, top - own), camera.worldAt(right + own, bottom + own)]
  let found = false
  grid.within(a.x, a.y, b.x, b.y, (v) => void (found ||= distance(v) < own))
  return found
}

/** Returns the boxes below missed subscribers, which stay free because the web UI puts its buttons there. */
export function keptFree(scene: Scene): Box[] {
  return missedOf(scene.marked, 12).map((v) => {
    const [x, top] = [scene.sx[v]!, scene.sy[v]! + haloOf(scene, v)]
    return { left: x - 48, right: x + 48, top, bottom: top + 26 }
  })
}

/** Returns the possible positions of a label, the nearest first. With `below`, the position below the node is preferred. */
function candidates(gap: number, below: boolean, size: number): Place[] {
  const near = gap * 0.7
  const under = { dx: 0, dy: gap + Math.max(10, size), align: 'center' } as const
  return [
    ...(below ? [under] : []),
    { dx: gap, dy: 4, align: 'left' },
    { dx: -gap, dy: 4, align: 'right' },
    { dx: 0, dy: -gap, align: 'center' },
    under,
    { dx: near, dy: -near, align: 'left' },
    { dx: -near, dy: near + 9, align: 'right' },
    { dx: -near, dy: -near, align: 'right' },
    { dx: near, dy: near + 9, align: 'left' },
    ...FAR.flatMap((far) =>
      Array.from({ length: DIRECTIONS }, (_, i): Place => {
        const angle = (2 * Math.PI * i) / DIRECTIONS
        const [u, v] = [Math.cos(angle), Math.sin(angle)]
        const align = u > 0.1 ? 'left' : u < -0.1 ? 'right' : 'center'
        return { dx: (gap + far) * u, dy: (gap + far + 5) * v + 4, align, far }
      }),
    ),
  ]
}

/** Paints a frame around a name, and a line from there to its node. */
function paintLeader(ctx: CanvasRenderingContext2D, scene: Scene, node: number, box: Box): void {
  const { color } = scene.theme
  const [x, y] = [scene.sx[node]!, scene.sy[node]!]
  const [left, right] = [box.left - HALO, box.right + HALO]
  const dx = Math.max(left, Math.min(right, x)) - x
  const dy = Math.max(box.top, Math.min(box.bottom, y)) - y
  const start = Math.min(1, (reachOf(scene, node) - 2) / Math.hypot(dx, dy))
  ctx.beginPath()
  ctx.moveTo(x + start * dx, y + start * dy)
  ctx.lineTo(x + dx, y + dy)
  ctx.roundRect(left, box.top, right - left, box.bottom - box.top, HALO)
  ctx.fillStyle = color.paper
  ctx.fill()
  stroke(ctx, color.ink, 1.2)
}

/** Returns the box of a label for the node at (x, y). */
function boxOf(x: number, y: number, place: Place, width: number, size: number): Box {
  const left = x + place.dx - (place.align === 'right' ? width : place.align === 'center' ? width / 2 : 0)
  const top = y + place.dy - size
  return { left, top, right: left + width, bottom: top + size + 4 }
}

/** Returns the box, moved sideways into a picture of this width. */
function inside(box: Box, width: number): Box {
  const by = Math.max(EDGE - box.left, Math.min(0, width - EDGE - box.right))
  return { ...box, left: box.left + by, right: box.right + by }
}

/** Whether the line of a hop runs through a box. */
function crosses({ sx, sy }: Scene, hop: Pick<Hop, 'from' | 'to'>, box: Box): boolean {
  const [x0, y0] = [sx[hop.from]!, sy[hop.from]!]
  const [dx, dy] = [sx[hop.to]! - x0, sy[hop.to]! - y0]
  for (let u = 0; u <= 1; u += 0.04) {
    const [x, y] = [x0 + dx * u, y0 + dy * u]
    if (x > box.left && x < box.right && y > box.top && y < box.bottom) return true
  }
  return false
}

const written = new Map<string, { image: ImageBitmap; ascent: number }>()
const HALO = 3

/** Writes left-aligned text with a halo directly on a context. */
function writeOn(
  ctx: Canvas2D,
  { color }: Theme,
  text: string,
  x: number,
  y: number,
  font: string,
  ink: Ink,
): void {
  ctx.font = font
  ctx.textAlign = 'left'
  ctx.textBaseline = 'alphabetic'
  writeWithHalo(ctx, text, x, y, color[ink], color.paper)
}

/** Writes text from a cached bitmap, since text is expensive in every frame. */
function write(
  ctx: CanvasRenderingContext2D,
  { theme }: Scene,
  text: string,
  x: number,
  y: number,
  font: string,
  ink: Ink,
): void {
  if (isVector(ctx)) return writeOn(ctx, theme, text, x, y, font, ink)
  const ratio = ctx.getTransform().a || 1
  const key = `${text}/${font}/${ink}/${theme.version}/${ratio}`
  let w = written.get(key)
  if (!w) {
    if (written.size > 200) written.clear()
    ctx.font = font
    // The ascent is measured from the current baseline, which another painter may have changed.
    ctx.textBaseline = 'alphabetic'
    const size = ctx.measureText(text)
    const ascent = Math.ceil(size.actualBoundingBoxAscent) + HALO
    const width = Math.ceil(size.width) + 2 * HALO
    const height = ascent + Math.ceil(size.actualBoundingBoxDescent) + HALO
    const canvas = new OffscreenCanvas(Math.ceil(width * ratio), Math.ceil(height * ratio))
    const c = canvas.getContext('2d')!
    c.scale(ratio, ratio)
    writeOn(c, theme, text, HALO, ascent, font, ink)
    written.set(key, (w = { image: canvas.transferToImageBitmap(), ascent }))
  }
  const left = Math.round((x - HALO) * ratio) / ratio
  const top = Math.round((y - w.ascent) * ratio) / ratio
  ctx.drawImage(w.image, left, top, w.image.width / ratio, w.image.height / ratio)
}

/** Paints rings around the hovered and the selected node, and a second ring while the picture has the keyboard focus. */
export function paintRings(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  hovered: number,
  selected: number,
  focused: boolean,
): void {
  const { sx, sy, theme } = scene
  const ring = (v: number, radius: number, color: string, width: number): void => {
    circle(ctx, sx[v]!, sy[v]!, radius)
    stroke(ctx, color, width)
  }
  if (hovered >= 0 && hovered !== selected) ring(hovered, haloOf(scene, hovered), theme.color.focus, 1.4)
  if (selected < 0) return
  const radius = haloOf(scene, selected) + (scene.traits[selected]! & TRAIT.special ? 4 : 0)
  if (!scene.font) ring(selected, radius, theme.color.paper, 5)
  ring(selected, radius, theme.color.focus, 2.4)
  if (focused) ring(selected, radius + 4, theme.color.ink, 1.4)
}
