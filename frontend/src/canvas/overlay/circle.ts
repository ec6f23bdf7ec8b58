/** Computes points and curves on a circle whose `length` positions count clockwise from the top, and may be fractions. */
import type { Point } from '../types'
import type { Curve } from './curve'

/** Longer arcs, in radians, are no longer close to a quadratic curve, so they are drawn as chords. */
const LONGEST_ARC = 1.8

/** A ring with up to so many positions is small: each of its positions and links can be followed by eye. */
export const FEW_POSITIONS = 64

export class Circle {
  constructor(
    readonly cx: number,
    readonly cy: number,
    readonly radius: number,
    readonly length: number,
  ) {}

  angle(p: number): number {
    return (p / Math.max(1, this.length)) * 2 * Math.PI - Math.PI / 2
  }

  at(p: number, radius = this.radius): Point {
    const a = this.angle(p)
    return { x: this.cx + Math.cos(a) * radius, y: this.cy + Math.sin(a) * radius }
  }

  /** Width of one position along the circle, px. */
  get pitch(): number {
    return (2 * Math.PI * this.radius) / Math.max(1, this.length)
  }

  /** A curve between two positions, drawn towards the centre. */
  chord(p: number, q: number): Curve {
    const [a, b] = [this.at(p), this.at(q)]
    const span = Math.hypot(a.x - b.x, a.y - b.y) / this.radius
    // Among many positions, a short chord must bend far enough to stand out from the circle.
    const pull = this.length > FEW_POSITIONS ? Math.min(0.62, 0.03 + 0.8 * span) : 0.32 * Math.min(1, span)
    const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2]
    return { a, b, c: { x: x + (this.cx - x) * pull, y: y + (this.cy - y) * pull } }
  }

  /** Returns the curve from a position to the next. Its middle lies on the circle, however few positions there are. */
  step(p: number): Curve {
    const c = this.at(p + 0.5, this.radius * (2 - Math.cos(Math.PI / this.length)))
    return { a: this.at(p), b: this.at(p + 1), c }
  }

  /** Returns the curve between any two positions: along the circle if they are adjacent, and otherwise a chord. */
  between(p: number, q: number): Curve {
    if (q === (p + 1) % this.length) return this.step(p)
    if (p !== (q + 1) % this.length) return this.chord(p, q)
    const { a, b, c } = this.step(q)
    return { a: b, b: a, c }
  }

  /** Returns the curve along the circle between two positions that follow each other, or a chord if they are far apart. */
  arc(p: number, q: number): Curve {
    const half = (((q - p + 1.5 * this.length) % this.length) - this.length / 2) / 2
    const turn = (2 * Math.PI * Math.abs(half)) / this.length
    if (2 * turn > LONGEST_ARC) return this.chord(p, q)
    // The middle of the curve lies on the circle.
    return { a: this.at(p), b: this.at(q), c: this.at(p + half, this.radius * (2 - Math.cos(turn))) }
  }
}
