/** Paints the healing region: an outlined union of discs around its nodes. */
import { hasFailed } from '../failures'
import { circle, lineBetween } from '../pen'
import { LinkKind } from '../tree'
import type { Scene } from './scene'

const RIM = 1.25
/** Smallest connected group that gets a region, unless there is no larger one. */
const CLUSTER = 4

/** Radius of the disc around one node, px. */
const discRadius = (r: number): number => Math.max(7, Math.min(40, r * 3.9))

export function paintHealingRegion(ctx: CanvasRenderingContext2D, scene: Scene): void {
  const { theme, world, sx, sy, r } = scene
  const radius = discRadius(r)
  const discs = clustered(scene)
  const bridges: number[] = []
  for (let k = 0; k < world.m; k++)
    if (discs[world.from[k]!] && discs[world.to[k]!] && !hasFailed(scene, k) && near(scene, k, radius * 3.4))
      bridges.push(k)
  ctx.lineCap = 'round'
  // Paint all outlines first; the fill then covers those inside.
  for (const [fill, grow] of [
    [theme.color.wrong, RIM],
    [theme.color['wrong-soft'], 0],
  ] as const) {
    ctx.fillStyle = ctx.strokeStyle = fill
    ctx.lineWidth = radius * 1.35 + 2 * grow
    for (const k of bridges) {
      ctx.beginPath()
      lineBetween(ctx, scene, world.from[k]!, world.to[k]!)
      ctx.stroke()
    }
    for (let v = 0; v < world.n; v++) {
      if (!discs[v]) continue
      circle(ctx, sx[v]!, sy[v]!, radius + grow)
      ctx.fill()
    }
  }
}

/** Marks the nodes of the healing region that are in connected groups of at least CLUSTER, or all if there are fewer. */
export function clustered({ world, region, kind }: Pick<Scene, 'world' | 'region' | 'kind'>): Uint8Array {
  const group = Int32Array.from({ length: world.n }, (_, v) => v)
  /** Returns the representative of a node's group (union-find). */
  const top = (v: number): number => {
    while (group[v] !== v) v = group[v] = group[group[v]!]!
    return v
  }
  for (let k = 0; k < world.m; k++) {
    const [a, b] = [world.from[k]!, world.to[k]!]
    if (region[a] && region[b] && kind[k] !== LinkKind.dead) group[top(a)] = top(b)
  }
  const size = new Int32Array(world.n)
  let total = 0
  for (let v = 0; v < world.n; v++)
    if (region[v]) {
      size[top(v)]!++
      total++
    }
  return region.map((inside, v) => (inside && (total < CLUSTER || size[top(v)]! >= CLUSTER) ? 1 : 0))
}

/** Whether link `k` is shorter than `distance` px on the screen. */
function near({ world, sx, sy }: Scene, k: number, distance: number): boolean {
  const a = world.from[k]!
  const b = world.to[k]!
  return Math.hypot(sx[a]! - sx[b]!, sy[a]! - sy[b]!) < distance
}
