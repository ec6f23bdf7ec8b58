/** Paints the stretches of a ring in its band, and the entry at which the user points inside the ring. */
import { laneOf, type Band } from '../canvas/overlay/band'
import { paintArc, writeAlong, type ArcStyle } from '../canvas/overlay/bandArcs'
import type { BandLayer } from '../canvas/overlay/bandLayer'
import type { Figure } from '../canvas/overlay/figure'
import { setFont, writeWithHalo } from '../canvas/pen'
import { boxAround } from '../canvas/room'
import { mix, type Theme } from '../canvas/theme'
import type { Point } from '../canvas/types'
import type { Box } from '../util/box'
import type { RingEntry } from '../wire/messages.gen'
import type { ChosenEntries } from './chosen'
import { arrowPoints, paintArrow, writeInside } from './entryArrow'
import { entryText, stretchLabels } from './entryWords'
import type { Stretch } from './stretches'

/** Returns the band of the ring that draws an entry's node at the entry's position. Elsewhere the entry would mislead. */
function bandOf({ drawing, seats }: Figure, { node, position }: RingEntry): Band | undefined {
  return drawing.laps?.find(
    ({ start, length }) => position < length && seats[start + position]?.node === node,
  )?.band
}

function styleOf({ color, dark }: Theme, look: Stretch['look']): ArcStyle & { text: string } {
  if (look === 'changed') return { fill: color.sub, text: color.paper }
  if (look === 'right') return { fill: mix(color.sub, color.paper, dark ? 0.66 : 0.76), text: color.ink }
  return { fill: color['wrong-soft'], rim: color['wrong-ink'], dash: [3, 2], text: color['wrong-ink'] }
}

export class StretchLayer implements BandLayer {
  /** The thin steps of an earlier publication would be mistaken for entries. */
  readonly joinsRoute = true
  private chosen: ChosenEntries | null = null
  private stretches: readonly Stretch[] = []
  private version = 0

  show(chosen: ChosenEntries | null, stretches: readonly Stretch[]): void {
    this.chosen = chosen
    this.stretches = stretches
    this.version++
  }

  step(figure: Figure | null): string {
    return figure && this.chosen ? String(this.version) : ''
  }

  paint(ctx: CanvasRenderingContext2D, figure: Figure): void {
    const { theme, world } = figure.scene
    const { sans, scale, color } = theme
    for (const { entries: own, look, before } of this.stretches) {
      const [{ node, position, next }] = own
      const band = bandOf(figure, own[0])
      if (!band || !this.chosen || own.some((entry) => bandOf(figure, entry) !== band)) continue
      const { entries } = this.chosen
      const { text, ...style } = styleOf(theme, look)
      const lane = laneOf(band, 0, 1, scale)
      paintArc(ctx, lane, position, own.length, {
        ...style,
        isPointed: (position + own.length) % band.g.length === next,
      })
      const textsOf = (word: string, p: number): string[] => stretchLabels(world, entries, node, word, p)
      const texts =
        look === 'wrong' ? [...textsOf('wrong', next), 'wrong'] : [...textsOf('next', next), `to p${next}`]
      writeAlong(ctx, lane, position, own.length, {
        texts,
        color: text,
        weight: look === 'right' ? 500 : 650,
        sans,
      })
      const outside = {
        ...lane,
        inner: lane.outer + 1,
        outer: Math.min(band.outer + 8, 2 * lane.outer - lane.inner),
      }
      if (look === 'changed')
        writeAlong(ctx, outside, position, own.length, {
          texts: textsOf('before', before),
          color: color['ink-2'],
          weight: 500,
          sans,
        })
    }
  }

  above(ctx: CanvasRenderingContext2D, figure: Figure): Box[] {
    const entry = this.chosen?.pointed
    const g = entry && bandOf(figure, entry)?.g
    if (!entry || !g || !this.chosen) return []
    const { theme, world } = figure.scene
    // The arrows leave the numbers of the positions readable.
    const clear = figure.marks.named ? figure.marks.namedRadius + 22 * theme.scale : 5
    const pointsTo = (to: number, depth: number): Point[] =>
      to < 0 || to >= g.length || to === entry.position
        ? []
        : arrowPoints(g, entry.position, to, clear, depth)
    const [stored, candidate] = [pointsTo(entry.next, 95), pointsTo(entry.candidate, 150)]
    const middle = paintArrow(ctx, theme, candidate, 'candidate')
    paintArrow(ctx, theme, stored, entry.is_wrong ? 'wrong' : 'right')
    const word: Point[] = []
    if (middle) {
      setFont(ctx, theme, 650, 12 * theme.scale)
      writeWithHalo(ctx, 'candidate', middle.x, middle.y, theme.color.sub, theme.color.paper)
      for (const dx of [-28, -14, 0, 14, 28])
        for (const dy of [-6, 6]) word.push({ x: middle.x + dx, y: middle.y + dy })
    }
    const sentences = entryText(world, this.chosen.entries, entry)
    const box = writeInside(ctx, theme, g, sentences, [...stored, ...candidate, ...word], clear)
    return [...(box ? [box] : []), ...(middle ? [boxAround(middle, 32, 8)] : [])]
  }
}
