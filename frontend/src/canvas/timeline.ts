/**
 * Shows the timeline, with marks of events above the layers. As a compact trace it has a band for each run. Opened,
 * it has a lane for each layer, and can be zoomed. Dragging on the lanes shows another moment of the run; dragging on the
 * overview moves what the lanes show.
 */
import type { Curves } from '../run/model'
import type { DeliveryRatio } from '../run/measures/deliveryRatio'
import { clock } from '../util/format'
import { later } from '../util/later'
import { minBy } from '../util/lists'
import { Layer } from './layer'
import { Surface } from './surface'
import { paintBars } from './timeline/bars'
import type { TimelineGeometry } from './timeline/geometry'
import { peakIn } from './timeline/humps'
import { paintAxis, paintLater, paintPlayhead, paintReading, timeToX, type LaneScene } from './timeline/lanes'
import { listenTimeline } from './timeline/input'
import { TimeWindow, type Grip } from './timeline/timeWindow'
import { inPaintOrder, paintMarks, type Cluster, type EventMark } from './timeline/marks'
import type * as Opened from './timeline/opened'
import { readTheme } from './theme'
import type { Point } from './types'

export interface TimelineOptions {
  /** The user has clicked a mark. */
  onMark: (mark: EventMark) => void
  /** The user asks for another moment; null: for the present. Without it, dragging moves the visible window. */
  onSeek: ((t: number | null) => void) | undefined
  /** Called with each painting: whether the whole run is in sight, and whether the user has zoomed or moved the window. */
  onWindow: (showsAll: boolean, moved: boolean) => void
  /** The overview has another width in px, or shows more or fewer virtual seconds. */
  onOverview: (width: number, seconds: number) => void
}

/** Room for the playhead and for marks at the edges. */
const OVERSCAN = 10
/** So near to the latest moment the pointer means the present, px. */
const STICKY = 5
const PATIENCE_MS = 2000

export class TimelineView {
  private readonly stage: Surface
  private readonly surface: HTMLDivElement
  private readonly layer: Layer
  private readonly timeWindow: TimeWindow
  /** The painters of the opened timeline, which are in the later script. */
  private opened: typeof Opened | undefined
  private bins: Opened.Bins | undefined
  private theme = readTheme(null)
  private curves: Curves | null = null
  private marks: readonly EventMark[] = []
  private deliveryRatio: DeliveryRatio | null = null
  private width = 0
  private height = 0
  /** Count that fills each lane. */
  private scale: number[] = []
  private clusters: Cluster[] = []
  private pointer: Point | null = null
  private hovered: EventMark | null = null
  private grip: Grip | null = null
  private stale = true
  private painted = NaN
  /** How far the run is, while a moment of its past is shown. */
  private present: number | null = null
  private measuredAt = 0
  private unjudged: readonly boolean[] = []
  /** What the overview showed last. */
  private length = 0
  private paintedWidth = 0
  /** The moment that the user drags to. */
  private dragged: number | null = null
  private released = 0

  constructor(
    private readonly host: HTMLElement,
    private geometry: TimelineGeometry,
    private readonly options: TimelineOptions,
  ) {
    this.timeWindow = new TimeWindow(() => (this.stale = true))
    this.stage = new Surface(
      host,
      (e) => this.key(e),
      () => this.measure(),
    )
    this.surface = this.stage.surface
    this.surface.role = 'slider'
    this.surface.ariaLabel = 'Moment shown'
    this.surface.ariaValueMin = this.surface.ariaValueNow = '0'
    this.layer = new Layer(this.surface, 'timeline', { overscan: OVERSCAN })
    this.setGeometry(geometry)
    this.setTheme()
    this.listen()
  }

  setCurves(curves: Curves): void {
    this.curves = curves
    this.scale = []
    this.stale = true
  }

  setMarks(marks: readonly EventMark[]): void {
    this.marks = marks
    this.stale = true
  }

  setDelivery(deliveryRatio: DeliveryRatio): void {
    this.deliveryRatio = deliveryRatio
    this.stale = true
  }

  /** Sets the latest time of the run while a moment of its past is shown; null: the present is shown. */
  setPresent(t: number | null): void {
    if (t === null && this.present !== null) this.timeWindow.follow()
    this.present = t
    this.stale = true
  }

  /** Sets when the first measurement of the links is over. */
  setMeasuredAt(t: number): void {
    this.measuredAt = t
    this.stale = true
  }

  /** The overview shows at least so many seconds. */
  setFurthest(t: number): void {
    this.timeWindow.furthest = t
    this.stale = true
  }

  /** Sets the factor by which the radio stretches all times. */
  setTimeScale(scale: number): void {
    this.timeWindow.timeScale = scale
    this.stale = true
  }

  setTheme(): void {
    this.theme = readTheme(this.host)
    this.stale = true
  }

  /** The compact trace has no overview, so closing the timeline also undoes the zoom. */
  setGeometry(geometry: TimelineGeometry): void {
    if (!geometry.open) this.timeWindow.reset()
    else if (!this.opened)
      later(() => import('./timeline/opened')).then(
        (loaded) => ([this.opened, this.stale] = [loaded, true]),
        () => undefined, // the lanes keep the plain bars of the compact trace
      )
    this.geometry = geometry
    this.measure()
  }

  /** Sets the lanes in which nothing is checked. */
  setUnjudged(lanes: readonly boolean[]): void {
    this.unjudged = lanes
    this.stale = true
  }

  /** Undoes all zooming and moving. */
  reset(): void {
    this.timeWindow.reset()
  }

  /** Where a virtual time is drawn, px from the left of the host. */
  xOf(t: number): number {
    return timeToX({ window: this.timeWindow.window, width: this.width }, t)
  }

  /** Repaints the timeline if necessary. `shown` is the moment that the pictures show. */
  frame(shown: number): void {
    // The dragged moment stays until the server shows it, or has refused to.
    const arrived =
      Math.abs(shown - (this.dragged ?? shown)) < 1e-3 || performance.now() - this.released > PATIENCE_MS
    if (!this.grip && arrived) this.dragged = null
    const at = this.dragged ?? shown
    if (this.layer.resize(this.width, this.height, this.stage.size().ratio)) this.stale = true
    const { curves, timeWindow } = this
    if (!curves || this.width < 20) return
    // Repaint only when the picture has moved by a pixel.
    const moved = Math.abs(this.xOf(at) - this.xOf(this.painted))
    if (!this.stale && moved < 0.9 && !this.rescaling(curves)) return
    timeWindow.advance(this.present ?? at)
    // The user cannot move the window of the compact trace, so it always contains the moment shown.
    if ((moved > 0 || !this.geometry.open) && this.dragged === null) timeWindow.reveal(at)
    this.rescale(curves)
    this.layer.repaint((ctx) => this.paint(ctx, curves, at))
    this.stale = false
    this.painted = at
    this.describe(at)
    this.options.onWindow(timeWindow.showsAll, timeWindow.moved)
  }

  /** Reports the shown moment to screen readers, as the value of a slider. */
  private describe(at: number): void {
    const text = clock(at, 0)
    if (this.surface.ariaValueText === text) return
    this.surface.ariaValueText = text
    this.surface.ariaValueNow = at.toFixed(0)
    this.surface.ariaValueMax = this.timeWindow.now.toFixed(0)
  }

  destroy(): void {
    this.stage.remove()
  }

  /**
   * Reads the size. It is also called on input, because the observer reports a formerly hidden timeline only a frame
   * later.
   */
  private measure(): void {
    this.width = Math.round(this.surface.clientWidth)
    this.height = this.geometry.height
    this.stale = true
  }

  /** The largest count in the visible window. */
  private peak(curves: Curves, layer: number): number {
    const wrong = curves.wrong[layer]
    const { from, to } = this.timeWindow.window
    return wrong ? Math.max(1, peakIn(curves.t, wrong, curves.size, from, to)) : 1
  }

  /** Whether the scale of some lane still differs from its visible peak. */
  private rescaling(curves: Curves): boolean {
    return (
      this.geometry.open &&
      curves.layers.some((_, i) => Math.abs((this.scale[i] ?? 0) / this.peak(curves, i) - 1) >= 0.02)
    )
  }

  /** Scales lanes to the visible peak; smoothly when the peak has left the window. */
  private rescale(curves: Curves): void {
    this.scale = curves.layers.map((_, i) => {
      const peak = this.peak(curves, i)
      const is = this.scale[i]
      return is === undefined || peak > is || is / peak - 1 < 0.02 ? peak : is + (peak - is) * 0.16
    })
  }

  private paint(ctx: CanvasRenderingContext2D, curves: Curves, at: number): void {
    const { geometry, theme, width, scale, timeWindow, marks, deliveryRatio, opened } = this
    const { window, now, length } = timeWindow
    if (length !== this.length || width !== this.paintedWidth) {
      this.options.onOverview(width, length)
      this.length = length
      this.paintedWidth = width
    }
    const scene: LaneScene = {
      geometry,
      curves,
      theme,
      window,
      width,
      now,
      at,
      scale,
      deliveryRatio,
      measuredAt: this.measuredAt,
      unjudged: this.unjudged,
    }
    ctx.save()
    ctx.beginPath()
    ctx.rect(0, -OVERSCAN, width + 2, this.height + 2 * OVERSCAN)
    ctx.clip()
    paintAxis(ctx, scene)
    if (geometry.open && opened) opened.paintLayers(ctx, scene)
    else paintBars(ctx, scene)
    opened?.paintDelivery(ctx, scene)
    ctx.restore()
    this.clusters = paintMarks(ctx, scene, marks, this.hovered)
    paintLater(ctx, scene)
    if (this.pointer && !this.grip && this.inLanes(this.pointer)) paintReading(ctx, scene, this.pointer.x)
    paintPlayhead(ctx, scene)
    const lane = geometry.overview
    if (!lane || !opened) return
    this.bins ??= new opened.Bins()
    opened.paintOverview(ctx, scene, lane, length, this.bins.update(curves, width, length), marks)
  }

  private inLanes({ y }: Point): boolean {
    return y >= this.geometry.top && y < this.geometry.bottom
  }

  private inOverview({ y }: Point): boolean {
    const lane = this.geometry.overview
    return lane !== null && y >= lane.top
  }

  private markAt({ x, y }: Point): EventMark | null {
    const lane = this.geometry.events
    if (y >= lane.top + lane.height) return null
    const beside = (c: Cluster): number => Math.max(c.x - x, x - c.end, 0)
    // Of overlapping symbols, the one that is painted on top wins a tie.
    const near = inPaintOrder(this.clusters)
      .filter((c) => beside(c) < 9)
      .toReversed()
    const found = near.toSorted((a, b) => beside(a) - beside(b))[0]?.marks ?? []
    const distance = (mark: EventMark): number => Math.abs(this.xOf(mark.t) - x)
    return minBy(found, distance) ?? null
  }

  /** Installs the handlers for the pointer and the wheel. */
  private listen(): void {
    const { timeWindow, surface } = this
    listenTimeline(surface, {
      press: (at) => {
        this.measure()
        this.grip = this.inOverview(at)
          ? timeWindow.gripOverview(at.x, this.width)
          : { what: this.options.onSeek ? 'moment' : 'lanes', x: at.x, window: timeWindow.window }
        // At once, so that the picture is there when the button is released.
        if (this.grip.what === 'moment' && !this.markAt(at)) this.seek(at.x)
      },
      drag: (at) => {
        this.pointer = null
        if (this.grip?.what === 'moment') this.seek(at.x)
        else if (this.grip && this.geometry.open) timeWindow.drag(this.grip, at.x, this.width)
      },
      release: (at, click) => {
        const mark = click ? this.markAt(at) : null
        if (mark) this.options.onMark(mark)
        this.grip = null
        this.released = performance.now()
        this.stale = true
      },
      point: (at) => {
        this.pointer = at
        this.hovered = at && this.markAt(at)
        surface.style.cursor = at ? this.cursorAt(at) : ''
        this.stale = true
      },
      wheel: (x, sideways, factor) => {
        if (!this.geometry.open) return false
        this.measure()
        const { from, to } = timeWindow.window
        const at = timeWindow.follows ? timeWindow.now : from + (x / this.width) * (to - from)
        if (sideways) timeWindow.shift((sideways / this.width) * (to - from))
        else timeWindow.zoom(at, factor)
        return true
      },
    })
  }

  private key({ key, shiftKey }: KeyboardEvent): boolean {
    return this.seekByKey(key, shiftKey ? 10 : 1) || (this.geometry.open && this.timeWindow.key(key))
  }

  /** Shows the moment at x. Beside the latest one, the pointer means the present. */
  private seek(x: number): void {
    const { window, now } = this.timeWindow
    const t = window.from + (x / this.width) * (window.to - window.from)
    const isNow = x > this.xOf(now) - STICKY
    this.dragged = isNow ? null : Math.max(0, t)
    this.stale = true
    this.options.onSeek?.(this.dragged)
    if (x < 0 || x > this.width) this.timeWindow.shift((window.to - window.from) / (x < 0 ? -40 : 40))
  }

  /** Handles the keys of a slider; false: it is none of them, or the user may only watch. */
  private seekByKey(key: string, seconds: number): boolean {
    const { onSeek } = this.options
    const to = { ArrowLeft: this.painted - seconds, ArrowRight: this.painted + seconds, Home: 0, End: null }[
      key
    ]
    if (!onSeek || to === undefined) return false
    onSeek(to === null ? null : Math.max(0, to))
    return true
  }

  private cursorAt(at: Point): string {
    if (this.hovered) return 'pointer'
    if (!this.inOverview(at)) return this.options.onSeek ? 'ew-resize' : ''
    return this.timeWindow.edgeAt(at.x, this.width) ? 'ew-resize' : 'grab'
  }
}
