/** Writes a line of text that gives the nodes or the sizes of the partitions that are not drawn. */
import { andList, count, plural } from '../../util/format'
import { setFont } from '../pen'
import type { Theme } from '../theme'

export interface OtherPart {
  /** The node that a click selects, which brings its partition into the picture. */
  root: number
  names: string[]
}

/** A piece of the line, and the node that a click on it selects; -1: none. */
export interface Piece {
  text: string
  root: number
}

export interface PlacedPiece extends Piece {
  left: number
  right: number
}

/** Height of the line, px. */
export const ROW = 30
/** The nodes are named if there are at most this many. */
const MOST_NAMES = 6
/** At most this many sizes are listed. */
const MOST_SIZES = 8

const plain = (text: string): Piece => ({ text, root: -1 })

/** The most detailed wording that `fits`; empty if none does. While nodes are `connecting`, they are in no partition yet. */
export function describeParts(
  parts: readonly OtherPart[],
  fits: (text: string) => boolean,
  connecting = false,
): Piece[] {
  if (!parts.length) return []
  const nodes = parts.reduce((sum, { names }) => sum + names.length, 0)
  if (connecting)
    return [plain(`${plural(nodes, 'node')} not connected yet`)].filter(({ text }) => fits(text))
  const noun = parts.length > 1 ? 'partitions' : 'partition'
  const unit = nodes > 1 ? 'nodes' : 'node'
  const line = (start: string, texts: string[], end = '', between = ', '): Piece[] =>
    parts.length === 1
      ? [{ text: start + texts[0] + end, root: parts[0]!.root }]
      : [
          plain(start),
          ...texts.flatMap((text, i) => [plain(i ? between : ''), { text, root: parts[i]!.root }]),
          plain(end),
        ]
  const wordings: Piece[][] = []
  if (nodes <= MOST_NAMES) {
    const named = parts.map(({ names }) => `${names.length > 1 ? 'nodes' : 'node'} ${andList(names)}`)
    wordings.push(line(`Other ${noun}: `, named, '', '; '))
  }
  if (nodes === parts.length && nodes > 1)
    wordings.push([{ text: `${count(nodes)} other nodes are isolated`, root: parts[0]!.root }])
  const sizes = parts.slice(0, MOST_SIZES).map(({ names }) => count(names.length))
  if (sizes.length === parts.length) wordings.push(line(`Other ${noun}: `, sizes, ` ${unit}`))
  for (let n = Math.min(sizes.length, parts.length - 1); n > 1; n--)
    wordings.push(line(`${count(parts.length)} other ${noun}: `, sizes.slice(0, n), ` … ${unit}`))
  wordings.push([{ text: `${count(parts.length)} other ${noun}`, root: parts[0]!.root }])
  return wordings.find((pieces) => fits(pieces.map(({ text }) => text).join(''))) ?? []
}

/** Writes the line along the bottom of the picture, and returns where its pieces are. */
export function paintParts(
  ctx: CanvasRenderingContext2D,
  theme: Theme,
  parts: readonly OtherPart[],
  { width, height }: { width: number; height: number },
  connecting: boolean,
): PlacedPiece[] {
  setFont(ctx, theme, 550, Math.min(17, 13 * theme.scale), 'left')
  const widthOf = (text: string): number => ctx.measureText(text).width
  const pieces = describeParts(parts, (text) => widthOf(text) <= width - 16, connecting)
  let right = (width - pieces.reduce((sum, { text }) => sum + widthOf(text), 0)) / 2
  return pieces.map((piece) => {
    const left = right
    right += widthOf(piece.text)
    // A saved SVG drops the spaces at the start of a text.
    const text = piece.text.trimStart()
    ctx.fillStyle = theme.color[piece.root < 0 ? 'ink-2' : 'ink']
    if (text) ctx.fillText(text, right - widthOf(text), height - ROW / 2)
    return { ...piece, left, right }
  })
}
