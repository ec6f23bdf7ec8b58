/** Paints a flood on the map. The live map, previews, *Why?* and exports all use this painter. */
import { isAlive, isBlocked } from '../../canvas/failures'
import type { LegendEntry } from '../../canvas/glyphs'
import { haloOf, isInSight, reachOf, type Scene } from '../../canvas/map/scene'
import { trailWidth } from '../../canvas/map/traffic'
import { BADGED, TRAIT } from '../../canvas/named'
import { along, straight, trace, type Curve } from '../../canvas/overlay/curve'
import { stroke } from '../../canvas/pen'
import { boxAround } from '../../canvas/room'
import { paintRoute } from '../../canvas/sketch/route'
import type { Sheet, Sketch, SketchHop } from '../../canvas/sketch/types'
import { fade, mix } from '../../canvas/theme'
import type { Box } from '../../util/box'
import { called, ordinal } from '../../util/format'
import { range } from '../../util/lists'
import type { AirFrame } from '../../wire/messages.gen'
import { arrowOf, paintArrows, pointOf, stubOf } from './arrows'
import { reasonOf, rivalsOf, type Copy, type Flood } from './flood'
import { legendOf } from './legend'
import { arcsBox, paintArcs, paintLossSigns } from './nodes'
import { paintRings } from './rings'
import { pointsOn, writeWords, type Word } from './words'

export interface FloodStyle {
  /** The frames that get rings. */
  onAir?: readonly AirFrame[]
  /** The flood is only possible, so its arrows are dashed. */
  isHypothetical?: boolean
  /** The map shows the network after the flood, so nothing is drawn on what has failed since. */
  isLive?: boolean
  /** The nodes on the route that is explained. Their first copies get the wide arrows instead of the senders' copies. */
  route?: ReadonlySet<number>
  /** The nodes around which the caller paints halos, and the silent node that the caller labels. */
  haloed?: ReadonlySet<number>
  decider?: number | undefined
  /** The nodes that an explanation mentions. Only they get words, apart from the ordinals. */
  mentions?: ReadonlySet<number>
  /** A later copy that matters, and its label. */
  repetition?: (Copy & { text: string }) | undefined
  delivered?: ReadonlySet<number> | undefined
  opacity?: number
  /** A sentence for the row above the map. */
  hint?: string | undefined
}

/** With more nodes in sight, a flood has no words. */
const MOST_WORDED = 40
/** Among more symbols, whose names need room too, a silent node gets no word. */
const FEW_SYMBOLS = 15
/** The reasons of so many nodes, and the senders of so many lost copies, are written out. */
const [FEW_LOSERS, FEW_LOSSES] = [3, 4]

const hopOf = (copy: Copy): SketchHop => ({ u: 1, ...copy, fromPos: -1, toPos: -1 })

export class FloodSketch implements Sketch {
  readonly publisher: number
  readonly hops: SketchHop[]
  readonly isHypothetical: boolean
  private readonly senders: ReadonlySet<number>
  readonly delivered: ReadonlySet<number> | undefined
  /** What the latest painting has found: whether words fit, how many had no room, and what must not be covered. */
  isWorded = true
  omitted = 0
  boxes: Box[] = []
  /** The nodes whose losses have a symbol instead of words. */
  signed: number[] = []
  /** Which marks the latest painting has. */
  has = {
    arcs: false,
    ranks: false,
    copies: false,
    route: false,
    unicasts: false,
    losses: false,
    rivals: false,
  }
  private saysSilent = true
  private visible: number[] = []
  private arrows: Curve[] = []
  private arrowWords: Word[] = []
  private stubs: Curve[] = []

  constructor(
    readonly flood: Flood,
    readonly style: FloodStyle = {},
  ) {
    this.publisher = flood.publisher
    this.hops = [...flood.copies, ...flood.unicasts].map(hopOf)
    this.isHypothetical = style.isHypothetical ?? false
    this.senders = flood.broadcasters
    this.delivered = style.delivered
  }

  marks = (v: number): boolean => this.senders.has(v) || this.flood.silent.has(v)

  legend = ({ scene }: Sheet): LegendEntry[] => (scene ? legendOf(this, Boolean(scene.world.range_m)) : [])

  private hasWords = (v: number): boolean => this.style.mentions?.has(v) ?? true

  below(ctx: CanvasRenderingContext2D, sheet: Sheet): void {
    const { scene } = sheet
    if (!scene) return
    const { camera, theme, state, world } = scene
    const { onAir = [], isLive } = this.style
    const inSight = range(world.n).filter((v) => isInSight(scene, v))
    // Between symbols, the links of a lifted node need the room for their labels.
    this.isWorded = scene.font > 0 || (inSight.length <= MOST_WORDED && scene.lifted === undefined)
    this.saysSilent = scene.font > 0 || (this.isWorded && inSight.length <= FEW_SYMBOLS)
    this.visible = inSight.filter((v) => !isLive || isAlive(state, v))
    this.arrowWords = []
    ctx.globalAlpha = this.style.opacity ?? 1
    // A broadcast does not travel along links, so they recede. On a large map, they are faint already.
    if (this.isWorded && (this.senders.size || !this.flood.unicasts.length)) {
      ctx.fillStyle = fade(theme.color.paper, 0.5)
      ctx.fillRect(0, 0, camera.width, camera.height)
    }
    paintRings(ctx, scene, onAir)
    this.paintUnicasts(ctx, sheet, scene)
    this.paintCopies(ctx, scene)
    this.paintStubs(ctx, scene)
    ctx.globalAlpha = 1
  }

  /** How far a node reaches with its halo, if it has a halo, px. */
  private reachOf(scene: Scene, v: number): number {
    const hasHalo = this.style.haloed?.has(v) || scene.traits[v]! & (BADGED | TRAIT.special)
    return hasHalo ? haloOf(scene, v) : reachOf(scene, v)
  }

  private drawable<T extends Copy>(scene: Scene, copies: readonly T[]): T[] {
    const mayBeCut = this.style.isLive && scene.failedLinks.length > 0
    return copies.filter(
      ({ from, to }) =>
        Number.isFinite(scene.sx[from]! + scene.sx[to]!) && !(mayBeCut && isBlocked(scene, from, to)),
    )
  }

  /** Paints unicast hops as the map paints any other route. */
  private paintUnicasts(ctx: CanvasRenderingContext2D, sheet: Sheet, scene: Scene): void {
    const hops = this.drawable(scene, this.flood.unicasts)
    this.has.unicasts = hops.length > 0
    if (!hops.length) return
    if (!this.style.isLive) return paintRoute(ctx, sheet, sheet.linesOf(hops.map(hopOf)), this.isHypothetical)
    ctx.lineCap = 'round'
    ctx.beginPath()
    for (const { from, to, u } of hops) trace(ctx, straight(pointOf(scene, from), pointOf(scene, to)), u)
    stroke(ctx, scene.theme.color.pub, trailWidth(scene))
  }

  private paintCopies(ctx: CanvasRenderingContext2D, scene: Scene): void {
    const { flood, isWorded, isHypothetical } = this
    const { route = flood.ranks, repetition } = this.style
    const { theme, r } = scene
    const { pub, paper } = theme.color
    const curveOf = (copy: Copy): Curve =>
      arrowOf(
        scene,
        copy,
        isWorded ? this.visible : [],
        (v) => this.senders.has(v),
        this.reachOf(scene, copy.to),
      )
    const copies = this.drawable(scene, flood.copies)
    const strong = copies.filter(({ to }) => route.has(to)).map(curveOf)
    const thin = copies.filter(({ to }) => !route.has(to)).map(curveOf)
    const width = isWorded ? 1.4 + r / 11 : this.style.route ? 2 : r < 3 ? 1 : 1.4
    const head = isWorded ? 7 + 0.45 * r : r < 2 ? 0 : 3 + r
    const dash = isHypothetical ? [6, 4] : undefined
    paintArrows(ctx, thin, mix(pub, paper, 0.3), Math.max(1, width / 2), 0.75 * head, dash)
    paintArrows(ctx, strong, pub, width, head, dash)
    this.arrows = [...strong, ...thin]
    this.has.copies = copies.length > 0
    this.has.route = this.style.route !== undefined && strong.length > 0
    for (const copy of this.drawable(scene, repetition ? [repetition] : [])) {
      const curve = curveOf(copy)
      paintArrows(ctx, [curve], pub, 1.5 * width, 1.3 * head)
      this.arrows.push(curve)
      this.arrowWords.push({ at: { ...along(curve, 0.6), r: 6 }, text: copy.text, look: 'copy' })
    }
  }

  /** Paints an amber arrow for each needed copy that was lost. If these are few, other traffic gets grey arrows. */
  private paintStubs(ctx: CanvasRenderingContext2D, scene: Scene): void {
    const { theme, world, r } = scene
    const losses = this.isWorded ? this.visible.flatMap((v) => this.flood.losses.get(v) ?? []) : []
    const lost = this.drawable(
      scene,
      losses.map(({ sender, node }) => ({ from: sender, to: node })),
    )
    const isFew = lost.length <= FEW_LOSSES
    this.stubs = lost.map((copy) => stubOf(scene, copy))
    paintArrows(ctx, this.stubs, theme.color['wrong-ink'], isFew ? 1.3 + r / 16 : 1.3, 6 + 0.4 * r)
    for (const [k, { from, to }] of isFew ? lost.entries() : []) {
      const text = `from ${called(world.names[from] ?? '')}`
      if (this.hasWords(to)) this.arrowWords.push({ at: { ...this.stubs[k]!.a, r: 2 }, text, look: 'loss' })
    }
    for (const rival of isFew ? this.drawable(scene, rivalsOf(this.flood, losses)) : []) {
      const stub = stubOf(scene, rival)
      paintArrows(ctx, [stub], theme.color['ink-2'], 1.3 + r / 16, 6 + 0.4 * r, [5, 4])
      this.stubs.push(stub)
      const text = `other traffic from ${called(world.names[rival.from] ?? '')}`
      if (this.hasWords(rival.to)) this.arrowWords.push({ at: { ...stub.a, r: 2 }, text, look: 'plain' })
    }
    this.has.losses = lost.length > 0
    this.has.rivals = this.stubs.length > lost.length
  }

  above(ctx: CanvasRenderingContext2D, { scene }: Sheet, taken: readonly Box[]): Box[] {
    ctx.globalAlpha = this.style.opacity ?? 1
    const boxes = scene ? this.paintNodes(ctx, scene, taken) : []
    ctx.globalAlpha = 1
    return boxes
  }

  private paintNodes(ctx: CanvasRenderingContext2D, scene: Scene, taken: readonly Box[]): Box[] {
    const { flood, visible, isWorded, stubs } = this
    const losers = visible.filter((v) => flood.losses.has(v))
    const worded = isWorded && losers.length <= FEW_LOSERS ? losers.filter(this.hasWords) : []
    this.signed = losers.filter((v) => !worded.includes(v))
    paintLossSigns(ctx, scene, flood, this.signed)
    const senders = visible.filter((v) => this.senders.has(v))
    paintArcs(ctx, scene, senders)
    this.has.arcs = senders.length > 0
    this.has.ranks = isWorded && flood.ranks.size > 0
    this.omitted = 0
    if (!isWorded) return (this.boxes = [])
    const arcs = senders.map((v) => arcsBox(scene, v))
    const nodes = visible.map((v) => pointOf(scene, v))
    const words = [...this.nodeWords(scene, worded), ...this.arrowWords]
    const written = writeWords(ctx, scene, words, {
      taken: [...taken, ...arcs],
      arrows: [...this.arrows, ...stubs],
      nodes,
    })
    this.omitted = words.length - written.length
    this.boxes = [...written, ...stubs.flatMap(pointsOn).map((at) => boxAround(at, 2))]
    return [...written, ...arcs]
  }

  /** Returns the words beside the nodes, the most important first. */
  private nodeWords(scene: Scene, losers: readonly number[]): Word[] {
    const { ranks, silent, losses } = this.flood
    const beside = (v: number, text: string | undefined, look: Word['look']): Word[] => {
      const r = look === 'loss' ? haloOf(scene, v) : this.reachOf(scene, v)
      return text ? [{ at: { ...pointOf(scene, v), r }, text, look }] : []
    }
    return [
      ...this.visible
        .filter((v) => ranks.has(v))
        .toSorted((v, w) => ranks.get(v)! - ranks.get(w)!)
        .flatMap((v) => beside(v, ordinal(ranks.get(v)!), this.isHypothetical ? 'possibleRank' : 'rank')),
      ...this.visible
        .filter(this.hasWords)
        .flatMap((v) =>
          beside(v, this.saysSilent && silent.has(v) && v !== this.style.decider ? 'silent' : '', 'plain'),
        ),
      // The button beside a subscriber that has missed the publication gives the reason.
      ...losers
        .filter((v) => !this.style.isLive || !(scene.traits[v]! & TRAIT.missed))
        .flatMap((v) => beside(v, reasonOf(losses.get(v)!).text, 'loss')),
    ]
  }
}
