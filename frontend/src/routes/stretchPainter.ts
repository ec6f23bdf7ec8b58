/** Paints the stretches of a ring in its band, their candidates in a lane outside, and discs on outdated positions. */
import type { Band } from '../canvas/overlay/band'
import { paintArc, writeAlong, type ArcStyle } from '../canvas/overlay/bandArcs'
import type { Figure } from '../canvas/overlay/figure'
import { stroke } from '../canvas/pen'
import { clamp } from '../canvas/room'
import { mix, type Theme } from '../canvas/theme'
import type { RingEntry } from '../wire/messages.gen'
import { beforeLabels, candidateLabels, labelsOf } from './stretchWords'
import { candidatesOf, isOutdated, type Entries, type Stretch } from './stretches'

/** An arc begins this far before its first position, so that each position lies beside its own part of the arc. */
const LEAD = 0.45
/** The distance between the two lanes lies in this range, which leaves room for letters, px. */
const [NARROWEST, WIDEST] = [11.5, 17]
/** The outer lane may reach so far beyond the band, px. */
const OVERHANG = 4
/** Amber is light in both themes. */
const ON_AMBER = '#15171C'

/** Returns the band of the ring that draws an entry's node at the entry's position. Elsewhere the entry would mislead. */
export function bandOf({ drawing, seats }: Figure, { node, position }: RingEntry): Band | undefined {
  return drawing.laps?.find(
    ({ start, length }) => position < length && seats[start + position]?.node === node,
  )?.band
}

/** Returns the lane of the entries, and the lane outside it. */
export function lanesOf(band: Band, scale: number): [Band, Band] {
  const { g, outer } = band
  const inner = Math.min(band.inner, outer + OVERHANG - 2 * NARROWEST)
  const pitch = clamp((outer + OVERHANG - inner) / 2, NARROWEST, WIDEST * scale)
  const width = pitch - (pitch > 14 ? 2 : 1)
  return [
    { g, inner, outer: inner + width },
    { g, inner: inner + pitch, outer: inner + pitch + width },
  ]
}

export function styleOf({ color, dark }: Theme, look: Stretch['look']): ArcStyle & { text: string } {
  switch (look) {
    case 'changed':
    case 'replaced':
      return { fill: color.sub, text: color.paper }
    case 'right':
      return { fill: mix(color.sub, color.paper, dark ? 0.66 : 0.76), text: color.ink }
    case 'fresh':
      return { fill: color['wrong-soft'], rim: color['wrong-ink'], text: color['wrong-ink'] }
    case 'stale':
    case 'old':
      return { fill: color.wrong, text: ON_AMBER }
    case 'wrong':
      return { fill: color.paper, rim: color['wrong-ink'], dash: [3, 2], text: color['wrong-ink'] }
  }
}

export function paintStretch(
  ctx: CanvasRenderingContext2D,
  figure: Figure,
  entries: Entries,
  stretch: Stretch,
): void {
  const { theme, world } = figure.scene
  const { sans, scale, color } = theme
  const { entries: own, look } = stretch
  const [{ position, next }] = own
  const band = bandOf(figure, own[0])
  if (!band || own.some((entry) => bandOf(figure, entry) !== band)) return
  const [lane, outside] = lanesOf(band, scale)
  const { text, ...style } = styleOf(theme, look)
  const [from, span] = [position - LEAD, own.length]
  paintArc(ctx, lane, from, span, { ...style, isPointed: (position + span) % band.g.length === next })
  const weight = look === 'right' ? 500 : 650
  writeAlong(ctx, lane, from, span, { texts: labelsOf(world, entries, stretch), color: text, weight, sans })
  const texts = beforeLabels(world, entries, stretch)
  writeAlong(ctx, outside, from, span, { texts, color: color['ink-2'], weight: 500, sans })
  for (const group of entries.leases ? candidatesOf(stretch) : []) {
    const start = group[0].position - LEAD
    paintArc(ctx, outside, start, group.length, { fill: color.paper, rim: color.sub, dash: [3, 2] })
    const labels = candidateLabels(world, group[0])
    writeAlong(ctx, outside, start, group.length, { texts: labels, color: color.sub, weight: 650, sans })
  }
}

/** Paints discs on the positions of the outdated entries, and a ring around each position of the node that has left. */
export function paintPositions(ctx: CanvasRenderingContext2D, figure: Figure, entries: Entries): void {
  const { marks, seats, scene } = figure
  const { leases, ring } = entries
  if (!leases) return
  const outdated = ring.entries.filter((entry) => isOutdated(entry, leases))
  const places = outdated.flatMap((entry) => bandOf(figure, entry)?.g.at(entry.position) ?? [])
  if (!marks.isCramped) marks.paintDiscs(ctx, places)
  for (const at of figure.seatsOf(leases.left ?? -1)) {
    marks.outline(ctx, seats[at]!, marks.named)
    stroke(ctx, scene.theme.color.sub, 2)
  }
}

/** Frames the part of the candidates' lane that belongs to one position, even if that is a gap. */
export function frameEntry(
  ctx: CanvasRenderingContext2D,
  { color, scale }: Theme,
  band: Band,
  position: number,
): void {
  const [, { g, inner, outer }] = lanesOf(band, scale)
  const [from, to] = [g.angle(position - LEAD), g.angle(position + 1 - LEAD)]
  ctx.beginPath()
  ctx.arc(g.cx, g.cy, outer + 1, from, to)
  ctx.arc(g.cx, g.cy, inner - 1, to, from, true)
  ctx.closePath()
  stroke(ctx, color.ink, 1.2)
}
