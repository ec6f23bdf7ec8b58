/** Arranges a saved picture: the title, the charts and maps with the air view beside them, and the legend. It reads no state. */
import { iconOf, type LegendEntry } from '../canvas/glyphs'
import { paintIcon } from '../canvas/paint'
import type { Theme } from '../canvas/theme'
import { sumBy } from '../util/lists'
import { backed, column, fitted, most, padded, paragraph, row, space, wrapped } from './blocks'
import type { Block, Measure, Span } from './blocks'
import type { Listing } from './receivers'

/** The pictures of one run. */
export interface Panel {
  map: Block
  /** The chart of its repair, which has no height before a fault. */
  chart: Block
  /** Only compared runs have a heading. */
  heading?: { title: string; color: string; text: string } | undefined
  /** For each publication, who published and who got it. */
  listings: Listing[][]
}

export interface Contents {
  title: string
  text: string
  /** The small print, such as the protocol and the moment. */
  facts: string
  panels: Panel[]
  legend: readonly LegendEntry[]
  /** How to read the structures beside the maps. */
  structures: readonly { title: string; hint: string }[]
  /** Both have no height while they are not shown. */
  air: Block
  tint: Block
}

/** The heights of the parts above and below the maps, px. */
export interface Bands {
  head: number
  foot: number
}

const MARGIN = 20
const ICON_PX = 18
/** More than two runs stand in two rows if one row would be wider, px. */
const WIDEST = 1600
/** A narrower picture would consist mostly of text, px. */
const NARROWEST = 360

/** Returns the picture, and the heights of its bands, which are at least as high as `least`. */
export function sheetOf(
  { title, text, facts, panels, legend, structures, air, tint }: Contents,
  theme: Theme,
  measure: Measure,
  least: Bands = { head: 0, foot: 0 },
): Block & Bands {
  const { color, sans } = theme
  const span = (words: string, px: number, weight = 400, ink = color['ink-2']): Span => ({
    text: words,
    font: `${weight} ${px}px ${sans}`,
    color: ink,
  })
  const written = (spans: Span[], width: number, linePx = 20): Block =>
    paragraph(spans, width, linePx, measure)
  const listed = ({ listings }: Panel, width: number): Block[] =>
    listings.map((sentences) =>
      wrapped(
        sentences.map(({ lead, text: names, isMiss }) =>
          written([span(lead, 14, 650, color[isMiss ? 'wrong-ink' : 'ink']), span(names, 14)], width),
        ),
        width,
        32,
      ),
    )

  const isCompared = panels.length > 1
  const roomOf = ({ map }: Panel): number => map.size.width - 2 * MARGIN
  const headings = panels.map((panel) => {
    const { heading: of } = panel
    const spans = of ? [span(of.title, 16, 650, of.color), span(of.text, 14)] : []
    return padded(column(spans.map((one) => written([one], roomOf(panel)))), MARGIN, 8)
  })
  const headingPx = Math.max(0, ...headings.map(({ size }) => size.height))
  const charts = panels.map((panel) => padded(narrowed(panel.chart, roomOf(panel), color.paper), MARGIN, 8))
  const runs = panels.map((panel, k) =>
    column([
      row([headings[k]!, space(0, headingPx)]),
      row([charts[k]!, space(0, most(charts, 'height'))]),
      clipped(panel.map),
      padded(column(isCompared ? listed(panel, roomOf(panel)) : []), MARGIN, 8),
    ]),
  )
  const perRow = runs.length > 2 && sumBy(runs, ({ size }) => size.width) > WIDEST ? 2 : runs.length
  const tiled = runs.map((one) => backed(one, color.paper, { width: 0, height: most(runs, 'height') }))
  // The gaps between the runs show the colour of a line.
  const grid = column([row(tiled.slice(0, perRow), 1), row(tiled.slice(perRow), 1)], 1)
  const maps = backed(grid, color.line)
  const body = row([
    maps,
    backed(padded(air, 0, 8), color.panel, { width: 0, height: air.size.height && maps.size.height }),
  ])

  const width = Math.ceil(Math.max(NARROWEST, body.size.width, tint.size.width))
  const room = width - 2 * MARGIN
  const titlePx = width < 700 ? 18 : 22
  const entries = legend.map(([symbol, label]) => {
    const icon: Block = {
      size: { width: (iconOf(symbol).half * ICON_PX) / 8, height: 22 },
      draw: (ctx) => paintIcon(ctx, symbol, theme, 0, 11, ICON_PX),
    }
    return row([icon, written([span(label, 14)], room - icon.size.width - 7, 22)], 7)
  })
  const above = [
    written([span(title, titlePx, 650, color.ink)], room, titlePx + 6),
    written([span(text, 15)], room),
  ]
  const below = [
    wrapped(entries, room, 20, 2),
    ...structures.map((one) =>
      written([span(`${one.title}:`, 14, 650, color.ink), span(one.hint, 14)], room),
    ),
    column(isCompared ? [] : panels.flatMap((panel) => listed(panel, room)), 4),
    written([span(facts, 12, 400, color['ink-3'])], room, 16),
  ]
  const head = backed(padded(column(above, 4), MARGIN, 14), color.panel, { width, height: least.head })
  const foot = backed(column([padded(tint, 0, 6), padded(column(below, 8), MARGIN, 12)]), color.panel, {
    width,
    height: least.foot,
  })
  const whole = column([head, body, foot])
  return {
    ...backed(whole, color.paper, { width, height: Math.ceil(whole.size.height) }),
    head: head.size.height,
    foot: foot.size.height,
  }
}

/** Shrinks a block that is wider than `room`. */
function narrowed(block: Block, room: number, color: string): Block {
  const { width, height } = block.size
  return width > room ? fitted(block, { width: room, height: (height * room) / width }, color) : block
}

/** Keeps a map from painting beyond its edges. */
const clipped = (map: Block): Block => ({
  size: map.size,
  draw(ctx) {
    ctx.beginPath()
    ctx.rect(0, 0, map.size.width, map.size.height)
    ctx.clip()
    map.draw(ctx)
  },
})
