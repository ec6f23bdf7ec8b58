/** Animates the positions of the nodes. Moved nodes glide, new nodes grow, and mobile nodes move in straight lines. */
import type { Places, World } from '../run/model'
import { ease } from './camera'
import { boxOfPoints } from './grid'
import type { Point } from './types'
import { type Box } from '../util/box'

const GLIDE = 420
/** The longest time that a mobile node takes from one reported position to the next, ms. */
const LONGEST = 1000
/** In larger networks the distance between the closest nodes is estimated. */
const MEASURED = 300

export class Layout {
  x = new Float32Array(0)
  y = new Float32Array(0)
  /** Size of a new node, 0 … 1. */
  grown = new Float32Array(0)
  /** Typical distance between neighbouring nodes, in world units. */
  spacing = 1
  /** The distance to the nearest node that nearly all nodes keep, in world units. */
  closest = 1
  box: Box = { left: 0, top: 0, right: 1, bottom: 1 }
  private from: { x: Float32Array; y: Float32Array; grown: Float32Array } | null = null
  private to: Places = this
  private world: World | null = null
  private start = 0
  private lasts = GLIDE
  private straight = false
  /** The node that the user is moving, and its position. */
  lifted: (Point & { node: number }) | null = null
  private hasLiftChanged = false

  /** Holds a node at a position, or with null puts it back. */
  lift(lifted: Layout['lifted']): void {
    const node = this.lifted?.node ?? -1
    this.put({ node, x: this.to.x[node]!, y: this.to.y[node]! })
    this.put((this.lifted = lifted))
    this.hasLiftChanged = true
  }

  private put(at: Layout['lifted']): void {
    if (!at) return
    this.x[at.node] = at.x
    this.y[at.node] = at.y
  }

  /** Adopts a new network. With `animate`, nodes glide from their old positions and new nodes grow. */
  setWorld(world: World, now: number, animate: boolean): void {
    const before = this.world
    const at = new Map(before?.ids.map((id, i) => [id, i]))
    const from = { x: world.x.slice(), y: world.y.slice(), grown: new Float32Array(world.n) }
    let moved = false
    world.ids.forEach((id, i) => {
      const j = at.get(id)
      if (j !== undefined) {
        from.x[i] = this.x[j]!
        from.y[i] = this.y[j]!
        from.grown[i] = this.grown[j]!
      }
      moved ||= from.grown[i] !== 1 || from.x[i] !== world.x[i] || from.y[i] !== world.y[i]
    })
    this.world = this.to = world
    this.measure(world)
    this.begin(now, GLIDE, false)
    if (animate && moved) {
      this.from = from
      this.x = from.x.slice()
      this.y = from.y.slice()
      this.grown = from.grown.slice()
    } else {
      this.from = null
      this.x = world.x.slice()
      this.y = world.y.slice()
      this.grown = new Float32Array(world.n).fill(1)
    }
  }

  /** Moves mobile nodes to their new positions, in as much time as has passed since the previous call. */
  follow(places: Places, now: number, animate: boolean): void {
    this.from = { x: this.x.slice(), y: this.y.slice(), grown: this.grown.slice() }
    this.to = places
    this.begin(now, animate ? Math.min(LONGEST, now - this.start) : 0, true)
  }

  /** Starts an animation of `lasts` ms, which is linear if `straight` and eased otherwise. */
  private begin(now: number, lasts: number, straight: boolean): void {
    this.start = now
    this.lasts = lasts
    this.straight = straight
  }

  /** Advances the animation; true when a node has moved. */
  step(now: number): boolean {
    const { from, to, hasLiftChanged } = this
    this.hasLiftChanged = false
    this.put(this.lifted)
    if (!from) return hasLiftChanged
    const passed = this.lasts > 0 ? Math.min(1, Math.max(0, (now - this.start) / this.lasts)) : 1
    const u = this.straight ? passed : ease(passed)
    for (let i = 0; i < this.x.length; i++) {
      this.x[i] = from.x[i]! + (to.x[i]! - from.x[i]!) * u
      this.y[i] = from.y[i]! + (to.y[i]! - from.y[i]!) * u
      this.grown[i] = from.grown[i]! + (1 - from.grown[i]!) * u
    }
    this.put(this.lifted)
    if (u >= 1) this.from = null
    return true
  }

  get moving(): boolean {
    return this.from !== null
  }

  /** Computes `box`, `spacing` and `closest` for a network. */
  private measure(world: World): void {
    const [left, top, right, bottom] = world.corners ?? []
    const [x, y] =
      bottom === undefined
        ? [world.x, world.y]
        : [
            [...world.x, left!, right!],
            [...world.y, top!, bottom],
          ]
    const box = world.n ? boxOfPoints(x, y) : boxOfPoints([0, 1], [0, 1])
    // Give a box without width or height some size.
    const size = Math.max(box.right - box.left, box.bottom - box.top) || 1
    for (const [low, high] of [
      ['left', 'right'],
      ['top', 'bottom'],
    ] as const) {
      const lacking = size * 0.2 - (box[high] - box[low])
      if (lacking > 0) {
        box[low] -= lacking / 2
        box[high] += lacking / 2
      }
    }
    this.box = box
    this.spacing = Math.sqrt(((box.right - box.left) * (box.bottom - box.top)) / Math.max(1, world.n))
    this.closest = world.n > MEASURED ? 0.35 * this.spacing : closestOf(world)
  }
}

/**
 * Returns the distance to the nearest node that nearly all nodes keep. In a larger network a few nodes may overlap,
 * because one close pair should not make all nodes small.
 */
function closestOf({ x, y, n }: World): number {
  const nearest = x.map((_, v) => {
    let least = Infinity
    for (let w = 0; w < n; w++) if (w !== v) least = Math.min(least, Math.hypot(x[v]! - x[w]!, y[v]! - y[w]!))
    return least
  })
  return nearest.sort()[Math.floor(n / 24)] ?? 1
}
