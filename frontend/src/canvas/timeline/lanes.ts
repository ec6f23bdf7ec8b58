/** Paints what the compact trace and the opened timeline share: the axis, the playhead and the reading. */
import { percentOf } from '../../util/format'
import type { Curves } from '../../run/model'
import type { DeliveryRatio } from '../../run/measures/deliveryRatio'
import { circle, fill, line, setFont, stroke, strokeLine, writeWithHalo } from '../pen'
import { fade, type Theme } from '../theme'
import { tickLabel, tickSeconds, type TimelineGeometry, type Window } from './geometry'
import { valueAt } from './humps'

export interface LaneScene {
  geometry: TimelineGeometry
  curves: Curves
  theme: Theme
  window: Window
  width: number
  /** How far the run is. */
  now: number
  /** The moment shown. */
  at: number
  /** Until this time the nodes measure their links, and no layer is called correct. */
  measuredAt: number
  /** By lane: whether nothing is checked there, as in a compared run without judges. */
  unjudged: readonly boolean[]
  /** Count that fills each lane. */
  scale: readonly number[]
  deliveryRatio: DeliveryRatio | null
}

export const timeToX = ({ window, width }: Pick<LaneScene, 'window' | 'width'>, t: number): number =>
  ((t - window.from) / (window.to - window.from)) * width

/** Paints the ticks of the time axis, and the grid of the opened timeline. */
export function paintAxis(ctx: CanvasRenderingContext2D, s: LaneScene): void {
  const { geometry: g, theme, window: w, width } = s
  const step = tickSeconds(w.to - w.from, width, g.open ? 84 : Math.min(150, width / 4))
  const playhead = timeToX(s, s.at)
  setFont(ctx, theme, 400, 11, 'center', 'alphabetic')
  ctx.fillStyle = theme.color['ink-3']
  ctx.beginPath()
  for (let t = Math.ceil(w.from / step) * step; t <= w.to; t += step) {
    const x = Math.round(timeToX(s, t)) + 0.5
    if (x < 12) continue
    line(ctx, x, g.top - 6, x, g.bottom)
    // Leave out numbers that the edge would cut off, or that the playhead would cover.
    if (g.axis && x < width - 14 && Math.abs(x - playhead) > 19)
      ctx.fillText(tickLabel(t, step), x, g.axis.base)
  }
  if (g.open) stroke(ctx, theme.color.line, 1)
}

/** Fades the part of the timeline after the moment shown. */
export function paintLater(ctx: CanvasRenderingContext2D, s: LaneScene): void {
  const from = Math.max(0, timeToX(s, s.at))
  const to = Math.min(s.width, timeToX(s, s.now))
  if (s.at >= s.now || to <= from) return
  ctx.fillStyle = fade(s.theme.color.panel, 0.62)
  ctx.fillRect(from, 0, to - from + 1, s.geometry.bottom)
}

export function paintPlayhead(ctx: CanvasRenderingContext2D, s: LaneScene): void {
  const { geometry: g } = s
  const x = timeToX(s, s.at)
  if (x < -1 || x > s.width + 1) return
  const knob = g.bottom + (g.axis ? 3 : 0)
  const { ink } = s.theme.color
  ctx.lineCap = 'butt'
  strokeLine(ctx, x, g.top - (g.open && g.labelled ? 14 : 4), x, knob, ink, 2)
  circle(ctx, x, knob, 5)
  fill(ctx, ink)
}

/** Writes the time under the pointer, with the wrong variables and the delivery ratio at that time. */
export function paintReading(ctx: CanvasRenderingContext2D, s: LaneScene, x: number): void {
  const { geometry: g, curves: c, theme, window: w, width } = s
  const t = w.from + (x / width) * (w.to - w.from)
  if (t > s.now || t < 0) return
  strokeLine(ctx, Math.round(x) + 0.5, g.top, Math.round(x) + 0.5, g.bottom, theme.color['line-2'], 1)
  const right = x < Math.min(width, timeToX(s, s.now)) - 68
  setFont(ctx, theme, 600, 11, right ? 'left' : 'right', 'alphabetic')
  const write = (text: string, y: number, color: string): void =>
    writeWithHalo(ctx, text, x + (right ? 6 : -6), y, color, fade(theme.color.panel, 0.92))
  g.layers.forEach((lane, layer) => {
    const value = c.wrong[layer] ? valueAt(c.t, c.wrong[layer], c.size, t) : null
    if (value && g.open) write(`${value} wrong`, lane.base - 6, theme.color['wrong-ink'])
  })
  const got = s.deliveryRatio?.at(t)
  if (g.delivery && got) write(percentOf(got.reached, got.expected), g.delivery.base - 6, theme.color.pub)
  if (g.axis) {
    ctx.textAlign = 'center'
    const text = `${t.toFixed(2)} s`
    const half = ctx.measureText(text).width / 2 + 5
    const at = Math.min(width - half, Math.max(half, x))
    ctx.fillStyle = theme.color.panel
    ctx.fillRect(at - half, g.axis.base - 10, 2 * half, 13)
    ctx.fillStyle = theme.color.ink
    ctx.fillText(text, at, g.axis.base)
  }
}
