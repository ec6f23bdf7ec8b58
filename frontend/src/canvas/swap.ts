/**
 * Runs the animation between the map and the ring (the "swap"). Both pictures keep running below its canvas, which fades
 * in above the picture that it leaves and fades out above the picture that it reaches.
 */
import { Layer } from './layer'
import type { TopologyView } from './map'
import type { OverlayView } from './overlay'
import type { Moment } from './overlay/traffic'
import { clamp, PHASES } from './swap/morph'
import { frameOf, paintFrame, type Frame } from './swap/painter'
import type { Spot } from './types'

/** Duration of the swap to the map and of the swap to the ring, ms. The return to the map has nothing new to explain. */
const LASTS = [1500, 3200] as const
/** A slow frame advances the animation by at most this much, so that no phase is skipped, ms. */
const LONGEST_FRAME = 100
/** The swap is skipped if the pictures are not laid out after this time, ms. */
const PATIENCE = 1000

export class SwapView {
  private readonly layer: Layer
  private shown: { frame: Frame; moment: Moment } | null = null
  private wall = performance.now()
  private waited = 0
  private inputs: unknown[] = []

  /** @param progress 0 at the map, 1 at the ring */
  constructor(
    readonly element: HTMLElement,
    private readonly map: TopologyView,
    private readonly ring: OverlayView,
    public progress: number,
  ) {
    this.layer = new Layer(element, 'swap', { opaque: true })
  }

  /** The opacity of the canvas, 0 … 1. */
  get opacity(): number {
    const { progress } = this
    return clamp(Math.min(progress / PHASES.walk[0], (1 - progress) / (1 - PHASES.turn[1])))
  }

  /**
   * Advances towards `goal` in real time, so that it also works while the run is paused. A null `goal` holds the
   * progress.
   */
  frame(goal: 0 | 1 | null, now: number, speed: number): void {
    const { map, ring, layer } = this
    const wall = performance.now()
    const passed = Math.min(LONGEST_FRAME, wall - this.wall)
    this.wall = wall
    const step = goal === null ? 0 : ((goal ? 1 : -1) * passed) / LASTS[goal]
    const progress = clamp(this.progress + step)
    // A lesson holds the swap for minutes, so a frame is painted only if it differs from the previous frame.
    const inputs = [progress, now, map.scene, map.framing, ring.figure, ring.paths.version]
    if (inputs.every((input, i) => input === this.inputs[i])) return
    const frame = frameOf(map, ring, progress)
    if (!frame) {
      this.waited += passed
      if (this.waited > PATIENCE) this.progress = goal ?? progress
      return
    }
    this.progress = progress
    this.inputs = inputs
    const moment = { now, speed, reducedMotion: false }
    this.shown = { frame, moment }
    layer.resize(map.size.width, map.size.height, Math.min(2, devicePixelRatio || 1))
    layer.repaint((ctx) => paintFrame(ctx, frame, moment))
    layer.canvas.style.opacity = String(this.opacity)
  }

  /** Paints what is shown on another context, for a picture or a clip. */
  draw(ctx: CanvasRenderingContext2D): void {
    if (this.shown && this.opacity > 0.5) paintFrame(ctx, this.shown.frame, this.shown.moment)
    else (this.progress < 0.5 ? this.map : this.ring).draw(ctx)
  }

  spots(): Spot[] {
    const frame = this.shown?.frame
    return frame?.shape.seats.flatMap((seat) => (seat ? { ...seat, r: frame.figure.marks.radius } : [])) ?? []
  }
}
