/** Writes beside each failed or lossy link what has happened to it, and whether its nodes use it. */
import { LINK } from '../../run/model'
import type { Box } from '../../util/box'
import { isCut, type Lossy } from '../failures'
import { along } from '../overlay/curve'
import { writeLabel, type Label } from '../sketch/labels'
import { LinkKind } from '../tree'
import { drawnLink, signSize } from './links'
import type { Focus } from './names'
import type { Scene } from './scene'
import { sheetOf } from './sheet'

/** The labels of more links would hide the network. */
const MOST_LABELS = 4
/** A narrower map has no room for the second line of a label, px. */
const NARROW = 420
/** Among more nodes a label cannot avoid them, and searching for room in every frame would be slow. It gets a frame. */
const CROWD = 300

type Network = Pick<Scene, 'world' | 'state' | 'kind'>

/** Returns the names of a link's ends that count the other end as a neighbour, or that do not. */
function endsThat({ world, state }: Network, link: number, accept: boolean): string[] {
  const bits = state.link[link]!
  return [
    ...(Boolean(bits & LINK.acceptedBack) === accept ? [world.from[link]!] : []),
    ...(Boolean(bits & LINK.acceptedForth) === accept ? [world.to[link]!] : []),
  ]
    .sort((a, b) => a - b)
    .map((v) => world.names[v]!)
}

const said = (names: string[], ofOne: string, ofBoth: string): string =>
  names.length ? `${names.join(' and ')} ${names.length > 1 ? ofBoth : ofOne}` : ''

export function cutLabel(network: Network, link: number): Label {
  if (network.kind[link] === LinkKind.oneway) return { text: 'works one way', ink: 'ink' }
  const detail = said(endsThat(network, link, true), 'still uses it', 'still use it')
  return { text: 'failed', ink: 'ink', detail }
}

/** A loss close to 0 or 1 keeps its decimals, so that it does not read as none or all. */
const percent = (share: number): string => `${Number((100 * share).toPrecision(share > 0.99 ? 5 : 3))} %`

export function lossyLabel(network: Network, { link, loss, back, until_s }: Lossy): Label {
  const [least, most] = [Math.min(loss, back), Math.max(loss, back)]
  const amount =
    least === most ? percent(most) : least ? `up to ${percent(most)}` : `${percent(most)} one way`
  const end = until_s === null ? '' : ` until ${Number(until_s.toFixed(1))} s`
  const detail = said(endsThat(network, link, false), 'does not use it', 'do not use it')
  return { text: `loses ${amount}${end}`, ink: 'ink', detail }
}

/** Writes the labels away from the boxes that `taken` returns. Returns the boxes of the labels. */
export function paintFaultLabels(
  ctx: CanvasRenderingContext2D,
  scene: Scene,
  { notes = [], sketch }: Focus,
  taken: () => Box[],
): Box[] {
  const { world, lossy, control } = scene
  const cut = scene.failedLinks.filter((link) => isCut(scene, link))
  const count = cut.length + lossy.length
  // An explanation and a moved node have their own words for links.
  if (!count || count > MOST_LABELS || sketch?.mentions || scene.lifted !== undefined) return []
  const labels = [
    ...cut.map((link) => ({ link, label: cutLabel(scene, link) })),
    ...lossy.map((one) => ({ link: one.link, label: lossyLabel(scene, one) })),
  ]
  const [others, r, framed] = [taken(), signSize(scene) + 1, world.n > CROWD && !scene.font]
  const { scene: _, ...withoutNodes } = sheetOf(scene)
  const sheet = framed ? withoutNodes : sheetOf(scene)
  const hasDetail = control && scene.camera.width >= NARROW
  const boxes: Box[] = []
  for (const { link, label } of labels) {
    if (notes.some(({ at }) => at.includes(world.from[link]!) && at.includes(world.to[link]!))) continue
    const { curve } = drawnLink(scene, link)
    const shown = { ...label, detail: hasDetail ? label.detail : '', framed, isRequired: true }
    const box = writeLabel(ctx, sheet, { ...along(curve, 0.5), r }, shown, [...others, ...boxes], [curve])
    if (box) boxes.push(box)
  }
  return boxes
}
