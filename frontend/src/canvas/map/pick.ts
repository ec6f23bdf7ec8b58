/** Finds the node or link at a point of the map. */
import { isAlive } from '../failures'
import { distanceToSegment, nearest, type Grid } from '../grid'
import { LinkKind } from '../tree'
import type { Hit, Point, Via } from '../types'
import type { Scene } from './scene'

/** Returns the node near (x, y), or else the link, or null. Touch has a larger tolerance. */
export function pickAt(scene: Scene, grid: Grid, x: number, y: number, via: Via): Hit | null {
  const { camera } = scene
  const at = camera.worldAt(x, y)
  const reach = Math.max(via === 'touch' ? 22 : 9, scene.r + 5)
  const node = grid.nearest(at.x, at.y, reach, camera.scale * camera.ax, camera.scale * camera.ay)
  if (node >= 0 && !scene.world.removed?.has(node)) return { node }
  const link = nearestLink(scene, x, y, via === 'touch' ? 14 : scene.font ? 8 : 5)
  return link >= 0 ? { link } : null
}

function nearestLink({ world, sx, sy, kind }: Scene, x: number, y: number, reach: number): number {
  const distance = (k: number): number => {
    const [a, b] = [world.from[k]!, world.to[k]!]
    return kind[k] === LinkKind.away ? Infinity : distanceToSegment(x, y, sx[a]!, sy[a]!, sx[b]!, sy[b]!)
  }
  return nearest(world.m, distance, reach)
}

/** The working node that is nearest to a point, among the nodes that are `eligible`; -1: none. */
export const nearestNode = (
  { state, sx, sy }: Pick<Scene, 'state' | 'sx' | 'sy'>,
  { x, y }: Point,
  eligible: (v: number) => boolean = () => true,
): number =>
  nearest(sx.length, (v) =>
    isAlive(state, v) && eligible(v) ? Math.hypot(sx[v]! - x, sy[v]! - y) : Infinity,
  )
