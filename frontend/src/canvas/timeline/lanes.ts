/** Paints the lanes of the layers: a flat line while correct, a hatched curve while wrong. */
import { percentOf, secondsText } from '../../util/format'
import type { Curves } from '../../run/model'
import type { DeliveryRatio, DeliveryCounts } from '../../run/measures/deliveryRatio'
import { fade, hatch, type Theme } from '../theme'
import { tickLabel, tickSeconds, type TimelineGeometry, type Window } from './geometry'
import { humps, valueAt, type Hump } from './humps'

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

/** The ticks of the time axis. The opened timeline also has a grid. */
export function paintAxis(ctx: CanvasRenderingContext2D, s: LaneScene): void {
  const { geometry: g, theme, window: w, width } = s
  const step = tickSeconds(w.to - w.from, width, g.open ? 84 : Math.min(150, width / 4))
  const playhead = timeToX(s, s.at)
  ctx.strokeStyle = theme.color.line
  ctx.fillStyle = theme.color['ink-3']
  ctx.font = `11px ${theme.sans}`
  ctx.textAlign = 'center'
  ctx.textBaseline = 'alphabetic'
  ctx.lineWidth = 1
  ctx.beginPath()
  for (let t = Math.ceil(w.from / step) * step; t <= w.to; t += step) {
    const x = Math.round(timeToX(s, t)) + 0.5
    if (x < 12) continue
    ctx.moveTo(x, g.top - 6)
    ctx.lineTo(x, g.bottom)
    // Leave out numbers that the edge would cut off, or that the playhead would cover.
    if (g.axis && x < width - 14 && Math.abs(x - playhead) > 19)
      ctx.fillText(tickLabel(t, step), x, g.axis.base)
  }
  if (g.open) ctx.stroke()
}

export function paintLayers(ctx: CanvasRenderingContext2D, s: LaneScene): void {
  const { geometry: g, curves: c, window: w, width } = s
  const end = Math.min(s.now, w.to)
  const resolution = (w.to - w.from) / Math.max(1, width)
  // Samples may be ahead of the time shown.
  ctx.save()
  ctx.beginPath()
  ctx.rect(0, 0, timeToX(s, end) + 0.5, g.bottom)
  ctx.clip()
  g.layers.forEach((lane, layer) => {
    const wrong = c.wrong[layer]
    if (!wrong || !c.size || s.unjudged[layer]) return
    const stretches = humps(c.t, wrong, c.size, w.from, end, resolution)
    paintLine(ctx, s, lane.base, stretches, end)
    const most = Math.sqrt(Math.max(1, s.scale[layer] ?? 1))
    const height = (peak: number): number => lane.base - (Math.sqrt(peak) / most) * g.rise
    stretches.forEach((hump, i) => {
      paintHump(ctx, s, hump, lane.base, height, end)
      if (!hump.open) paintHealed(ctx, s, layer, hump, stretches[i + 1])
    })
  })
  ctx.restore()
}

/** The base line, left out where a hump stands. */
function paintLine(
  ctx: CanvasRenderingContext2D,
  s: LaneScene,
  base: number,
  stretches: readonly Hump[],
  end: number,
): void {
  ctx.strokeStyle = s.theme.color.legit
  ctx.lineWidth = 2
  ctx.lineCap = 'butt'
  ctx.beginPath()
  let from = Math.max(s.window.from, s.curves.t[0]!, s.measuredAt)
  for (const hump of stretches) {
    if (hump.t[0]! > from) {
      ctx.moveTo(timeToX(s, from), base)
      ctx.lineTo(timeToX(s, hump.t[0]!), base)
    }
    from = hump.open ? Infinity : Math.max(from, hump.t[hump.t.length - 1]!)
  }
  if (from < end) {
    ctx.moveTo(timeToX(s, from), base)
    ctx.lineTo(timeToX(s, end), base)
  }
  ctx.stroke()
}

function paintHump(
  ctx: CanvasRenderingContext2D,
  s: LaneScene,
  hump: Hump,
  base: number,
  height: (count: number) => number,
  end: number,
): void {
  const { theme } = s
  const left = timeToX(s, hump.t[0]!)
  ctx.beginPath()
  ctx.moveTo(left, base)
  hump.t.forEach((t, i) => ctx.lineTo(timeToX(s, t), height(hump.wrong[i]!)))
  let right = timeToX(s, hump.t[hump.t.length - 1]!)
  if (hump.open) {
    right = Math.max(right, timeToX(s, end))
    ctx.lineTo(right, height(hump.wrong[hump.wrong.length - 1]!))
    ctx.lineTo(right, base)
  }
  ctx.closePath()
  ctx.fillStyle = hatch(ctx, theme.color.wrong, theme.color['wrong-soft'], 2, 5)
  ctx.fill()
  ctx.strokeStyle = theme.color['wrong-ink']
  ctx.lineWidth = 1
  ctx.lineJoin = 'round'
  ctx.stroke()
}

/** Says when a layer became correct, if the text fits before the next hump. */
function paintHealed(
  ctx: CanvasRenderingContext2D,
  s: LaneScene,
  layer: number,
  hump: Hump,
  next: Hump | undefined,
): void {
  const sampled = hump.t.at(-1)!
  // The history of a long run has few samples, but the latest time is known exactly.
  const t = Math.max(s.measuredAt, Math.min(sampled, s.curves.since[layer] ?? Infinity))
  const text = `correct at ${secondsText(t)}`
  const x = timeToX(s, Math.max(t, sampled)) + 7
  const limit = Math.min(s.width, timeToX(s, next?.t[0] ?? s.now))
  ctx.font = `12px ${s.theme.sans}`
  if (x < 0 || x + ctx.measureText(text).width + 6 > limit) return
  ctx.textAlign = 'left'
  ctx.textBaseline = 'alphabetic'
  ctx.fillStyle = s.theme.color.legit
  ctx.fillText(text, x, s.geometry.layers[layer]!.base - 5)
}

/** The delivery ratio over time. */
export function paintDelivery(ctx: CanvasRenderingContext2D, s: LaneScene): void {
  const { geometry: g, theme, window: w, width, deliveryRatio } = s
  const lane = g.delivery
  if (!lane || !deliveryRatio?.size) return
  const full = lane.base - g.rise + 2
  const end = Math.min(width, Math.max(0, timeToX(s, s.now)))
  const times = Array.from({ length: Math.ceil(end) + 1 }, (_, x) =>
    Math.min(s.now, w.from + (x / width) * (w.to - w.from)),
  )
  const shares = deliveryRatio.over(times)
  const y = ({ reached: got, expected }: DeliveryCounts): number =>
    lane.base - (got / expected) * (lane.base - full)
  ctx.fillStyle = theme.color['pub-soft']
  ctx.strokeStyle = theme.color.pub
  ctx.lineWidth = 1.6
  ctx.lineJoin = 'round'
  for (let x = 0; x < shares.length; x++) {
    if (!shares[x]) continue
    const from = x
    const line = new Path2D()
    line.moveTo(x, y(shares[x]!))
    while (x + 1 < shares.length && shares[x + 1]) line.lineTo(++x, y(shares[x]!))
    const area = new Path2D(line)
    area.lineTo(x, lane.base)
    area.lineTo(from, lane.base)
    ctx.fill(area)
    ctx.stroke(line)
  }
}

/** Makes pale what came after the moment shown. */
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
  ctx.strokeStyle = ctx.fillStyle = s.theme.color.ink
  ctx.lineWidth = 2
  ctx.lineCap = 'butt'
  ctx.beginPath()
  ctx.moveTo(x, g.top - (g.open && g.labelled ? 14 : 4))
  ctx.lineTo(x, knob)
  ctx.stroke()
  ctx.beginPath()
  ctx.arc(x, knob, 5, 0, 2 * Math.PI)
  ctx.fill()
}

/** Under the pointer: the time, and how much was wrong then. */
export function paintReading(ctx: CanvasRenderingContext2D, s: LaneScene, x: number): void {
  const { geometry: g, curves: c, theme, window: w, width } = s
  const t = w.from + (x / width) * (w.to - w.from)
  if (t > s.now || t < 0) return
  ctx.strokeStyle = theme.color['line-2']
  ctx.lineWidth = 1
  ctx.beginPath()
  ctx.moveTo(Math.round(x) + 0.5, g.top)
  ctx.lineTo(Math.round(x) + 0.5, g.bottom)
  ctx.stroke()
  const right = x < Math.min(width, timeToX(s, s.now)) - 68
  ctx.textAlign = right ? 'left' : 'right'
  ctx.textBaseline = 'alphabetic'
  ctx.font = `600 11px ${theme.sans}`
  ctx.lineJoin = 'round'
  ctx.lineWidth = 4
  ctx.strokeStyle = fade(theme.color.panel, 0.92)
  const write = (text: string, y: number, color: string): void => {
    ctx.fillStyle = color
    ctx.strokeText(text, x + (right ? 6 : -6), y)
    ctx.fillText(text, x + (right ? 6 : -6), y)
  }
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
