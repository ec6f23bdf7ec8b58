/**
 * The picture of the network. The socket updates the columns given to `setState`; `frame` paints what has
 * changed.
 */
import type { Places, World } from '../run/model'
import type { Box } from '../util/box'
import { neighbourInDirection } from './direction'
import type { GestureTarget } from './gestures'
import { Grid } from './grid'
import { Picture } from './picture'
import { Surface } from './surface'
import { readTheme } from './theme'
import { nearestRouter, type Carried } from './map/clients'
import { absorbLooks, absorbState, noChanges } from './map/changes'
import { pressKey } from './map/keyboard'
import type { Focus } from './map/names'
import { Painter, type Moment } from './map/painter'
import { centremost, pickAt } from './map/pick'
import { createScene, project, reach, type Scene, type TintPainter } from './map/scene'
import { Viewpoint } from './map/viewpoint'
import type { Direction, Hit, Padding, Point, Spot, TopologyOptions, Via } from './types'

const PADDING: Padding = { top: 36, right: 40, bottom: 58, left: 40 }

export class TopologyView extends Picture {
  protected readonly stage: Surface
  private readonly painter: Painter
  private readonly view: Viewpoint
  private scene: Scene | null = null
  private grid = new Grid([], [], 0)
  private pointed: readonly number[] = []
  private selected: Hit | null = null
  private hovered: Hit | null = null
  private quiet = false
  private carried: Carried | null = null
  /** Where the pointer has moved to since the last frame; null: away. */
  private pointer: Point | null | undefined
  protected seen = { state: -1, paths: -1 }
  private places: Places | null = null
  /** What was painted last. */
  private moment: Moment | null = null

  constructor(
    host: HTMLElement,
    private readonly options: TopologyOptions = {},
  ) {
    super()
    this.stage = new Surface(host, this.gestures(), (e) => this.key(e))
    this.view = new Viewpoint(
      { ...PADDING, ...options.padding },
      () => this.stage.reducedMotion,
      options.onMove,
    )
    this.painter = new Painter(this.stage.surface)
    this.setTheme()
  }

  setWorld(world: World): void {
    const before = this.world
    this.view.setWorld(world, before === null)
    this.grid = new Grid(world.x, world.y, world.n)
    const node = this.selected && 'node' in this.selected ? before?.ids[this.selected.node] : undefined
    const again = node === undefined ? -1 : world.ids.indexOf(node)
    this.selected = again < 0 ? null : { node: again }
    this.hovered = this.carried = null
    this.world = world
    this.scene = null
    this.paths.forget()
    this.painter.replaceNames()
  }

  setTheme(): void {
    this.theme = readTheme(this.stage.theme)
    if (this.scene) this.scene.theme = this.theme
    this.painter.everything()
  }

  setPadding(padding: Partial<Padding>): void {
    this.view.pad(padding, this.scene !== null)
  }

  /** null: none. */
  setTint(tint: TintPainter | null): void {
    this.painter.setTint(tint)
  }

  /** Hides trails, deliveries and the healing wave, so that routes drawn above the map stand out. */
  setQuiet(quiet: boolean): void {
    if (quiet !== this.quiet) this.scene = null
    this.quiet = quiet
  }

  select(node: number | null): void {
    this.selected = node === null ? null : { node }
    this.painter.refocus()
  }

  /** Names these nodes, however small the picture is. */
  name(nodes: readonly number[]): void {
    this.pointed = nodes
    this.painter.refocus()
  }

  selectLink(link: number | null): void {
    this.selected = link === null ? null : { link }
    this.painter.refocus()
  }

  /** Hovers a node from elsewhere; null leaves a link alone that the pointer is on here. */
  hover(node: number | null): void {
    if (node === null && this.hovered && 'link' in this.hovered) return
    this.hovered = node === null ? null : { node }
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

  /** Shows what somebody else has chosen to see. */
  show(box: Box | null): void {
    this.view.show(box)
  }

  /** Larger (> 1) or smaller around the middle of the picture. */
  zoomBy(factor: number): void {
    const { width, height } = this.view.camera
    this.view.zoomAround(width / 2, height / 2, factor)
  }

  /** Where a node is drawn, px in the host. */
  screenOf(node: number): Point {
    return this.view.screenOf(node)
  }

  spots(): Spot[] {
    const { scene } = this
    if (!scene) return []
    return Array.from(scene.look, (look, node) => ({
      node,
      x: scene.sx[node]!,
      y: scene.sy[node]!,
      r: reach(look, scene.r) - 2,
    })).filter(({ x }) => !Number.isNaN(x))
  }

  /** The world coordinates under a point of the host. */
  worldAt(x: number, y: number): Point {
    return this.view.camera.worldAt(x, y)
  }

  /** The node that lies from `node` in a direction, the middle one when `node` is -1; -1: none. */
  neighbourInDirection(node: number, direction: Direction): number {
    const s = this.scene
    if (!s) return -1
    return node < 0 ? centremost(s) : neighbourInDirection(s.sx, s.sy, node, direction)
  }

  pick(x: number, y: number, via: Via = 'mouse'): Hit | null {
    return this.scene && pickAt(this.scene, this.grid, x, y, via)
  }

  frame(now: number, speed = 1): void {
    const wall = performance.now()
    const { view, paths, painter } = this
    const size = this.stage.size((this.world?.n ?? 0) > 3000 ? 1.5 : 3)
    if (painter.resize(size)) {
      view.resize(size)
      painter.everything()
    }
    if (!this.world || !this.state || size.width < 8 || size.height < 8) return
    const { panned, gliding } = view.step(wall)
    if (this.flights) paths.read(this.flights, this.kinds, now)
    this.absorb()
    const { scene } = this
    if (!scene) return
    if (gliding || panned) project(scene)
    if (panned) this.options.onCamera?.()
    this.point()
    this.moment = {
      scene,
      paths,
      flights: this.flights,
      kinds: this.kinds,
      now,
      speed,
      wall,
      moved: gliding || panned,
      settled: view.settled(wall),
      reducedMotion: this.stage.reducedMotion,
      grid: this.grid,
      focus: this.focus(),
      carried: this.carried,
      focused: this.stage.focused,
    }
    painter.paint(this.moment)
  }

  /** Paints what is shown on another context, for a picture or a clip. */
  draw(ctx: CanvasRenderingContext2D): void {
    if (this.moment) this.painter.draw(ctx, this.moment)
  }

  /** Size of the picture, px. */
  get size(): { width: number; height: number } {
    return this.stage.size()
  }

  private absorb(): void {
    const { state, world, paths, painter, view } = this
    // Between a new world and its first full frame the columns still have the old lengths.
    if (!state || !world || state.flags.length !== world.n || state.link.length !== world.m) return
    const changes = noChanges()
    const fresh = this.scene === null
    const scene = (this.scene ??= createScene(world, state, view.camera, view.layout, this.theme))
    scene.quiet = this.quiet
    if (state.places && state.places !== this.places) {
      this.places = state.places
      this.grid = new Grid(state.places.x, state.places.y, world.n)
      view.follow(state.places, fresh)
    }
    if (fresh || state.version !== this.seen.state) absorbState(scene, state, paths, changes)
    else if (paths.version !== this.seen.paths) absorbLooks(scene, paths, changes)
    if (paths.version !== this.seen.paths) painter.retrace()
    this.seen = { state: state.version, paths: paths.version }
    if (fresh) {
      project(scene)
      painter.everything()
    } else painter.note(changes)
  }

  private focus(): Focus {
    const { selected, hovered } = this
    return {
      node: selected && 'node' in selected ? selected.node : -1,
      link: selected && 'link' in selected ? selected.link : -1,
      hoveredNode: hovered && 'node' in hovered ? hovered.node : -1,
      hoveredLink: hovered && 'link' in hovered ? hovered.link : -1,
      publisher: this.paths.publisher,
      pointed: this.pointed,
    }
  }

  private gestures(): GestureTarget {
    return {
      pan: (dx, dy) => this.view.pan(dx, dy),
      zoomAt: (x, y, factor) => this.view.zoomAt(x, y, factor),
      click: (at, via) => this.options.onPick?.(this.pick(at.x, at.y, via), at, via),
      doubleClick: (at) => {
        if (!this.pick(at.x, at.y)) this.view.zoomAround(at.x, at.y, 2)
      },
      take: (at, via) => {
        const hit = this.pick(at.x, at.y, via)
        if (!this.options.onAttach || !this.scene || !hit || !('node' in hit)) return false
        const { node } = hit
        if (this.scene.home[node] === node) return false
        this.carried = { node, at, router: this.scene.home[node]! }
        return true
      },
      carry: (at) => {
        if (!this.carried || !this.scene) return
        this.carried = { ...this.carried, at, router: nearestRouter(this.scene, at) }
        this.painter.refocus()
      },
      drop: (done) => {
        const { carried, scene } = this
        this.carried = null
        this.painter.refocus()
        if (done && carried && carried.router >= 0 && carried.router !== scene?.home[carried.node])
          this.options.onAttach?.(carried.node, carried.router)
      },
      point: (at) => (this.pointer = at),
      grab: (grabbing) => {
        this.view.grabbing = grabbing
        this.stage.surface.style.cursor = grabbing ? 'grabbing' : ''
      },
    }
  }

  /** Finds what the pointer is on, once a frame. */
  private point(): void {
    if (this.pointer === undefined) return
    const hit = this.pointer ? this.pick(this.pointer.x, this.pointer.y) : null
    this.pointer = undefined
    if (JSON.stringify(hit) === JSON.stringify(this.hovered)) return
    this.hovered = hit
    this.stage.surface.style.cursor = hit ? 'pointer' : ''
    this.painter.refocus()
    this.options.onHover?.(hit)
  }

  private key(e: KeyboardEvent): boolean {
    const { node } = this.focus()
    return pressKey(e, {
      step: (direction) => {
        const next = this.neighbourInDirection(node, direction)
        if (next < 0) return false
        this.options.onStep?.(next)
        this.view.reveal(next)
        return true
      },
      pan: (dx, dy) => this.view.pan(dx, dy),
      zoomBy: (factor) => this.zoomBy(factor),
      fit: () => this.fit(),
      pickSelected: () => {
        if (node < 0) return false
        this.options.onPick?.({ node }, this.screenOf(node), 'keyboard')
        return true
      },
    })
  }
}
