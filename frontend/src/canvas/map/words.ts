/** Writes the map's texts other than names: "shortcut", a lesson's notes on links, activities, and the types of the messages. */
import type { MessageKind } from '../../run/model'
import type { Box } from '../../util/box'
import { pillsBeside, type MessageSprites } from '../messageSprites'
import { straight } from '../overlay/curve'
import type { Hop } from '../paths'
import { setFont } from '../pen'
import { boundsOf, boxAround, distanceTo, paintLinkWord, placeShortcutWords } from '../room'
import { writeLabel } from '../sketch/labels'
import { LinkKind } from '../tree'
import { drawnLink } from './links'
import { captionSize, noteSize, type Focus, type Note } from './names'
import { LOOK, type Scene } from './scene'
import { sheetOf } from './sheet'

/** A network with more links is too crowded for the word "shortcut". */
const MOST_LINKS = 40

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

/** Returns the boxes for the word "shortcut", if there is room. Only a network with a virtual ring has shortcuts. */
export function shortcutWords(scene: Scene, taken: readonly Box[]): Box[] {
  const { world, state, kind, font, theme, walks } = scene
  if (!font || walks || world.m > MOST_LINKS || !state.ringLength.some((length) => length > 1)) return []
  const lines = Array.from(kind, (_, k) => drawnLink(scene, k).curve)
  const shortcuts = lines.filter((_, k) => kind[k] === LinkKind.shortcut)
  return placeShortcutWords(
    shortcuts,
    lines,
    captionSize(scene.r) * theme.scale,
    boundsOf(scene.camera, 2),
    taken,
  )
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

/** The words of more nodes in sight would hide the network. */
const MOST_ACTIVITIES = 20

/** Writes what nodes do at the moment, apart from their names, which would read as counts. Returns the boxes. */
export function paintActivities(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  { notes = [], sketch }: Focus,
  hops: readonly Pick<Hop, 'from' | 'to'>[],
  taken: readonly Box[],
): Box[] {
  const sheet = sheetOf(scene)
  const told = new Set(notes.flatMap(({ at, isActivity }) => (isActivity || at.length > 1 ? [] : at)))
  const labels = notes
    .filter(
      ({ at: [v = -1], isActivity }) => isActivity && !told.has(v) && sketch?.mentions?.has(v) !== false,
    )
    .flatMap(({ at: [v = -1], text }) => sheet.anchorsOf(v).map((at) => ({ v, at, text })))
    .filter(({ at }) => !distanceTo(boundsOf(scene.camera), at))
  const boxes: Box[] = []
  for (const { v, at, text } of labels.length > MOST_ACTIVITIES ? [] : labels) {
    const others = hops.flatMap(({ from, to }) => (from === v ? to : to === v ? from : []))
    const lines = others.flatMap((w) => sheet.anchorsOf(w).map((end) => straight(at, end)))
    const box = writeLabel(
      ctx,
      sheet,
      at,
      { text, ink: 'ink-2', isRequired: true },
      [...taken, ...boxes],
      lines,
    )
    if (box) boxes.push(box)
  }
  return boxes
}

/** Writes the word "shortcut" into the boxes `words`, and the types of the messages beside them. */
export function paintWords(
  ctx: CanvasRenderingContext2D,
  { scene, labelOf }: { scene: Scene; labelOf: (slot: number) => MessageKind | undefined },
  sprites: MessageSprites,
  words: readonly Box[],
  taken: readonly Box[],
): void {
  const { theme, font, r } = scene
  for (const box of words) paintLinkWord(ctx, theme, 'shortcut', box)
  const room = {
    bounds: boundsOf(scene.camera, 2),
    taken: [...taken, ...words],
    ...pillsBeside(font && r, theme),
  }
  sprites.label(ctx, theme, labelOf, font > 0, room)
}
