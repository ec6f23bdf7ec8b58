/**
 * Converts world coordinates to CSS pixels. A network without real distances is slightly stretched to fill the pane.
 *
 * `screen = world × scale × aspect + offset`.
 */
import type { Box } from '../util/box'
import type { Padding, Point } from './types'

export interface Frame {
  /** Pixels per world unit, before the aspect. */
  scale: number
  x: number
  y: number
}

/** Largest stretch to fill the pane. */
export const STRETCH = 1.5
/** The largest share of a pane's width or height that padding takes. */
const MOST_PADDING = 0.4
const CLOSER = 24
const FARTHER = 0.6

/** Returns the start and the length of what padding leaves of `size`. In a small pane the padding shrinks. */
function inner(size: number, before: number, after: number): [number, number] {
  const share = Math.min(1, (MOST_PADDING * size) / Math.max(1, before + after))
  return [before * share, Math.max(1, size - (before + after) * share)]
}

/** Returns the frame that shows `box` inside `width` × `height` minus `pad`, and the stretch factor of each axis. */
export function fitFrame(
  box: Box,
  width: number,
  height: number,
  pad: Padding,
  stretch = STRETCH,
): Frame & { ax: number; ay: number } {
  const [left, w] = inner(width, pad.left, pad.right)
  const [top, h] = inner(height, pad.top, pad.bottom)
  const bw = Math.max(1e-6, box.right - box.left)
  const bh = Math.max(1e-6, box.bottom - box.top)
  const sx = w / bw
  const sy = h / bh
  const scale = Math.min(sx, sy)
  const ax = Math.min(sx / scale, stretch)
  const ay = Math.min(sy / scale, stretch)
  return {
    scale,
    ax,
    ay,
    x: left + w / 2 - ((box.left + box.right) / 2) * scale * ax,
    y: top + h / 2 - ((box.top + box.bottom) / 2) * scale * ay,
  }
}

/** Returns `frame` scaled by `factor` around the point (px, py). */
export function zoomed(frame: Frame, px: number, py: number, factor: number): Frame {
  return { scale: frame.scale * factor, x: px + (frame.x - px) * factor, y: py + (frame.y - py) * factor }
}

/**
 * Interpolates between two frames, `u` in 0 … 1. The scale changes geometrically, and points move in straight
 * lines.
 */
export function between(a: Frame, b: Frame, u: number): Frame {
  const ratio = b.scale / a.scale
  if (Math.abs(ratio - 1) < 1e-6)
    return { scale: b.scale, x: a.x + (b.x - a.x) * u, y: a.y + (b.y - a.y) * u }
  const scale = a.scale * ratio ** u
  const share = (scale - a.scale) / (b.scale - a.scale)
  return { scale, x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share }
}

/** Eases the progress `u` (0 … 1) of an animation, so that it is slow at both ends. */
export function ease(u: number): number {
  return u < 0.5 ? 4 * u * u * u : 1 - (2 - 2 * u) ** 3 / 2
}

/** Holds the zoom and the offset of a picture, and animates changes to them. */
export class Camera {
  scale = 1
  x = 0
  y = 0
  ax = 1
  ay = 1
  width = 0
  height = 0
  /** Increases with every move. */
  version = 0
  /** The scale at which everything fits; limits are multiples of it. */
  fitted = 1
  /** The largest stretch that `fit` may use; 1 keeps the proportions. */
  stretch = STRETCH
  private flight: { from: Frame; to: Frame; start: number; lasts: number } | null = null

  screenX(wx: number): number {
    return wx * this.scale * this.ax + this.x
  }

  screenY(wy: number): number {
    return wy * this.scale * this.ay + this.y
  }

  worldAt(px: number, py: number): Point {
    return { x: (px - this.x) / (this.scale * this.ax), y: (py - this.y) / (this.scale * this.ay) }
  }

  /** Jumps to a frame, within the limits of the zoom. */
  set(to: Frame): void {
    const scale = this.clamp(to.scale)
    if (scale === this.scale && to.x === this.x && to.y === this.y) return
    this.scale = scale
    this.x = to.x
    this.y = to.y
    this.version++
  }

  /** Shows all of `box`. The move is animated over `lasts` ms, unless that is 0. */
  fit(box: Box, pad: Padding, now = 0, lasts = 0): void {
    const to = fitFrame(box, this.width, this.height, pad, this.stretch)
    this.fitted = to.scale
    if (to.ax !== this.ax || to.ay !== this.ay) {
      this.ax = to.ax
      this.ay = to.ay
      this.version++
    }
    this.glide(to, now, lasts)
  }

  /** Shows `box` as large as possible, without changing the stretch or the limits of the zoom. */
  show(box: Box, pad: Padding, now = 0, lasts = 0): void {
    const seen = {
      left: box.left * this.ax,
      right: box.right * this.ax,
      top: box.top * this.ay,
      bottom: box.bottom * this.ay,
    }
    this.glide(fitFrame(seen, this.width, this.height, pad, 1), now, lasts)
  }

  pan(dx: number, dy: number): void {
    this.flight = null
    this.set({ scale: this.scale, x: this.x + dx, y: this.y + dy })
  }

  zoomAt(px: number, py: number, factor: number, now = 0, lasts = 0): void {
    // Quick clicks add up: each goes on from where the one before leads.
    const from = (lasts > 0 && this.flight?.to) || this
    this.glide(zoomed(from, px, py, this.clamp(from.scale * factor) / from.scale), now, lasts)
  }

  /** Starts an animated move to a frame that takes `lasts` ms; with 0, jumps there. */
  glide(to: Frame, now: number, lasts: number): void {
    this.flight = null
    if (lasts <= 0) this.set(to)
    else this.flight = { from: { scale: this.scale, x: this.x, y: this.y }, to, start: now, lasts }
  }

  /** Advances the animated move to `now` ms. Returns false if there is no such move. */
  step(now: number): boolean {
    const f = this.flight
    if (!f) return false
    const u = Math.min(1, Math.max(0, (now - f.start) / f.lasts))
    this.set(between(f.from, f.to, ease(u)))
    if (u >= 1) this.flight = null
    return true
  }

  get gliding(): boolean {
    return this.flight !== null
  }

  /** Limits a scale to the allowed range of the zoom. */
  private clamp(scale: number): number {
    return Math.min(this.fitted * CLOSER, Math.max(this.fitted * FARTHER, scale))
  }
}
