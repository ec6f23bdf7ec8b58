/**
 * Paints the map on several canvases, and repaints each only after changes. From the bottom, they show links; wrong
 * nodes; paths; the tint; nodes; and messages, selections and names.
 */
import type { Flights, MessageKind } from '../../run/model'
import type { Box } from '../../util/box'
import type { LegendEntry } from '../glyphs'
import type { Grid } from '../grid'
import { MessageSprites } from '../messageSprites'
import { Layer } from '../layer'
import type { Paths } from '../paths'
import type { Size } from '../surface'
import { paintAccess, paintCarried, type Carried } from './clients'
import type { Changes } from './changes'
import { CrossFade } from './crossfade'
import { paintFaultLabels } from './faultLabels'
import { keptFree, Labels, paintRings } from './labels'
import { paintLinkBands, paintLinks, paintLinkSigns, signBoxes } from './links'
import { namesToShow, type Focus } from './names'
import { paintNodes, repaintNodes } from './nodes'
import { paintScaleBar } from './scaleBar'
import type { Scene, TintPainter } from './scene'
import { sheetOf } from './sheet'
import { collectMessages, messageSizes, paintTrails, type Copies } from './traffic'
import { Walking } from './walking'
import { nodeBoxes, paintActivities, paintLinkNotes, paintWords, shortcutWords } from './words'
import { paintWrongNodes } from './wrongNodes'

const OVERSCAN = 64
/** Milliseconds that a link takes at least. Browsers paint later, so most of that cannot be measured. */
const LINK_MS = 0.003

/** Draws broadcasts. Its code, in `air/map`, is in the later script. */
export interface Broadcasts extends Copies {
  /** Chooses the flood for this virtual time and speed. */
  step(now: number, speed: number): void
  hidesLabel(slot: number): boolean
  /** The symbols that `paint` draws. */
  legend(): LegendEntry[]
  paint(ctx: CanvasRenderingContext2D, moment: Moment): void
}

/** Marks the part of the network that belongs to an arc of the ring. */
export interface Shade {
  /** Paints below the links. */
  below(ctx: CanvasRenderingContext2D, scene: Scene): void
  /** Paints above the nodes, away from the boxes that are `taken`. Returns the boxes of its own texts. */
  above(ctx: CanvasRenderingContext2D, scene: Scene, taken: readonly Box[]): Box[]
}

/** Everything that is needed to paint one frame of the map. */
export interface Moment {
  scene: Scene
  paths: Paths
  broadcasts?: Broadcasts | undefined
  flights: Flights | null
  kinds: readonly MessageKind[]
  /** The kind of the message in a slot, if that message should carry its type. */
  labelOf: (slot: number) => MessageKind | undefined
  /** Virtual time, virtual seconds per second, and the clock on the wall (ms). */
  now: number
  speed: number
  wall: number
  /** The camera or a node has moved since the last frame. */
  moved: boolean
  /** A node has moved since the last frame, which may have been the last step of its animation. */
  glided: boolean
  /** Nothing has moved for a while. */
  settled: boolean
  /** The user prefers reduced motion. */
  reducedMotion: boolean
  grid: Grid
  focus: Focus
  /** A client that is being dragged. */
  carried: Carried | null
  /** The picture has the keyboard focus. */
  focused: boolean
}

export class Painter {
  private readonly ground: CrossFade
  private readonly wrong: Layer
  private readonly trails: Layer
  private readonly tints: Layer
  private readonly nodes: Layer
  private readonly top: Layer
  private readonly labels = new Labels()
  private readonly walking = new Walking()
  readonly messageSprites = new MessageSprites()
  private stale = { ground: true, fade: false, nodes: true, trails: true, top: true, places: true }
  /** Where the word "shortcut" stands. */
  private words: Box[] = []
  private changed: number[] = []
  tint: TintPainter | null = null
  private shade: Shade | null = null
  private tintStale = true
  private tintPainted = 0
  private groundPainted = 0
  private wrongStale = true
  /** Where the labels of failed and lossy links stand. */
  faultBoxes: readonly Box[] = []
  private last = { now: NaN, version: -1, focused: false }

  constructor(surface: HTMLElement) {
    this.ground = new CrossFade(surface, 'links', { overscan: OVERSCAN, opaque: true })
    this.wrong = new Layer(surface, 'wrong')
    this.trails = new Layer(surface, 'trails')
    this.tints = new Layer(surface, 'tint', { overscan: OVERSCAN })
    this.nodes = new Layer(surface, 'nodes', { overscan: OVERSCAN })
    this.top = new Layer(surface, 'messages')
  }

  /** Resizes all canvases; returns true if the size has changed. */
  resize({ width, height, ratio }: Size): boolean {
    return [this.ground, this.wrong, this.trails, this.tints, this.nodes, this.top]
      .map((l) => l.resize(width, height, ratio))
      .includes(true)
  }

  /** Marks all canvases for repainting, after a change of the network, the size or the theme. */
  everything(): void {
    this.wrongStale = this.tintStale = true
    this.stale = { ground: true, fade: false, nodes: true, trails: true, top: true, places: true }
    this.changed = []
  }

  /** Marks the top canvas for repainting, because another node or link is selected or hovered. */
  refocus(): void {
    this.stale.top = this.stale.places = true
  }

  /** Marks the trails for repainting, because paths or deliveries have changed. */
  retrace(): void {
    this.stale.trails = true
  }

  setTint(tint: TintPainter | null): void {
    this.tint = tint
    this.tintStale = this.stale.places = true
  }

  setShade(shade: Shade | null): void {
    if (shade !== this.shade) this.stale.ground = this.stale.top = this.stale.places = true
    this.shade = shade
  }

  /** Marks the canvases that these changes affect for repainting. */
  note(changes: Changes): void {
    for (const v of changes.nodes) this.changed.push(v)
    if (changes.links) this.stale.ground = this.stale.fade = this.stale.trails = this.stale.top = true
    if (changes.nodes.length || changes.names) this.tintStale = true
    // The disc of a small node has the size of its symbol.
    if (changes.wrong || changes.nodes.length) this.wrongStale = true
    if (changes.names) this.refocus()
  }

  paint(m: Moment): void {
    if (m.glided) this.stale.ground = this.stale.nodes = this.tintStale = true
    this.paintGround(m)
    this.paintWrong(m)
    this.paintTrails(m)
    this.paintTint(m)
    this.paintNodes(m)
    this.paintTop(m)
    this.last = { now: m.now, version: m.scene.state.version, focused: m.focused }
  }

  /** Repaints the lowest canvas, which has the links, if that is due. */
  private paintGround({ scene, settled, reducedMotion, wall, now }: Moment): void {
    const { ground, stale, walking } = this
    if (scene.walks && walking.step(scene, wall, now, reducedMotion)) stale.ground = true
    // States arrive often: limit expensive repaints to a fifth of the time.
    const cost = Math.max(ground.cost, scene.world.m * LINK_MS)
    // Links of nodes that move stay with them.
    const due = scene.walks || (!ground.fading(wall) && wall - this.groundPainted > cost * 5)
    if (!ground.follow(scene.camera, settled) && !(stale.ground && due)) return
    const draw = (ctx: CanvasRenderingContext2D): void => this.drawGround(ctx, scene, ground.bounds)
    ground.repaint(scene.camera, draw, stale.fade && settled && !reducedMotion && !scene.walks, wall)
    this.groundPainted = wall
    stale.ground = stale.fade = false
  }

  private drawGround(ctx: CanvasRenderingContext2D, scene: Scene, bounds: Layer['bounds']): void {
    const { left, top, right, bottom } = bounds
    ctx.fillStyle = scene.theme.color.paper
    ctx.fillRect(left, top, right - left, bottom - top)
    if (scene.walks) this.walking.paint(ctx, scene)
    this.shade?.below(ctx, scene)
    paintLinks(ctx, scene, bounds)
    paintAccess(ctx, scene)
  }

  private paintTrails({ scene, paths, now, moved, reducedMotion }: Moment): void {
    const growing = !paths.drawn && now !== this.last.now && this.last.now <= paths.lastArrival
    if (!this.stale.trails && !moved && !growing) return
    const any = paths.path.length > 0 || paths.older.length > 0 || paths.drawn !== null
    this.trails.show(any)
    if (any) this.trails.repaint((ctx) => paintTrails(ctx, scene, paths, now, reducedMotion))
    this.stale.trails = false
  }

  private paintTint({ scene, settled, glided, wall }: Moment): void {
    const { tint, tints } = this
    tints.show(tint !== null)
    if (!tint) return
    // As with the links: a fifth of the time at most, unless nodes move.
    const due = glided || wall - this.tintPainted > tints.cost * 5
    if (!tints.follow(scene.camera, settled) && !(this.tintStale && due)) return
    tints.repaint((ctx) => tint(ctx, scene), scene.camera)
    this.tintPainted = wall
    this.tintStale = false
  }

  private paintWrong({ scene, moved }: Moment): void {
    const any = scene.wrong.nodes.length > 0
    this.wrong.show(any)
    if (!any || !(this.wrongStale || moved)) return
    this.wrong.repaint((ctx) => paintWrongNodes(ctx, scene))
    this.wrongStale = false
  }

  private paintNodes({ scene, settled, grid }: Moment): void {
    const { nodes, stale, changed } = this
    if (nodes.follow(scene.camera, settled) || stale.nodes || changed.length > scene.world.n / 8) {
      nodes.repaint((ctx) => paintNodes(ctx, scene, nodes.bounds, null, settled), scene.camera)
      // At rest, repaint them on whole pixels.
      stale.nodes = !settled
    } else if (changed.length && nodes.inPlace(scene.camera))
      nodes.paint((ctx) => repaintNodes(ctx, scene, grid, nodes.bounds, changed), true)
    else return
    this.changed = []
  }

  /** Repaints the top canvas, which has the messages, selections and labels, if anything on it has changed. */
  private paintTop(m: Moment): void {
    const { scene, flights, now } = m
    const { stale, messageSprites, top } = this
    if (m.focused !== this.last.focused) stale.top = true
    const changed = stale.top || m.moved || (stale.places && m.settled)
    // A command changes the messages of a paused run without moving its time.
    if (!changed && now === this.last.now && scene.state.version === this.last.version) return
    const before = messageSprites.count
    if (flights)
      collectMessages(
        scene,
        messageSprites,
        flights,
        m.kinds,
        now,
        m.speed,
        m.paths.longest,
        m.reducedMotion,
        m.broadcasts,
      )
    // Without a graphics card, showing a changed canvas takes the browser longer than painting it.
    if (!changed && !before && !messageSprites.count) return
    top.repaint((ctx) => this.drawTop(ctx, m, stale.places && m.settled, changed))
    stale.top = false
    stale.places = m.moved || (stale.places && !m.settled)
  }

  private drawTop(ctx: CanvasRenderingContext2D, m: Moment, choosePlaces = false, changed = false): void {
    const { scene, paths, focus } = m
    const { messageSprites } = this
    paintLinkBands(ctx, scene, focus)
    const notes = [...paintScaleBar(ctx, scene), ...paintLinkNotes(ctx, scene, focus.notes)]
    this.faultBoxes = paintFaultLabels(ctx, scene, focus, () => [
      ...notes,
      ...keptFree(scene),
      ...nodeBoxes(scene),
    ])
    notes.push(...this.faultBoxes, ...signBoxes(scene))
    paintRings(ctx, scene, focus.hoveredNode, focus.node, m.focused)
    m.broadcasts?.paint(ctx, m)
    messageSprites.paint(ctx, scene.theme, ...messageSizes(scene))
    paintLinkSigns(ctx, scene, focus)
    if (m.carried) paintCarried(ctx, scene, m.carried)
    notes.push(...(this.tint?.above?.(ctx, scene, notes) ?? []))
    if (paths.drawn)
      notes.push(
        ...paths.drawn.above(ctx, sheetOf(scene), [...notes, ...keptFree(scene), ...nodeBoxes(scene)]),
      )
    notes.push(...(this.shade?.above(ctx, scene, [...notes, ...keptFree(scene), ...nodeBoxes(scene)]) ?? []))
    const hops = paths.drawn?.hops ?? paths.path
    const names = this.labels.paint(ctx, scene, namesToShow(scene, focus), m.grid, hops, choosePlaces, notes)
    const taken = [...names, ...nodeBoxes(scene)]
    taken.push(...paintActivities(ctx, scene, focus, hops, taken))
    if (changed) this.words = focus.notes?.length ? [] : shortcutWords(scene, taken)
    paintWords(ctx, m, messageSprites, this.words, taken)
    messageSprites.highlight(ctx, scene.theme, focus.message ?? -1)
  }

  /** Paints everything on another context, such as that of a file. */
  draw(ctx: CanvasRenderingContext2D, m: Moment): void {
    const { scene, paths, now, reducedMotion } = m
    const bounds = { left: 0, top: 0, right: scene.camera.width, bottom: scene.camera.height }
    this.drawGround(ctx, scene, bounds)
    paintWrongNodes(ctx, scene)
    paintTrails(ctx, scene, paths, now, reducedMotion)
    this.tint?.(ctx, scene)
    paintNodes(ctx, scene, bounds, null, false)
    this.drawTop(ctx, m)
  }

  /** Forgets the positions of the labels, because another network is shown. */
  replaceNames(): void {
    this.labels.replace()
  }
}
