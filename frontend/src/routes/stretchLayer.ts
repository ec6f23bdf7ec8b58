/** Shows the routing entries on a ring: their stretches in the band, and one entry as a card or as an arrow. */
import { apart } from '../canvas/overlay/curve'
import type { BandLayer } from '../canvas/overlay/bandLayer'
import type { Figure } from '../canvas/overlay/figure'
import type { Point, Via } from '../canvas/types'
import type { Box } from '../util/box'
import type { RingEntry } from '../wire/messages.gen'
import { paintCard, paintPosition, widthBeside } from './cardPainter'
import type { ChosenEntries } from './chosen'
import { paintEntry } from './entryArrow'
import { entryText } from './entryWords'
import { entryCard } from './leaseWords'
import { bandOf, frameEntry, lanesOf, paintPositions, paintStretch } from './stretchPainter'
import type { Stretch } from './stretches'

/** A finger may miss the lanes by so much, px. */
const TOUCH = 10

export class StretchLayer implements BandLayer {
  /** The thin steps of an earlier publication would be mistaken for entries. */
  readonly joinsRoute = true
  private chosen: ChosenEntries | null = null
  private stretches: readonly Stretch[] = []
  private figure: Figure | null = null
  private version = 0
  private beside = 0
  /** The pointer is on the lanes, where the part of the chosen entry gets a frame. */
  private isOnLanes = false

  /** `onPoint` gets the entry at which the user points, while the ring shows leases. */
  constructor(private readonly onPoint: (entry: RingEntry) => void) {}

  show(chosen: ChosenEntries | null, stretches: readonly Stretch[]): void {
    this.chosen = chosen
    this.stretches = stretches
    this.version++
  }

  get hasLeases(): boolean {
    return Boolean(this.chosen?.entries.leases)
  }

  step(figure: Figure | null): string {
    this.figure = figure
    if (!figure || !this.chosen) return ''
    const hasAge = this.hasLeases && this.chosen.pointed?.lease
    return [this.version, this.isOnLanes, hasAge && figure.scene.state.t.toFixed(2)].join()
  }

  roomBeside(figure: Figure, width: number): number | undefined {
    this.beside = this.hasLeases ? widthBeside(figure, width) : 0
    return this.hasLeases ? this.beside : undefined
  }

  /** Returns the entry whose part of the lanes is at a point. With `inward`, its mark and its number count too. */
  private entryAt(at: Point, reach: number, inward: boolean): RingEntry | undefined {
    const { figure, chosen } = this
    if (!figure || !chosen?.entries.leases) return undefined
    const { scale } = figure.scene.theme
    for (const { band, centre, start, length } of figure.drawing.laps ?? []) {
      if (!band) continue
      const least = inward ? band.g.radius - figure.marks.halo - 24 * scale : band.inner
      const distance = apart(at, centre)
      if (distance < least || distance > lanesOf(band, scale)[1].outer + reach) continue
      const turn = Math.atan2(at.x - centre.x, centre.y - at.y) / (2 * Math.PI)
      const position = Math.round((turn + 1) * length) % length
      return chosen.entries.at(figure.seats[start + position]?.node ?? -1, position)
    }
    return undefined
  }

  has(at: Point, via: Via): boolean {
    return this.entryAt(at, via === 'touch' ? TOUCH : 0, false) !== undefined
  }

  point(at: Point | null): void {
    this.isOnLanes = at !== null && this.has(at, 'mouse')
    if (at) this.click(at, 'mouse')
  }

  click(at: Point, via: Via): void {
    const entry = this.entryAt(at, via === 'touch' ? TOUCH : 0, true)
    if (entry) this.onPoint(entry)
  }

  paint(ctx: CanvasRenderingContext2D, figure: Figure): void {
    if (!this.chosen) return
    paintPositions(ctx, figure, this.chosen.entries)
    for (const stretch of this.stretches) paintStretch(ctx, figure, this.chosen.entries, stretch)
  }

  above(ctx: CanvasRenderingContext2D, figure: Figure, taken: readonly Box[]): Box[] {
    const { entries, pointed } = this.chosen ?? {}
    const band = pointed && bandOf(figure, pointed)
    if (!entries || !pointed || !band) return []
    const { theme, world, state } = figure.scene
    if (!entries.leases) return paintEntry(ctx, figure, band.g, pointed, entryText(world, entries, pointed))
    if (this.isOnLanes && pointed.is_wrong && entries.leases.rules?.candidate_text)
      frameEntry(ctx, theme, band, pointed.position)
    const card = entryCard(world, pointed, entries.leases, state.t)
    const number = paintPosition(ctx, figure, band, pointed.position)
    return [number, ...paintCard(ctx, figure, band, card, this.beside, [...taken, number])]
  }
}
