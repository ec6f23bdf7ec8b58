/** Computes the positions of the timeline's lanes, and of times along them. */

/** A lane of the timeline: where it lies, and where its line or its symbols are drawn, in px from the top. */
export interface Lane {
  top: number
  height: number
  base: number
}

/** `low` is a laptop or projector with little height, and `flat` is a phone on its side. */
export type Screen = 'wide' | 'low' | 'flat' | 'phone'

export interface TimelineParts {
  screen: Screen
  /** Each layer has a lane with a curve. Otherwise the timeline is a compact trace, with a band for each run. */
  open: boolean
  /** The number of lanes or bands. */
  layers: number
  /** Whether the opened timeline has a lane for deliveries, and an overview of the whole run. */
  delivery: boolean
  overview: boolean
}

export interface TimelineGeometry {
  open: boolean
  events: Lane
  /** Whether the marks have labels. */
  labelled: boolean
  layers: Lane[]
  delivery: Lane | null
  /** The upper and lower edge of the layers and the deliveries. */
  top: number
  bottom: number
  /** The height of the highest curve. */
  rise: number
  /** The row of tick labels. */
  axis: Lane | null
  overview: Lane | null
  height: number
}

/** The heights in px of the marks, of all bands together, and of the rest below them. */
const TRACE: Record<Screen, [events: number, bars: number, rest: number]> = {
  wide: [30, 24, 15],
  low: [30, 24, 15],
  flat: [21, 18, 8],
  phone: [18, 12, 6],
}
/** The heights in px of the marks, of one lane, and of its highest curve. On a phone, a lane has its label above the curve. */
const OPENED: Record<Screen, [events: number, lane: number, rise: number]> = {
  wide: [55, 28, 21],
  low: [55, 23, 17],
  flat: [47, 18, 12],
  phone: [20, 35, 13],
}
const AXIS = 22
const OVERVIEW = 34

/** The lanes of a timeline, from the top: events, layers, deliveries, ticks and the whole run. */
export const timelineGeometry = (parts: TimelineParts): TimelineGeometry =>
  parts.open ? openedGeometry(parts) : traceGeometry(parts)

/** The trace has the same height for any number of bands. Without judges, a band only shows how far the run is. */
function traceGeometry({ screen, layers }: TimelineParts): TimelineGeometry {
  const [top, room, rest] = TRACE[screen]
  const bars = Math.max(1, layers)
  const pitch = Math.min(16, room / bars)
  const first = top + Math.floor((room - bars * pitch) / 2)
  const height = pitch - (bars > 1 ? 1 : 0)
  const hasAxis = screen === 'wide' || screen === 'low'
  return {
    open: false,
    events: { top: 0, height: top - 2, base: Math.round(top * 0.55) },
    labelled: screen !== 'phone',
    layers: Array.from({ length: bars }, (_, i) => ({
      top: first + i * pitch,
      height,
      base: first + i * pitch + height,
    })),
    delivery: null,
    top,
    bottom: top + room,
    rise: height,
    axis: hasAxis ? { top: top + room, height: rest, base: top + room + 11 } : null,
    overview: null,
    height: top + room + rest,
  }
}

function openedGeometry(parts: TimelineParts): TimelineGeometry {
  const [top, lane, rise] = OPENED[parts.screen]
  let y = 0
  const take = (height: number, base: number): Lane => {
    y += height
    return { top: y - height, height, base: y - height + base }
  }
  const events = take(top, Math.round(top / 2))
  const layers = Array.from({ length: parts.layers }, () => take(lane, lane - 4))
  const delivery = parts.delivery ? take(lane, lane - 2) : null
  const bottom = y
  const axis = take(AXIS, 15)
  const overview = parts.overview ? take(OVERVIEW, 24) : null
  const labelled = parts.screen !== 'phone'
  return { open: true, events, labelled, layers, delivery, top, bottom, rise, axis, overview, height: y }
}

export interface Window {
  from: number
  to: number
}

/** How much of the visible window lies ahead of now. */
export const AHEAD = 0.07

/** The window that follows now, with a little of the future. */
export function following(now: number, span: number): Window {
  const to = Math.max(span, now + span * AHEAD)
  return { from: to - span, to }
}

/** Moves and shortens a window to fit into 0 … end; at least `least` long. */
export function clampWindow(w: Window, end: number, least = 0.5): Window {
  const span = Math.min(Math.max(w.to - w.from, least), Math.max(end, least))
  const from = Math.min(Math.max(0, w.from), Math.max(0, end - span))
  return { from, to: from + span }
}

/** A window `factor` times as long around the time `at`. */
export function stretched(w: Window, at: number, factor: number): Window {
  return { from: at - (at - w.from) * factor, to: at + (w.to - at) * factor }
}

const STEPS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600]

/** Seconds between ticks, so that they stand at least `apart` pixels from each other. */
export function tickSeconds(span: number, width: number, apart = 84): number {
  const least = (span / Math.max(1, width)) * apart
  return STEPS.find((s) => s >= least) ?? Math.ceil(least / 3600) * 3600
}

/** Formats the time of a tick as "85 s", or as "12:30" from ten minutes on. */
export function tickLabel(t: number, step: number): string {
  if (t >= 600 && step >= 1) {
    const s = Math.round(t)
    return `${Math.floor(s / 60)}:${String(s % 60).padStart(2, '0')}`
  }
  return `${step < 1 ? t.toFixed(1) : Math.round(t)} s`
}

/** Length of the whole run on the overview: a round number a little ahead of now. */
export function runLength(now: number): number {
  const ahead = Math.max(now * 1.08, 30)
  for (let unit = 10; ; unit *= 10)
    for (const k of [1, 1.5, 2, 3, 5, 7]) if (unit * k >= ahead) return unit * k
}

/** Index of the first of `size` ascending times that is greater than `t`. */
export function firstAfter(times: ArrayLike<number>, size: number, t: number): number {
  let low = 0
  let high = size
  while (low < high) {
    const middle = (low + high) >> 1
    if (times[middle]! > t) high = middle
    else low = middle + 1
  }
  return low
}
