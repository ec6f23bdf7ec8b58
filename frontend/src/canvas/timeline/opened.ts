/** Paints the lanes of the opened timeline: a flat line while a layer is correct, and a hatched curve while it is wrong. */
import type { DeliveryCounts } from '../../run/measures/deliveryRatio'
import { secondsText } from '../../util/format'
import { line, stroke } from '../pen'
import { hatch } from '../theme'
import { humps, type Hump } from './humps'
import { timeToX, type LaneScene } from './lanes'

export { Bins, paintOverview } from './overview'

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

/** Paints a layer's green base line, except in the intervals in which the layer was wrong. */
function paintLine(
  ctx: CanvasRenderingContext2D,
  s: LaneScene,
  base: number,
  stretches: readonly Hump[],
  end: number,
): void {
  ctx.lineCap = 'butt'
  ctx.beginPath()
  let from = Math.max(s.window.from, s.curves.t[0]!, s.measuredAt)
  for (const hump of stretches) {
    if (hump.t[0]! > from) line(ctx, timeToX(s, from), base, timeToX(s, hump.t[0]!), base)
    from = hump.open ? Infinity : Math.max(from, hump.t[hump.t.length - 1]!)
  }
  if (from < end) line(ctx, timeToX(s, from), base, timeToX(s, end), base)
  stroke(ctx, s.theme.color.legit, 2)
}

/** Paints the hatched curve of one interval in which a layer was wrong. */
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
  ctx.lineJoin = 'round'
  stroke(ctx, theme.color['wrong-ink'], 1)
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

/** Paints the delivery ratio over time. */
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
    const edge = new Path2D()
    edge.moveTo(x, y(shares[x]!))
    while (x + 1 < shares.length && shares[x + 1]) edge.lineTo(++x, y(shares[x]!))
    const area = new Path2D(edge)
    area.lineTo(x, lane.base)
    area.lineTo(from, lane.base)
    ctx.fill(area)
    ctx.stroke(edge)
  }
}
