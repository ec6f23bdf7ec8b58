/** The words on the map that belong to no node: "shortcut" beside a shortcut, and the types of the messages. */
import type { MessageKind } from '../../run/model'
import type { Box } from '../../util/box'
import { pillsBeside, type MessageSprites } from '../messageSprites'
import { boxAround, paintShortcutWord, placeShortcutWord } from '../room'
import { LinkKind } from '../tree'
import { drawnLink } from './links'
import { captionSize } from './names'
import type { Scene } from './scene'

/** A network with more links is too crowded for the word "shortcut". */
const MOST_LINKS = 40

const boundsOf = ({ camera }: Scene): Box => ({
  left: 2,
  top: 2,
  right: camera.width - 2,
  bottom: camera.height - 2,
})

/** The named nodes that can be seen. */
export function namedBoxes({ sx, sy, r, font, camera }: Scene): Box[] {
  const boxes: Box[] = []
  if (font)
    sx.forEach((x, v) => {
      const y = sy[v]!
      if (x > -r && y > -r && x < camera.width + r && y < camera.height + r)
        boxes.push(boxAround({ x, y }, r + 1))
    })
  return boxes
}

/** Where the word "shortcut" stands. Only a network with a virtual ring has shortcuts. */
export function shortcutWord(scene: Scene, taken: readonly Box[]): Box | undefined {
  const { world, state, kind, font, theme, walks } = scene
  if (!font || walks || world.m > MOST_LINKS || !state.ringLength.some((length) => length > 1))
    return undefined
  const lines = Array.from(kind, (_, k) => drawnLink(scene, k).curve)
  const shortcuts = lines.filter((_, k) => kind[k] === LinkKind.shortcut)
  return placeShortcutWord(shortcuts, lines, captionSize(scene.r) * theme.scale, boundsOf(scene), taken)
}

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
