/** Paints the nodes: with their names, or as symbols from cached sprites. After a change, repaints only the nodes concerned. */
import type { Box } from '../../util/box'
import { isVector } from '../paint'
import type { Grid } from '../grid'
import { BADGED, haloRadius, paintLack, paintNamed, paintRole, TRAIT } from '../named'
import { brokerColor, type Theme } from '../theme'
import type { Point } from '../types'
import { paintBadges, paintSymbol } from './badges'
import { namedInside } from './names'
import { DOTS, haloOf, LOOKS, reach, widestReach, type Scene } from './scene'

interface Sprite {
  /** A bitmap, since the browser would copy a canvas at every use. */
  image: ImageBitmap
  /** From the sprite's corner to its centre, CSS px. */
  half: number
}

const sprites = new Map<string, Sprite>()

/** Returns the cached bitmap of a node symbol. `broker` is the broker whose colour it has; -1: none. */
function sprite(look: number, r: number, theme: Theme, ratio: number, broker = -1): Sprite {
  const color = broker < 0 ? '' : brokerColor(theme, broker)
  const key = `${look}/${r}/${theme.version}/${ratio}/${color}`
  let s = sprites.get(key)
  if (!s) {
    if (sprites.size > 400) sprites.clear()
    const half = Math.ceil(reach(look, r) + 2)
    const side = Math.ceil(2 * half * ratio)
    const canvas = new OffscreenCanvas(side, side)
    const ctx = canvas.getContext('2d')!
    ctx.scale(ratio, ratio)
    paintSymbol(ctx, theme, look, r, half, half, color)
    sprites.set(key, (s = { image: canvas.transferToImageBitmap(), half }))
  }
  return s
}

const order: number[][] = LOOKS.map(() => [])

/** Paints the nodes `which` (all when null), with special nodes on top; `snap` puts them on whole device pixels. */
export function paintNodes(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  bounds: Box,
  which: readonly number[] | null,
  snap: boolean,
): void {
  const { world, look, sx, sy, traits } = scene
  const marked: number[] = []
  for (const list of order) list.length = 0
  const take = (v: number): void => {
    const x = sx[v]!
    const y = sy[v]!
    if (!(x > bounds.left - 40 && x < bounds.right + 40 && y > bounds.top - 40 && y < bounds.bottom + 40))
      return
    order[look[v]!]!.push(v)
    if (!scene.font && traits[v]! & (BADGED | TRAIT.special)) marked.push(v)
  }
  if (which) which.forEach(take)
  else for (let v = 0; v < world.n; v++) take(v)
  const at = (v: number): Point => ({ x: sx[v]!, y: sy[v]! })
  for (const v of marked) if (traits[v]! & TRAIT.special) paintRole(ctx, scene.theme, at(v), haloOf(scene, v))
  order.forEach((list, l) => {
    if (!list.length) return
    if (scene.font) paintNamedNodes(ctx, scene, list)
    else paintGlyphs(ctx, scene, list, l, snap)
  })
  for (const v of marked) paintLack(ctx, scene.theme, at(v), traits[v]!, scene.r)
}

function paintGlyphs(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  list: number[],
  look: number,
  snap: boolean,
): void {
  const { layout, theme, sx, sy } = scene
  const ratio = ctx.getTransform().a || 1
  // Sprites for quarter pixels of radius: finer steps cannot be told apart.
  const r = Math.round(Math.max(DOTS, scene.r) * 4) / 4
  const s = sprite(look, r, theme, ratio)
  const side = s.image.width / ratio
  const vector = isVector(ctx)
  for (const v of list) {
    const grown = layout.grown[v]!
    let x = sx[v]! - s.half
    let y = sy[v]! - s.half
    if (snap) {
      x = Math.round(x * ratio) / ratio
      y = Math.round(y * ratio) / ratio
    }
    if (vector) paintSymbol(ctx, theme, look, r, sx[v]!, sy[v]!, scene.serves[v] ? brokerColor(theme, v) : '')
    else if (grown < 1)
      ctx.drawImage(s.image, x + s.half * (1 - grown), y + s.half * (1 - grown), side * grown, side * grown)
    else ctx.drawImage(scene.serves[v] ? sprite(look, r, theme, ratio, v).image : s.image, x, y, side, side)
    if (scene.badge[v]) paintBadges(ctx, scene, v)
  }
}

function paintNamedNodes(ctx: CanvasRenderingContext2D, scene: Scene, list: number[]): void {
  const { theme, world, sx, sy, traits, serves, layout, badge } = scene
  for (const v of list) {
    const grown = layout.grown[v] ?? 1
    const r = scene.r * grown
    const name = grown === 1 && namedInside(scene, v) ? world.names[v]! : ''
    const broker = serves[v] ? brokerColor(theme, v) : undefined
    const size = { r, half: r, font: Math.min(scene.font, 1.2 * r) }
    paintNamed(ctx, theme, { x: sx[v]!, y: sy[v]! }, size, name, traits[v]!, broker)
    if (badge[v]) paintBadges(ctx, scene, v)
  }
}

/** Repaints only around `changed`: clears their squares and paints every node that touches them. */
export function repaintNodes(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  grid: Grid,
  bounds: Box,
  changed: readonly number[],
): void {
  const { camera, sx, sy, r } = scene
  const most = Math.ceil(1.1 * (scene.font ? haloRadius(r) + 4 : widestReach(r) + 2.5) + 2)
  const [kx, ky] = [camera.scale * camera.ax, camera.scale * camera.ay]
  const touched = new Set<number>()
  ctx.save()
  ctx.beginPath()
  for (const v of changed) {
    const left = Math.floor(sx[v]! - most)
    const top = Math.floor(sy[v]! - most)
    ctx.rect(left, top, 2 * most, 2 * most)
    const a = camera.worldAt(left - most, top - most)
    const pad = 4 * most
    grid.within(a.x, a.y, a.x + pad / kx, a.y + pad / ky, (i) => touched.add(i))
  }
  ctx.clip()
  ctx.clearRect(bounds.left, bounds.top, bounds.right - bounds.left, bounds.bottom - bounds.top)
  paintNodes(ctx, scene, bounds, [...touched], true)
  ctx.restore()
}
