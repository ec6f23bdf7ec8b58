/** Places stacked bars, with their labels and legends, in a picture of a given width. */
import { groupsOf } from '../../util/lists'
import { cut } from '../charts/scales'
import { wrapped } from '../charts/svg'
import type { Part } from './families'
import type { Bar, Stack } from './stacks'

export interface Label {
  text: string
  x: number
  y: number
  kind: 'title' | 'column' | 'row' | 'legend'
  /** The full name, by which a protocol gets its colour. */
  name?: string
  /** The part whose colour a legend shows before the text. */
  part?: Part
}

export interface PlacedBar {
  stack: Stack
  bar: Bar
  x: number
  y: number
  /** With the room for the total. */
  width: number
  /** Where the total begins, from `x`. */
  end: number
  /** A segment that is too narrow for its title has an empty label, and shows its mark around `middle`. */
  segments: { part: Part; x: number; width: number; label: string; middle: number; isThin: boolean }[]
}

export interface Layout {
  height: number
  barHeight: number
  labels: Label[]
  bars: PlacedBar[]
}

/** The mean width of a letter, the height of a line, the room for a total, and the narrowest column, px. */
const [LETTER, LINE, TOTAL, NARROWEST] = [6.6, 18, 64, 190]
/** The width of a mark, px. The mark of a thinner segment stands above the bar. */
const MARK = 10
const widthOf = (text: string): number => LETTER * text.length

function placeBar(stack: Stack, bar: Bar, scale: number): Pick<PlacedBar, 'end' | 'segments'> {
  let [end, above] = [0, -MARK / 2]
  const segments = stack.parts.flatMap((part, k) => {
    const [value, x] = [bar.values[k]!, end]
    if (!value) return []
    end += value * scale
    // A title such as "Failed link, not yet noticed" can do without its second half.
    const label = [part.title, part.title.split(',')[0]!].find((text) => widthOf(text) + 8 <= end - x)
    const width = Math.max(end - x - 1, (end - x) / 2)
    const isThin = width < MARK
    const middle = isThin ? (above = Math.max(above + MARK - 1, x + width / 2)) : x + width / 2
    return { part, x, width, label: label ?? '', middle, isThin }
  })
  return { end, segments }
}

/** Columns that do not fit beside each other continue below. All bars of a stack have the same scale. `note` ends the last legend. */
export function layOut(stacks: readonly Stack[], width: number, barHeight: number, note = ''): Layout {
  const [labels, bars]: [Label[], PlacedBar[]] = [[], []]
  const fitted = (text: string, room: number): string => cut(text, Math.max(3, Math.floor(room / LETTER)))
  let y = 0
  for (const stack of stacks) {
    for (const text of wrapped(stack.title, width / 8.4))
      labels.push({ text, x: 0, y: (y += LINE) - 4, kind: 'title' })
    const rows = new Map([...new Set(stack.bars.map(({ row }) => row))].map((row, k) => [row, k]))
    const columns = groupsOf(stack.bars, ({ column }) => column)
    const longest = Math.max(0, ...[...rows.keys()].map(widthOf)) + 14
    // Long names stand above their bars.
    const left = longest > 0.4 * width ? 0 : longest
    const abreast = Math.max(1, Math.min(columns.length, Math.floor((width - left) / NARROWEST)))
    const room = (width - left) / abreast
    const scale = (room - TOTAL - 8) / (Math.max(...stack.bars.map(({ total }) => total ?? 0)) || 1)
    const hasThin = stack.bars.some((bar) =>
      placeBar(stack, bar, scale).segments.some(({ isThin }) => isThin),
    )
    const over = (left ? 0 : LINE) + (hasThin ? 6 : 0)
    const pitch = over + barHeight + 6
    for (let first = 0; first < columns.length; first += abreast) {
      y += columns[first]![0].column ? LINE + 6 : 6
      for (const [name, k] of rows) {
        const line = y + k * pitch + (left ? over + barHeight / 2 + 4 : LINE - 5)
        labels.push({ text: fitted(name, left || width), name, x: 0, y: line, kind: 'row' })
      }
      columns.slice(first, first + abreast).forEach((own, k) => {
        const [x, name] = [left + k * room, own[0].column]
        if (name) labels.push({ text: fitted(name, room - 16), name, x, y: y - 6, kind: 'column' })
        for (const bar of own) {
          const top = y + rows.get(bar.row)! * pitch + over
          bars.push({ stack, bar, x, y: top, width: room - 4, ...placeBar(stack, bar, scale) })
        }
      })
      y += rows.size * pitch
    }
    const start = abreast > 1 ? left : 0
    let x = Infinity
    const entries = stack.parts.map((part) => ({ text: part.title, part }))
    for (const entry of [...entries, ...(note && stack === stacks.at(-1) ? [{ text: note }] : [])]) {
      if (x + widthOf(entry.text) + 18 > width) [x, y] = [start, y + LINE]
      labels.push({ ...entry, x: x + 18, y: y - 4, kind: 'legend' })
      x += widthOf(entry.text) + 30
    }
    y += 12
  }
  return { height: Math.max(0, y - 8), barHeight, labels, bars }
}

/** Returns the layout with the highest bars that fit into `height`, or else with low bars. Without it, they are medium. */
export function fittedLayout(stacks: readonly Stack[], width: number, height?: number, note = ''): Layout {
  if (height === undefined) return layOut(stacks, width, 22, note)
  const layouts = [40, 30, 24, 20, 17, 14].map((barHeight) => layOut(stacks, width, barHeight, note))
  return layouts.find((layout) => layout.height <= height) ?? layouts.at(-1)!
}
