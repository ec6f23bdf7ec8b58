/** Holds the camera and the layout of the map, and tracks whether the user has moved the camera. */
import { Camera, fitFrame, STRETCH } from '../camera'
import type { Box } from '../../util/box'
import { Layout } from '../layout'
import { haloRadius } from '../named'
import type { Size } from '../surface'
import type { Padding, Point } from '../types'
import { SCALE_BAR_ROOM } from './scaleBar'
import { nodeSize, widestReach } from './scene'
import type { Places, World } from '../../run/model'

/** Time without movement after which a gesture is over, ms. */
const SETTLE = 140
const GLIDE = 420
/** Larger networks change without animation. */
const GLIDING = 2000
const EDGE = 40
const NO_PADDING: Padding = { top: 0, right: 0, bottom: 0, left: 0 }

export class Viewpoint {
  readonly camera = new Camera()
  readonly layout = new Layout()
  /** A drag or pinch is under way. */
  grabbing = false
  private touched = false
  /** The area that another user has chosen, while it is shown; null: the whole network is shown. */
  private followed: Box | null = null
  private world: World | null = null
  /** Names are so many times larger, as for a projector. */
  private enlarged = 1
  private movedAt = 0
  private seen = -1

  /** @param onMove the user moves the camera */
  constructor(
    private padding: Padding,
    private readonly reducedMotion: () => boolean,
    private readonly onMove: () => void = () => undefined,
  ) {}

  /** The part of the network that the user has chosen to see; null: all of it. */
  get box(): Box | null {
    if (!this.touched) return null
    const { x: left, y: top } = this.camera.worldAt(0, 0)
    const { x: right, y: bottom } = this.camera.worldAt(this.camera.width, this.camera.height)
    return { left, top, right, bottom }
  }

  /** Shows the area that another user, such as the presenter, has chosen; null: the whole network. */
  show(box: Box | null): void {
    this.touched = false
    this.followed = box
    this.refit(this.lasts(GLIDE))
  }

  /** Records and reports that the user has moved the camera. */
  private touch(): void {
    this.touched = true
    this.onMove()
  }

  setWorld(world: World, first: boolean): void {
    this.world = world
    this.camera.stretch = world.unit_m ? 1 : STRETCH
    const glide = !first && world.n <= GLIDING && !this.reducedMotion()
    this.layout.setWorld(world, performance.now(), glide)
    // A node that the user puts down must stay under the hand.
    if (!this.touched && !this.layout.lifted) this.refit(glide ? GLIDE : 0)
  }

  /** Moves mobile nodes to their new positions. With `first`, they jump there, because no earlier position was shown. */
  follow(places: Places, first: boolean): void {
    const now = performance.now()
    this.layout.follow(places, now, !first && !this.reducedMotion())
    if (first) this.layout.step(now)
  }

  /** Changes the padding, and fits the map again unless the user has moved the camera. */
  pad(padding: Partial<Padding>, glide: boolean): void {
    const before = JSON.stringify(this.padding)
    this.padding = { ...this.padding, ...padding }
    if (!this.touched && before !== JSON.stringify(this.padding)) this.refit(glide ? this.lasts(GLIDE) : 0)
  }

  resize({ width, height }: Size): void {
    this.camera.width = width
    this.camera.height = height
    this.camera.version++
    if (!this.touched) this.refit(0)
  }

  /** Advances the animations to `wall` ms. Returns what has moved. */
  step(wall: number): { panned: boolean; gliding: boolean } {
    this.camera.step(wall)
    const gliding = this.layout.step(wall)
    const panned = this.camera.version !== this.seen
    this.seen = this.camera.version
    if (panned) this.movedAt = wall
    return { panned, gliding }
  }

  /** Whether all drags and animations have ended, and the camera has been still for a moment. */
  settled(wall: number): boolean {
    return !this.grabbing && !this.camera.gliding && !this.layout.moving && wall - this.movedAt > SETTLE
  }

  fit(): void {
    this.show(null)
    this.onMove()
  }

  pan(dx: number, dy: number): void {
    this.touch()
    this.camera.pan(dx, dy)
  }

  zoomAt(x: number, y: number, factor: number, smooth: boolean): void {
    this.touch()
    this.camera.zoomAt(x, y, factor, performance.now(), smooth ? this.lasts(180) : 0)
  }

  /** Pans to a node outside the picture. */
  reveal(node: number): void {
    const { x, y } = this.screenOf(node)
    const { width, height } = this.camera
    const dx = Math.max(0, EDGE - x) - Math.max(0, x - (width - EDGE))
    const dy = Math.max(0, EDGE - y) - Math.max(0, y - (height - EDGE))
    if (dx || dy) this.pan(dx, dy)
  }

  screenOf(node: number): Point {
    const { camera, layout } = this
    return { x: camera.screenX(layout.x[node] ?? 0), y: camera.screenY(layout.y[node] ?? 0) }
  }

  /** Returns the duration of an animation, which is 0 if the user prefers reduced motion. */
  private lasts(ms: number): number {
    return this.reducedMotion() ? 0 : ms
  }

  /** The padding, widened where a node at the edge would be cut off. Nodes grow with the picture. */
  private roomForGlyphs(): Padding {
    const { camera, layout, padding } = this
    const { scale, ax, ay } = fitFrame(layout.box, camera.width, camera.height, padding, camera.stretch)
    if (!this.world) return padding
    const { r, font } = nodeSize(this.world, layout, scale * Math.sqrt(ax * ay), this.enlarged)
    // A named node has a caption below it, which is wider than the node.
    const side = (name: keyof Padding, caption: number): number =>
      Math.max(padding[name], font ? haloRadius(r) + caption * Math.min(1, r / 20) : widestReach(r))
    const scaleBar = this.world.unit_m ? r + 4 + SCALE_BAR_ROOM * this.enlarged : 0
    return {
      top: side('top', 6),
      right: side('right', 26),
      bottom: Math.max(side('bottom', 34), scaleBar),
      left: side('left', 26),
    }
  }

  /** Makes names and named nodes `scale` times as large. */
  enlarge(scale: number): void {
    if (scale === this.enlarged) return
    this.enlarged = scale
    this.camera.version++
    if (!this.touched) this.refit(0)
  }

  /** Fits the camera to the network or to the followed area, in an animation of `lasts` ms. */
  private refit(lasts: number): void {
    const { camera, followed } = this
    if (!camera.width) return
    const now = performance.now()
    camera.fit(this.layout.box, this.roomForGlyphs(), now, lasts)
    if (followed) camera.show(followed, NO_PADDING, now, lasts)
  }
}
