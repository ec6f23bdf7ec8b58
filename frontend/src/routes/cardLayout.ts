/** Breaks the card of an entry into lines that fit an area, such as the inside of a ring. It paints nothing. */
import type { Box } from '../util/box'
import type { EntryCard, Phrase } from './leaseWords'

/** The room for a card. */
export interface Area {
  top: number
  bottom: number
  /** Returns the widest free interval between two heights. */
  between(top: number, bottom: number): [left: number, right: number]
}

export interface Line extends Box {
  pieces: (Phrase & { x: number })[]
}

export interface CardLayout {
  font: number
  lines: Line[]
  bar: Box | undefined
}

/** Returns the width of a phrase at a font size, px. */
export type Ruler = (phrase: Phrase, font: number) => number

/** The height of a line, the gap between paragraphs, and the sizes of the bar with its labels, in em. */
const [LINE, GAP, BAR_HEIGHT, NARROWEST_BAR, WIDEST_BAR] = [1.27, 0.45, 3.1, 10.5, 16]
/** A line has at most this width, in em. */
const WIDEST = 21

/** Returns the disc around a point, without the boxes that are `taken`. */
export function disc(x: number, y: number, radius: number, taken: readonly Box[]): Area {
  return {
    top: y - radius,
    bottom: y + radius,
    between(top, bottom) {
      const half = Math.sqrt(Math.max(0, radius ** 2 - Math.max(y - top, bottom - y) ** 2))
      let [left, right] = [x - half, x + half]
      for (const box of taken)
        if (box.top < bottom && box.bottom > top && box.left < right && box.right > left)
          if (box.left - left > right - box.right) right = box.left - 3
          else left = box.right + 3
      return [left, right]
    },
  }
}

export const rectangle = ({ left, top, right, bottom }: Box): Area => ({
  top,
  bottom,
  between: () => [left, right],
})

/** Splits a paragraph at the places where a line may end. A number keeps its unit, and a coloured name its position. */
function wordsOf(paragraph: readonly Phrase[]): Phrase[][] {
  const words: Phrase[][] = []
  for (const phrase of paragraph) {
    const isWhole = phrase.tone === 'old' || phrase.tone === 'new'
    for (const text of isWhole ? [phrase.text] : phrase.text.split(/(?<= )(?!s\b)/)) {
      const last = words.at(-1)
      if (last && !last.at(-1)!.text.endsWith(' ')) last.push({ ...phrase, text })
      else words.push([{ ...phrase, text }])
    }
  }
  return words
}

/** Joins successive phrases of one style, so that a saved picture has whole lines as texts. */
function joined(phrases: readonly Phrase[]): Phrase[] {
  const all: Phrase[] = []
  for (const phrase of phrases) {
    const last = all.at(-1)
    if (last && last.tone === phrase.tone) last.text += phrase.text
    else all.push({ ...phrase })
  }
  return all
}

/** Lays a card out from the height `top` downwards. Returns undefined if it does not end above `end`. */
function flow(
  card: EntryCard,
  area: Area,
  font: number,
  ruler: Ruler,
  top: number,
  end: number,
): CardLayout | undefined {
  const widthOf = (phrases: readonly Phrase[]): number =>
    phrases.reduce((sum, one) => sum + ruler(one, font), 0)
  const lines: Line[] = []
  let y = top
  /** Returns the first row of at least this width, cut to at most `most`, and moves below it. */
  function row(height: number, least: number, most: number): Box | undefined {
    for (; y + height <= end; y += font / 2) {
      const [left, right] = area.between(y, y + height)
      if (right - left < least) continue
      const spare = Math.max(0, right - left - most) / 2
      return { left: left + spare, right: right - spare, top: y, bottom: (y += height) }
    }
    return undefined
  }
  function write(words: Phrase[][]): boolean {
    while (words.length) {
      const box = row(LINE * font, widthOf(words[0]!), WIDEST * font)
      if (!box) return false
      const own = words.shift()!
      while (words[0] && widthOf([...own, ...words[0]]) <= box.right - box.left) own.push(...words.shift()!)
      const phrases = joined(own)
      phrases.at(-1)!.text = phrases.at(-1)!.text.trimEnd()
      const left = (box.left + box.right - widthOf(phrases)) / 2
      const pieces = phrases.map((one, k) => ({ ...one, x: left + widthOf(phrases.slice(0, k)) }))
      lines.push({ ...box, left, right: left + widthOf(phrases), pieces })
    }
    return true
  }
  // The title stays in one line.
  if (!card.head.every((line, k) => write(k ? wordsOf(line) : [[...line]]))) return undefined
  const bar = card.bar ? row(BAR_HEIGHT * font, NARROWEST_BAR * font, WIDEST_BAR * font) : undefined
  if (card.bar && !bar) return undefined
  for (const note of card.notes) {
    y += GAP * font
    if (!write(wordsOf(note))) return undefined
  }
  return { font, lines, bar }
}

/**
 * Centres a card in an area, in the largest of the `fonts` at which it fits. If it does not fit, its last notes are left
 * out. Returns undefined if not even its head and its bar fit.
 */
export function layOutCard(
  card: EntryCard,
  area: Area,
  fonts: readonly number[],
  ruler: Ruler,
): CardLayout | undefined {
  const middle = (area.top + area.bottom) / 2
  for (let notes = card.notes.length; notes >= 0; notes--)
    for (const font of fonts)
      for (let half = 1.5 * font; middle - half >= area.top; half += font / 2) {
        const shorter = { ...card, notes: card.notes.slice(0, notes) }
        const layout = flow(shorter, area, font, ruler, middle - half, middle + half)
        if (layout) return layout
      }
  return undefined
}
