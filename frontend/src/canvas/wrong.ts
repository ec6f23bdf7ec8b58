/** Finds the nodes that are wrong in the lowest wrong layer, and paints the amber discs that mark them in every picture. */
import { FLAG, type State } from '../run/model'
import type { Theme } from './theme'
import type { Anchor } from './types'

export interface Wrong {
  /** The working nodes that are wrong in the lowest wrong layer. Errors in higher layers may only be their consequence. */
  nodes: readonly number[]
  /** More than half of the working nodes are marked, so the marks are paler and do not drown the picture. */
  isWidespread: boolean
}

export const NOBODY_WRONG: Wrong = { nodes: [], isWidespread: false }

/** Returns the FLAG.wrong bit of the lowest layer in which a working node is wrong, or 0. */
export function lowestWrongBit({ flags }: Pick<State, 'flags'>): number {
  let all = 0
  for (const own of flags) if (own & FLAG.alive) all |= own & FLAG.anyWrong
  return all & -all
}

export function wrongOf(state: Pick<State, 'flags'>): Wrong {
  const bit = lowestWrongBit(state)
  if (!bit) return NOBODY_WRONG
  const nodes: number[] = []
  let working = 0
  state.flags.forEach((own, v) => {
    if (!(own & FLAG.alive)) return
    working++
    if (own & bit) nodes.push(v)
  })
  return { nodes, isWidespread: 2 * nodes.length > working }
}

/** The radius of the disc around a node with the radius `r`, px. */
export const discRadius = (r: number, { isWidespread }: Wrong): number =>
  isWidespread ? 1.36 * r + 1 : 1.5 * r + 2.5

/** More discs are filled one by one and have no rim, because a path of many circles takes long to paint. */
const MOST_OUTLINED = 300
/** Smaller discs of a crowd are squares, which look the same and are faster, px. */
const ROUND = 6

/** Paints translucent amber discs. The rim keeps them visible without colour. */
export function paintDiscs(
  ctx: CanvasRenderingContext2D,
  { color, dark }: Theme,
  discs: readonly Anchor[],
  { isWidespread }: Wrong,
): void {
  if (!discs.length) return
  const isOutlined = discs.length <= MOST_OUTLINED
  const half = isWidespread ? 2 : 3
  ctx.save()
  ctx.fillStyle = ctx.strokeStyle = color.wrong
  ctx.globalAlpha = (isWidespread ? 0.26 : 0.5) * (dark ? 0.85 : 1)
  ctx.beginPath()
  for (const { x, y, r } of discs) {
    if (!isOutlined && r < ROUND) {
      ctx.fillRect(Math.round(x) - half, Math.round(y) - half, 2 * half, 2 * half)
      continue
    }
    if (!isOutlined) ctx.beginPath()
    ctx.moveTo(x + r, y)
    ctx.arc(x, y, r, 0, 2 * Math.PI)
    if (!isOutlined) ctx.fill()
  }
  if (isOutlined) {
    ctx.fill()
    ctx.globalAlpha = isWidespread ? 0.7 : 1
    ctx.lineWidth = isWidespread ? 1 : 1.5
    ctx.stroke()
  }
  ctx.restore()
}
