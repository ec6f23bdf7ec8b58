/** Paints the compact trace: a thin bar for each layer, green while the layer is correct and amber while it is wrong. */
import { mix } from '../theme'
import { humps } from './humps'
import { timeToX, type LaneScene } from './lanes'

/** A short repair in a long run stays visible, px. */
const NARROWEST = 2

export function paintBars(ctx: CanvasRenderingContext2D, s: LaneScene): void {
  const { curves, theme, window: w, width } = s
  const { color } = theme
  const end = Math.min(s.now, w.to)
  const [future, correct] = [mix(color.line, color.panel, 0.4), mix(color.legit, color.panel, 0.56)]
  s.geometry.layers.forEach(({ top, height }, layer) => {
    const fill = (colour: string, from: number, to: number, least = 0): void => {
      if (to < from) return
      const left = Math.max(0, timeToX(s, from))
      ctx.fillStyle = colour
      ctx.fillRect(left, top, Math.max(least, Math.min(width, timeToX(s, to)) - left), height)
    }
    fill(future, w.from, w.to)
    fill(color['line-2'], w.from, end)
    const wrong = curves.wrong[layer]
    if (!wrong || !curves.size || s.unjudged[layer]) return
    fill(correct, Math.max(curves.t[0]!, s.measuredAt), end)
    // Samples may be ahead of the time shown.
    for (const hump of humps(curves.t, wrong, curves.size, w.from, end, Infinity))
      fill(color.wrong, hump.t[0]!, hump.open ? end : Math.min(end, hump.t.at(-1)!), NARROWEST)
  })
}
