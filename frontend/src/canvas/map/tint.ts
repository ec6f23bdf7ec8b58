/** Shows a value for each node as a coloured disc around it. The node keeps its symbol, on a plain background. */
import type { Scale } from '../../run/tints'
import { circle } from '../pen'
import { mix } from '../theme'
import { DOTS, LOOK, reachOf, type Scene } from './scene'

/** Higher values stand out more from the background. Lightness alone tells the order, which suits colour-blind readers. */
const STOPS = {
  light: ['#d8efd3', '#a8ddb5', '#6ec4c4', '#3a9ac6', '#1665ab', '#0b3778'],
  dark: ['#22304d', '#28548a', '#2c80a6', '#41b0ad', '#8bdab2', '#e0f7d9'],
}
const STEPS = 31

/** Returns the colours from zero to the top of the scale. */
export function tintColors(dark: boolean): string[] {
  const stops = STOPS[dark ? 'dark' : 'light']
  return Array.from({ length: STEPS }, (_, step) => {
    const at = (step * (stops.length - 1)) / (STEPS - 1)
    return mix(stops[Math.floor(at)]!, stops[Math.ceil(at)]!, at % 1)
  })
}

/** Returns the index of the colour for a value. The scale is a power function, which gives `middle` the middle colour. */
export const stepOf = (value: number, { middle, top }: Scale): number =>
  top > 0 ? Math.round(Math.min(1, value / top) ** (1 / Math.log2(top / middle)) * (STEPS - 1)) : 0

/** Paints `values`, by node. A higher value has a wider disc, which lies on top. */
export function paintTint(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  values: readonly number[],
  scale: Scale,
): void {
  const { theme, world, look, sx, sy, r } = scene
  // A removed node has no position, and a node that has just joined has no value yet.
  const nodes = [...values.keys()].filter((v) => v < world.n && !Number.isNaN(sx[v]))
  const band = r < DOTS ? r : Math.min(6, r * 0.3 + 2)
  const core = (v: number): number => (r < DOTS && look[v]! <= LOOK.inner ? r : reachOf(scene, v) - 1.5)
  const discs = (list: readonly number[], color: string, beyond: number): void => {
    ctx.fillStyle = color
    for (const v of list) {
      circle(ctx, sx[v]!, sy[v]!, core(v) + beyond)
      ctx.fill()
    }
  }
  const colors = tintColors(theme.dark)
  const byStep = colors.map((): number[] => [])
  for (const v of nodes) byStep[stepOf(values[v]!, scale)]!.push(v)
  byStep.forEach((list, step) => discs(list, colors[step]!, band * (1 + step / STEPS)))
  // Plain nodes have a filling of their own.
  discs(
    nodes.filter((v) => look[v]! > LOOK.inner),
    theme.color.paper,
    0,
  )
}
