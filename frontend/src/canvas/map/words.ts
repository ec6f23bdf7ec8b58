/** Writes the map's texts that belong to no node: "shortcut", a lesson's notes on links, and the types of the messages. */
import type { MessageKind } from '../../run/model'
import type { Box } from '../../util/box'
import { pillsBeside, type MessageSprites } from '../messageSprites'
import { setFont } from '../pen'
import { boxAround, paintShortcutWord, placeShortcutWord } from '../room'
import { LinkKind } from '../tree'
import { drawnLink } from './links'
import { captionSize, noteSize, type Note } from './names'
import { LOOK, type Scene } from './scene'

/** A network with more links is too crowded for the word "shortcut". */
const MOST_LINKS = 40

const boundsOf = ({ camera }: Scene): Box => ({
  left: 2,
  top: 2,
  right: camera.width - 2,
  bottom: camera.height - 2,
})

/** In a larger network, a pill cannot avoid the symbols of all special nodes. */
const MOST_NODES = 2000

/** Returns the boxes of the visible nodes that no text may cover: all named nodes, or the symbols that stand out. */
export function nodeBoxes({ sx, sy, r, font, look, camera }: Scene): Box[] {
  const boxes: Box[] = []
  if (font || sx.length <= MOST_NODES)
    sx.forEach((x, v) => {
      const y = sy[v]!
      const inSight = x > -r && y > -r && x < camera.width + r && y < camera.height + r
      if (inSight && (font || look[v]! > LOOK.inner)) boxes.push(boxAround({ x, y }, font ? r + 1 : 2 * r))
    })
  return boxes
}

/** Returns the box for the word "shortcut", if there is room. Only a network with a virtual ring has shortcuts. */
export function shortcutWord(scene: Scene, taken: readonly Box[]): Box | undefined {
  const { world, state, kind, font, theme, walks } = scene
  if (!font || walks || world.m > MOST_LINKS || !state.ringLength.some((length) => length > 1))
    return undefined
  const lines = Array.from(kind, (_, k) => drawnLink(scene, k).curve)
  const shortcuts = lines.filter((_, k) => kind[k] === LinkKind.shortcut)
  return placeShortcutWord(shortcuts, lines, captionSize(scene.r) * theme.scale, boundsOf(scene), taken)
}

/** Writes each note on a link along the upper side of that link, and returns the room that the notes have taken. */
export function paintLinkNotes(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  notes: readonly Note[] = [],
): Box[] {
  const { sx, sy, theme, r } = scene
  const size = noteSize(scene)
  return notes.flatMap(({ at: [a = -1, b = -1], text }) => {
    if (a < 0 || b < 0) return []
    const [dx, dy] = [sx[b]! - sx[a]!, sy[b]! - sy[a]!]
    const angle = Math.atan(dy / dx)
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)]
    setFont(ctx, theme, 400, size)
    const { width } = ctx.measureText(text)
    // A note that is longer than its link passes above the nodes at its ends.
    const lift = width + 2 * r > Math.hypot(dx, dy) ? r + 0.7 * size : size
    const at = { x: sx[a]! + dx / 2 + lift * sin, y: sy[a]! + dy / 2 - lift * cos }
    ctx.save()
    ctx.translate(at.x, at.y)
    ctx.rotate(angle)
    ctx.fillStyle = theme.color['ink-2']
    ctx.fillText(text, 0, 0)
    ctx.restore()
    return boxAround(at, (width * cos + size) / 2, (width * Math.abs(sin) + size) / 2)
  })
}

/** Writes the word "shortcut" into the box `word`, and the types of the messages beside them. */
export function paintWords(
  ctx: CanvasRenderingContext2D,
  { scene, labelOf }: { scene: Scene; labelOf: (slot: number) => MessageKind | undefined },
  sprites: MessageSprites,
  word: Box | undefined,
  taken: readonly Box[],
): void {
  const { theme, font, r } = scene
  if (word) paintShortcutWord(ctx, theme, word)
  const room = {
    bounds: boundsOf(scene),
    taken: word ? [...taken, word] : taken,
    ...pillsBeside(font && r, theme),
  }
  sprites.label(ctx, theme, labelOf, font > 0, room)
}
