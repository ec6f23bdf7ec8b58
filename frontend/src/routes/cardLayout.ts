/** Breaks the card of an entry into lines that fit an area, such as the inside of a ring. It paints nothing. */
import { middleOf } from '../canvas/room'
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

/** Returns the ellipse that fills a box, without the boxes that are `taken`. */
export function ellipse(around: Box, taken: readonly Box[]): Area {
  const { x, y } = middleOf(around)
  return {
    top: around.top,
    bottom: around.bottom,
    between(top, bottom) {
      const height = Math.max(y - top, bottom - y) / (around.bottom - y)
      const half = (around.right - x) * Math.sqrt(Math.max(0, 1 - height ** 2))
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

/** A line may end after a space, but a number keeps its unit. A line of the head rather ends after a comma. */
const [SPACES, COMMAS] = [/(?<= )(?!s\b)/, /(?<=, )/]

/** Splits a paragraph at the places where a line may end. A coloured name stays with its position if that `fits`. */
function wordsOf(
  paragraph: readonly Phrase[],
  breaks: RegExp,
  fits: (phrase: Phrase) => boolean,
): Phrase[][] {
  const words: Phrase[][] = []
  for (const phrase of paragraph) {
    const isName = phrase.tone === 'old' || phrase.tone === 'new'
    for (const text of phrase.text.split(fits(phrase) ? (isName ? COMMAS : breaks) : SPACES)) {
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
  const [from, to] = area.between((top + end - font) / 2, (top + end + font) / 2)
  const fits = (phrase: Phrase): boolean => ruler(phrase, font) <= Math.min(0.85 * (to - from), WIDEST * font)
  if (!card.head.every((line) => write(wordsOf(line, COMMAS, fits)))) return undefined
  const bar = card.bar ? row(BAR_HEIGHT * font, NARROWEST_BAR * font, WIDEST_BAR * font) : undefined
  if (card.bar && !bar) return undefined
  for (const note of card.notes) {
    y += GAP * font
    if (!write(wordsOf(note, SPACES, fits))) return undefined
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
    for (const font of fonts) {
      const shorter = { ...card, notes: card.notes.slice(0, notes) }
      const within = (half: number): CardLayout | undefined =>
        flow(shorter, area, font, ruler, middle - half, middle + half)
      const loose = within(middle - area.top)
      if (!loose) continue
      for (
        let half = (LINE * font * (loose.lines.length - 2)) / 2;
        half < middle - area.top;
        half += font / 2
      ) {
        const tight = within(half)
        if (tight) return tight
      }
      return loose
    }
  return undefined
}
