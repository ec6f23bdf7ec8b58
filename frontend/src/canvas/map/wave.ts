/**
 * Paints the healing wave below the nodes: a thin amber circle around each node that is wrong only in an upper layer. A
 * node that has become correct gets a green flash and then a tint, darker the longer it took. Where nodes are only dots,
 * squares replace both.
 */
import { FLAG, type State } from '../../run/model'
import { isBlocked } from '../failures'
import { waitRadius } from '../named'
import { DOTS, reachOf, type Scene } from './scene'

/** The duration of the green flash in virtual s; at high speeds, in real seconds. */
const FLASH_S = 0.9
/** The tint stays this long after all nodes have become correct, virtual s. The start-up leaves no tint. */
const TINT_S = 12

/** The duration of the green flash at this speed, virtual s. */
const flashLength = (speed: number): number => FLASH_S * Math.max(1, speed)

/** Whether some node has its green flash, or its tint if tints are painted. */
export const hasGreen = (
  { healing: { learnedAt, since } }: State,
  now: number,
  speed: number,
  hasTints: boolean,
): boolean =>
  learnedAt.some((at) => at >= 0 && at <= now && (now - at < flashLength(speed) || (hasTints && since > 0)))

export interface WaveState {
  /** Opacity of the tints, 0 … 1; below 0: there is nothing to paint. */
  tint: number
  /** The wave is animated, so it must be repainted in every frame. */
  moving: boolean
}

/** Returns the opacity of the healing wave at `now`, and whether the wave is animated. */
export function waveState({ state, walks, quiet, r }: Scene, now: number, speed: number): WaveState {
  // A mobile network always has some wrong nodes, so it shows no wave.
  if (walks || quiet) return { tint: -1, moving: false }
  let latest = -1
  for (const at of state.healing.learnedAt) latest = Math.max(latest, at)
  if (latest === Infinity) return { tint: 1, moving: r >= DOTS }
  const left = latest < 0 ? -1 : latest + flashLength(speed) + TINT_S - now
  // A node that is wrong only above the ring keeps its amber mark after the wave has faded.
  const faded = state.flags.some((f) => f & FLAG.anyWrong && !(f & state.healing.place)) ? 0 : -1
  if (r < DOTS) return { tint: left > TINT_S ? 1 : faded, moving: false }
  return { tint: left < 0 ? faded : Math.min(1, left / 2), moving: left > TINT_S || (left > 0 && left < 2) }
}

export function paintWave(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  now: number,
  speed: number,
  tint: number,
  reducedMotion: boolean,
): void {
  const { state, sx, sy, theme, r, font } = scene
  const { healing, flags } = state
  const around = (v: number): number => (font ? waitRadius(r) : Math.max(r * 2, reachOf(scene, v) + 0.5))
  const lasts = flashLength(speed)
  paintNews(ctx, scene)
  const nodes = visibleNodes(scene)
  // A node that is wrong in a lower layer has a mark of its own.
  const waiting = nodes.filter((v) => flags[v]! & FLAG.anyWrong && !(flags[v]! & healing.place))
  const correct = nodes.filter((v) => !(flags[v]! & FLAG.anyWrong))
  if (r < DOTS) {
    const flashing = correct.filter(
      (v) => healing.learnedAt[v]! >= Math.max(0, now - lasts) && healing.learnedAt[v]! <= now,
    )
    paintSquares(ctx, scene, waiting, theme.color.wrong)
    paintSquares(ctx, scene, flashing, theme.color.legit)
    return
  }
  const disc = (v: number, radius: number): void => {
    ctx.moveTo(sx[v]! + radius, sy[v]!)
    ctx.arc(sx[v]!, sy[v]!, radius, 0, 2 * Math.PI)
  }
  ctx.fillStyle = ctx.strokeStyle = theme.color.wrong
  ctx.lineWidth = font ? 1.3 : 1
  ctx.beginPath()
  for (const v of waiting) disc(v, around(v))
  ctx.stroke()
  for (const v of correct) {
    const at = healing.learnedAt[v]!
    if (at < 0 || at === Infinity) continue
    const age = (now - at) / lasts
    if (age < 0) continue
    if (age < 1) {
      const u = reducedMotion ? 0 : age
      const radius = around(v) + Math.min(14, r * 2.2) * u
      ctx.fillStyle = ctx.strokeStyle = theme.color.legit
      ctx.globalAlpha = 0.34 * (1 - u)
      ctx.beginPath()
      disc(v, radius)
      ctx.fill()
      ctx.globalAlpha = 1 - u * 0.75
      ctx.lineWidth = 2
      ctx.stroke()
    } else if (healing.since > 0) {
      ctx.fillStyle = theme.color.legit
      ctx.globalAlpha = tint * Math.min(0.3, 0.07 + 0.025 * Math.max(0, at - healing.since - 2))
      ctx.beginPath()
      disc(v, around(v) + 1)
      ctx.fill()
    }
  }
  ctx.globalAlpha = 1
}

/** The nodes that are on, and in the picture or near it. */
function visibleNodes({ state, sx, sy, r, camera }: Scene): number[] {
  const inside = (x: number, size: number): boolean => x > -6 * r && x < size + 6 * r
  return [...state.flags.keys()].filter(
    (v) => state.flags[v]! & FLAG.alive && inside(sx[v]!, camera.width) && inside(sy[v]!, camera.height),
  )
}

function paintSquares(
  ctx: CanvasRenderingContext2D,
  { sx, sy }: Scene,
  nodes: number[],
  color: string,
): void {
  ctx.fillStyle = color
  ctx.globalAlpha = 0.4
  for (const v of nodes) ctx.fillRect(Math.round(sx[v]!) - 2, Math.round(sy[v]!) - 2, 4, 4)
  ctx.globalAlpha = 1
}

/** Paints the path on which the news of a failure travels: from the failed node's parent up the tree to the root. */
function paintNews(ctx: CanvasRenderingContext2D, scene: Scene): void {
  const { state, failed, sx, sy, r, theme, world } = scene
  const { healing, parent, flags } = state
  const gone = failed[0]
  // The path is shown from when the neighbours have noticed the failure until all nodes have learned of it.
  if (gone === undefined || healing.since <= 0 || !healing.learnedAt.includes(Infinity)) return
  if (flags.some((f) => f & FLAG.alive && f & healing.place)) return
  const start = parent[gone]!
  if (start < 0) return
  ctx.strokeStyle = theme.color.wrong
  ctx.lineWidth = Math.min(5, Math.max(2, r * 1.2))
  ctx.lineCap = ctx.lineJoin = 'round'
  ctx.beginPath()
  ctx.moveTo(sx[start]!, sy[start]!)
  for (let v = start, steps = 0; steps < world.n; v = parent[v]!, steps++) {
    const up = parent[v]!
    if (up < 0 || up === v || isBlocked(scene, v, up)) break
    ctx.lineTo(sx[up]!, sy[up]!)
  }
  ctx.stroke()
}
