/** Paints the closed timeline: a band for each run, which is amber and thicker while any of its layers is wrong. */
import { setFont } from '../pen'
import { mix } from '../theme'
import type { Lane } from './geometry'
import { humps } from './humps'
import { timeToX, type LaneScene } from './lanes'

/** A short repair in a long run stays visible, px. */
const NARROWEST = 2
/** A band needs this height to hold the title of its run, px. */
const TITLED = 10

export function paintBars(ctx: CanvasRenderingContext2D, s: LaneScene): void {
  const { curves, theme, window: w, width } = s
  const { color } = theme
  const bands = s.geometry.layers
  const end = Math.min(s.now, w.to)
  const [future, correct] = [mix(color.line, color.panel, 0.4), mix(color.legit, color.panel, 0.56)]
  bands.forEach((band, k) => {
    const fill = (colour: string, from: number, to: number, isWrong = false): void => {
      if (to < from) return
      const left = Math.max(0, timeToX(s, from))
      const length = Math.max(isWrong ? NARROWEST : 0, Math.min(width, timeToX(s, to)) - left)
      const inset = isWrong ? 0 : Math.min(2, band.height / 8)
      ctx.fillStyle = colour
      ctx.fillRect(left, band.top + inset, length, band.height - 2 * inset)
    }
    fill(future, w.from, w.to)
    fill(color['line-2'], w.from, end)
    // A single band stands for all layers of its run. Compared runs have one curve each.
    const counts = bands.length > 1 ? curves.wrong.slice(k, k + 1) : curves.wrong
    if (counts.length && curves.size && !s.unjudged[k]) {
      fill(correct, Math.max(curves.t[0]!, s.measuredAt), end)
      // Samples may be ahead of the time shown.
      for (const hump of counts.flatMap((wrong) =>
        humps(curves.t, wrong, curves.size, w.from, end, Infinity),
      ))
        fill(color.wrong, hump.t[0]!, hump.open ? end : Math.min(end, hump.t.at(-1)!), true)
    }
    if (bands.length > 1 && !s.geometry.open) paintTitle(ctx, s, band, curves.layers[k] ?? '')
  })
}

/** Names a compared run at the start of its band, on a plate that is legible over any colour. */
function paintTitle(ctx: CanvasRenderingContext2D, s: LaneScene, band: Lane, title: string): void {
  if (band.height < TITLED) return
  setFont(ctx, s.theme, 650, 10, 'left', 'middle')
  const x = Math.round(s.width / 6)
  const length = Math.min(ctx.measureText(title).width, s.width / 3)
  ctx.fillStyle = mix(s.theme.color.legit, s.theme.color.panel, 0.85)
  ctx.fillRect(x - 4, band.top + 1, length + 8, band.height - 2)
  ctx.fillStyle = s.theme.color.ink
  ctx.fillText(title, x, band.top + band.height / 2 + 0.5, length)
}
