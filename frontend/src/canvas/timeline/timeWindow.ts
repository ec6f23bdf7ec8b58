/** Tracks the interval that the lanes show. It grows with the run and then follows it, until the user zooms or moves it. */
import { AHEAD, clampWindow, following, runLength, stretched, type Window } from './geometry'

/** Seconds that a new timeline shows. */
const SPAN = 36
/** The window stops growing at this many seconds, because a repair would otherwise be too narrow to see. */
const GROWN = 300
const SHORTEST = 1
const LONGEST = 3600
/** Tolerance for dragging an edge of the window, px. */
const EDGE = 6

/** What is held while dragging: the moment shown, the lanes, the window on the overview, or one of its edges. */
export interface Grip {
  what: 'moment' | 'lanes' | 'brush' | 'from' | 'to'
  x: number
  window: Window
}

export class TimeWindow {
  window: Window = { from: 0, to: SPAN }
  follows = true
  now = 0
  /** How far any branch of the run has gone. */
  furthest = 0
  /** The factor by which the radio stretches GROWN and LONGEST. */
  timeScale = 1
  /** The seconds that the user has zoomed to; null: the window grows with the run. */
  private zoomed: number | null = null

  constructor(private readonly changed: () => void) {}

  /** The length of the window in seconds while the user has not zoomed. */
  private get grown(): number {
    return Math.min(GROWN * this.timeScale, Math.max(SPAN, this.now / (1 - AHEAD)))
  }

  private get span(): number {
    return this.zoomed ?? this.grown
  }

  /** Whether the whole run is in sight. */
  get showsAll(): boolean {
    return this.window.from < 1e-6 && this.window.to >= this.now
  }

  /** Whether the user has zoomed or moved the window. */
  get moved(): boolean {
    return this.zoomed !== null || !this.follows
  }

  /** Undoes all zooming and moving. */
  reset(): void {
    this.zoomed = null
    this.follow()
  }

  /** Seconds that the overview shows. */
  get length(): number {
    return runLength(Math.max(this.now, this.furthest))
  }

  /** Advances to the present time. */
  advance(now: number): void {
    this.now = now
    if (this.follows) this.set(following(now, this.span), true)
  }

  /** Returns to now, and follows it. */
  follow(): void {
    this.set(following(this.now, this.span), true)
  }

  /** Moves the window; a window near now follows it. */
  look(w: Window): void {
    const span = w.to - w.from
    const resizes = Math.abs(span - (this.window.to - this.window.from)) > 1e-6
    if (!resizes && !this.moved && this.showsAll) return
    const inside = clampWindow(w, Math.max(this.length, this.now + span * 0.1), SHORTEST)
    if (inside.to - inside.from > LONGEST * this.timeScale) return
    if (resizes) this.zoomed = inside.to - inside.from
    const ahead = inside.to - this.now
    const near = ahead >= 0 && inside.from <= this.now && ahead <= (inside.to - inside.from) * 0.12
    this.set(inside, near && this.now > inside.to - inside.from)
  }

  /** Moves the window so that it shows time t. */
  reveal(t: number): void {
    const { from, to } = this.window
    if (t < from || t > to) this.look({ from: t - (to - from) * 0.3, to: t + (to - from) * 0.7 })
  }

  shift(seconds: number): void {
    const { from, to } = this.window
    this.look({ from: from + seconds, to: to + seconds })
  }

  /** Scales the window by `factor` around `at`, or around now while following. Zooming out ends at the whole run. */
  zoom(at: number, factor: number): void {
    const to = stretched(this.window, at, factor)
    const span = Math.min(LONGEST * this.timeScale, Math.max(SHORTEST, to.to - to.from))
    const whole = Math.max(SPAN, this.now / (1 - AHEAD))
    if (span >= whole && whole <= GROWN * this.timeScale) this.reset()
    else if (!this.follows) this.look(to)
    else {
      this.zoomed = Math.min(span, whole)
      this.follow()
    }
  }

  /** Whether x is at an edge of the window on an overview of this width. */
  edgeAt(x: number, width: number): 'from' | 'to' | null {
    const k = width / this.length
    const [left, right] = [this.window.from * k, this.window.to * k]
    if (right - left <= 3 * EDGE) return null
    return Math.abs(x - left) < EDGE ? 'from' : Math.abs(x - right) < EDGE ? 'to' : null
  }

  /** Starts dragging on the overview at x; outside the window, moves the window there first. */
  gripOverview(x: number, width: number): Grip {
    const edge = this.edgeAt(x, width)
    if (edge) return { what: edge, x, window: this.window }
    const { from, to } = this.window
    const at = (x / width) * this.length
    if (at < from || at > to) this.look({ from: at - (to - from) / 2, to: at + (to - from) / 2 })
    return { what: 'brush', x, window: this.window }
  }

  drag(grip: Grip, x: number, width: number): void {
    const { from, to } = grip.window
    const share = (x - grip.x) / width
    const onRun = share * this.length
    const inWindow = share * (to - from)
    if (grip.what === 'lanes') this.look({ from: from - inWindow, to: to - inWindow })
    else if (grip.what === 'brush') this.look({ from: from + onRun, to: to + onRun })
    else if (grip.what === 'from') this.look({ from: Math.min(from + onRun, to - SHORTEST), to })
    else this.look({ from, to: Math.max(to + onRun, from + SHORTEST) })
  }

  /** Handles a key; false: it has no meaning here. */
  key(key: string): boolean {
    const { from, to } = this.window
    const middle = this.follows ? this.now : (from + to) / 2
    switch (key) {
      case 'ArrowLeft':
        this.shift((from - to) / 10)
        return true
      case 'ArrowRight':
        this.shift((to - from) / 10)
        return true
      case 'Home':
        this.look({ from: 0, to: to - from })
        return true
      case 'End':
        this.follow()
        return true
      case '+':
      case '=':
        this.zoom(middle, 1 / 1.4)
        return true
      case '-':
        this.zoom(middle, 1.4)
        return true
      default:
        return false
    }
  }

  private set(w: Window, follows: boolean): void {
    const same = w.from === this.window.from && w.to === this.window.to && follows === this.follows
    this.window = w
    this.follows = follows
    if (!same) this.changed()
  }
}
