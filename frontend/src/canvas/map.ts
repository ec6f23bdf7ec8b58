/** Shows the map of the network. The socket updates the columns given to `setState`; `frame` paints what has changed. */
import type { Places, World } from '../run/model'
import type { Box } from '../util/box'
import { neighbourInDirection } from './direction'
import { fingerprint } from './fingerprint'
import type { GestureTarget } from './gestures'
import type { LegendEntry } from './glyphs'
import { Grid } from './grid'
import type { MessageSprites } from './messageSprites'
import type { Curve } from './overlay/curve'
import { Picture } from './picture'
import type { Sketch } from './sketch/types'
import { readTheme } from './theme'
import { nearestRouter, type Carried } from './map/clients'
import { absorbLooks, absorbState, noChanges } from './map/changes'
import { legendOfMap } from './map/legend'
import { drawnLink } from './map/links'
import { Painter, type Broadcasts, type Moment, type Shade } from './map/painter'
import { nearestNode, pickAt } from './map/pick'
import { createScene, haloOf, project, reachOf, type Scene, type TintPainter } from './map/scene'
import { Viewpoint } from './map/viewpoint'
import type { Anchor, Direction, Hit, Padding, Point, Spot, TopologyOptions, Via } from './types'

const PADDING: Padding = { top: 36, right: 40, bottom: 58, left: 40 }

export class TopologyView extends Picture<TopologyOptions> {
  private readonly painter: Painter
  protected readonly sprites: MessageSprites
  private readonly view: Viewpoint
  /** What is painted. The animation of a swap reads it. */
  scene: Scene | null = null
  /** Changes whenever the picture moves as a whole, as in a zoom, but not when its nodes move by themselves. */
  framing = 0
  broadcasts: Broadcasts | undefined
  private grid = new Grid([], [], 0)
  private quiet = false
  private carried: Carried | null = null
  protected seen = { state: -1, paths: -1 }
  private places: Places | null = null
  /** What was painted last. */
  private moment: Moment | null = null

  constructor(host: HTMLElement, options: TopologyOptions = {}) {
    super(host, options)
    this.view = new Viewpoint(
      { ...PADDING, ...options.padding },
      () => this.stage.reducedMotion,
      options.onMove,
    )
    this.painter = new Painter(this.stage.surface)
    this.sprites = this.painter.messageSprites
    this.setTheme()
  }

  override setWorld(world: World): void {
    this.view.setWorld(world, this.world === null)
    super.setWorld(world)
    this.grid = new Grid(world.x, world.y, world.n)
    this.scene = this.carried = null
    this.painter.replaceNames()
  }

  setTheme(): void {
    this.theme = readTheme(this.stage.theme)
    if (this.scene) this.scene.theme = this.theme
    this.view.enlarge(this.theme.scale)
    this.painter.everything()
  }

  setPadding(padding: Partial<Padding>): void {
    this.view.pad(padding, this.scene !== null)
  }

  /** Sets the painter that colours each node by a value; null: none. */
  setTint(tint: TintPainter | null): void {
    this.painter.setTint(tint)
  }

  /** Hides trails and deliveries, so that a fault and the wrong nodes stand out. */
  setQuiet(quiet: boolean): void {
    if (quiet !== this.quiet) this.scene = null
    this.quiet = quiet
  }

  /** Draws a node without its links, at these world coordinates or where it is. The node -1 puts it back. */
  lift(node: number, at?: Point): void {
    const { layout } = this.view
    if (node !== layout.lifted?.node) this.seen.state = -1
    layout.lift(node < 0 ? null : { node, x: layout.x[node]!, y: layout.y[node]!, ...at })
    const { x, y } = node < 0 ? (this.state?.places ?? this.world ?? layout) : layout
    this.grid = new Grid(x, y, x.length)
  }

  /** Draws a flood instead of the path of the real publication; null: none. */
  setFlood(flood: Sketch | null): void {
    this.paths.flood = flood
    this.paths.version++
    this.refocus()
  }

  override setShade(shade: Shade | null): void {
    this.painter.setShade(shade)
  }

  protected refocus(): void {
    this.painter.refocus()
  }

  /** Shows the whole network. */
  fit(): void {
    this.view.fit()
  }

  /** The part of the network that the user has chosen to see; null: all of it. */
  get box(): Box | null {
    return this.view.box
  }

  get isMoved(): boolean {
    return this.view.box !== null
  }

  /** Shows the area that another user, such as the presenter, has chosen; null: the whole network. */
  show(box: Box | null): void {
    this.view.show(box)
  }

  protected pan(dx: number, dy: number): void {
    this.view.pan(dx, dy)
  }

  protected zoomAt(x: number, y: number, factor: number, smooth = false): void {
    this.view.zoomAt(x, y, factor, smooth)
  }

  /** Where a node is drawn, px in the host. */
  screenOf(node: number): Point {
    return this.view.screenOf(node)
  }

  protected anchorOfNode(node: number): Anchor | null {
    const { scene } = this
    if (!scene || !Number.isFinite(scene.sx[node])) return null
    return { x: scene.sx[node]!, y: scene.sy[node]!, r: haloOf(scene, node) }
  }

  curvesOf(link: number): Curve[] {
    return this.scene && link < this.scene.world.m ? [drawnLink(this.scene, link).curve] : []
  }

  spots(): Spot[] {
    const { scene } = this
    if (!scene) return []
    return Array.from(scene.look, (_, node) => ({
      node,
      x: scene.sx[node]!,
      y: scene.sy[node]!,
      r: reachOf(scene, node) - 2,
    })).filter(({ x }) => !Number.isNaN(x))
  }

  /** The world coordinates under a point of the host. */
  worldAt(x: number, y: number): Point {
    return this.view.camera.worldAt(x, y)
  }

  /**
   * Selects the next node in a direction, or the node in the middle if none is selected. Returns false if there is none.
   */
  protected step(direction: Direction): boolean {
    const { scene, size } = this
    if (!scene) return false
    const { node } = this.focus
    const next =
      node < 0
        ? nearestNode(scene, { x: size.width / 2, y: size.height / 2 })
        : neighbourInDirection(scene.sx, scene.sy, node, direction)
    if (next < 0) return false
    this.options.onStep?.(next)
    this.view.reveal(next)
    return true
  }

  pick(x: number, y: number, via: Via = 'mouse'): Hit | null {
    return this.scene && pickAt(this.scene, this.grid, x, y, via)
  }

  frame(now: number, speed = 1): void {
    const wall = performance.now()
    const { view, paths, painter, broadcasts } = this
    const size = this.stage.size((this.world?.n ?? 0) > 3000 ? 1.5 : 3)
    if (painter.resize(size)) {
      view.resize(size)
      painter.everything()
    }
    if (!this.world || !this.state || size.width < 8 || size.height < 8) return
    const { panned, gliding } = view.step(wall)
    this.read(now)
    broadcasts?.step(now, speed)
    this.absorb()
    const { scene } = this
    if (!scene) return
    if (gliding || panned) project(scene)
    if (panned || (gliding && !scene.walks)) this.framing++
    if (panned) this.options.onCamera?.()
    this.point()
    this.moment = {
      scene,
      paths,
      broadcasts,
      flights: this.flights,
      kinds: this.kinds,
      now,
      speed: this.paceOf(speed),
      labelOf: (slot) => (broadcasts?.hidesLabel(slot) ? undefined : this.labelOf(slot, now, speed)),
      wall,
      moved: gliding || panned,
      glided: gliding,
      settled: view.settled(wall),
      reducedMotion: this.stage.reducedMotion,
      grid: this.grid,
      focus: this.focus,
      carried: this.carried,
      focused: this.stage.focused,
    }
    painter.paint(this.moment)
  }

  /** Paints what is shown on another context, for a picture or a clip. */
  draw(ctx: CanvasRenderingContext2D): void {
    if (this.moment) this.painter.draw(ctx, this.moment)
  }

  /** The boxes of the labels of failed and lossy links, which nothing should cover. */
  get faultBoxes(): readonly Box[] {
    return this.painter.faultBoxes
  }

  legend(): LegendEntry[] {
    const { moment, painter, sprites } = this
    if (!moment) return []
    return [...(painter.tint?.legend?.(moment.scene) ?? []), ...legendOfMap(moment), ...sprites.legend()]
  }

  /** Updates the scene from the latest state, and tells the painter what has changed. */
  private absorb(): void {
    const { state, world, paths, painter, view } = this
    // Between a new world and its first full frame the columns still have the old lengths.
    if (!state || !world || state.flags.length !== world.n || state.link.length !== world.m) return
    const changes = noChanges()
    const fresh = this.scene === null
    const scene = (this.scene ??= createScene(world, state, view.camera, view.layout, this.theme))
    scene.quiet = this.quiet
    scene.lifted = view.layout.lifted?.node
    scene.control = this.details.control
    // Earlier misses would be taken for the result of a move.
    const isBare = this.quiet || (view.layout.lifted && !paths.sketch)
    scene.marked = isBare ? { ...this.drawnMarks, states: new Map() } : this.drawnMarks
    const print = fingerprint(state)
    if (state.places && state.places !== this.places) {
      this.places = state.places
      this.grid = new Grid(state.places.x, state.places.y, world.n)
      view.follow(state.places, fresh)
    }
    if (fresh || print !== this.seen.state) absorbState(scene, state, paths, changes)
    else if (paths.version !== this.seen.paths) absorbLooks(scene, paths, changes)
    if (paths.version !== this.seen.paths) painter.retrace()
    this.seen = { state: print, paths: paths.version }
    if (fresh) {
      project(scene)
      this.framing++
      painter.everything()
    } else painter.note(changes)
  }

  /** Returns the handlers that drag a node, or a client to another router, and set the cursor while the map is panned. */
  protected override drags(): Partial<GestureTarget> {
    /** From the pointer to the centre of the dragged node. */
    let grip: Point | null = null
    const lift = (at: Point, via: Via): boolean => {
      const hit = this.pick(at.x, at.y, via)
      if (!hit || !('node' in hit) || !this.options.onLift?.(hit.node, via)) return false
      const { x, y } = this.screenOf(hit.node)
      grip = { x: x - at.x, y: y - at.y }
      return true
    }
    return {
      hold: (at) => lift(at, 'touch'),
      take: (at, via) => {
        const hit = this.pick(at.x, at.y, via)
        if (!this.options.onAttach || !this.scene || !hit || !('node' in hit)) return false
        const { node } = hit
        if (this.scene.home[node] === node) return via === 'mouse' && lift(at, via)
        this.carried = { node, at, router: this.scene.home[node]! }
        return true
      },
      carry: (at) => {
        if (grip) this.options.onCarry?.({ x: at.x + grip.x, y: at.y + grip.y })
        if (!this.carried || !this.scene) return
        this.carried = { ...this.carried, at, router: nearestRouter(this.scene, at) }
        this.painter.refocus()
      },
      drop: (done) => {
        const { carried, scene } = this
        if (grip) this.options.onDrop?.(done)
        this.carried = grip = null
        this.painter.refocus()
        if (done && carried && carried.router >= 0 && carried.router !== scene?.home[carried.node])
          this.options.onAttach?.(carried.node, carried.router)
      },
      grab: (grabbing) => {
        this.view.grabbing = grabbing
        this.stage.surface.style.cursor = grabbing ? 'grabbing' : ''
      },
    }
  }
}
