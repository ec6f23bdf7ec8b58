/** Paints the links: tree links dark, and between symbols wider for larger subtrees; other links in grey by quality. */
import type { World } from '../../run/model'
import type { Box } from '../../util/box'
import { isCut, paintBand, paintFailedLines, paintFailureSigns, paintFaultLines } from '../failures'
import { paintLossSigns, type DrawnLink } from '../failures'
import { along, straight } from '../overlay/curve'
import { stroke } from '../pen'
import { boxAround } from '../room'
import { LinkKind } from '../tree'
import type { Focus } from './names'
import { reachOf, type Scene } from './scene'

/** Above this number of links there are no dashes. */
const DASHES = 4000

/** More failed and lossy links get smaller signs and thinner lines, which leave the network visible. */
const FEW_FAULTS = 8

const faultyLinks = (scene: Scene): number[] => [
  ...scene.failedLinks.filter((k) => isCut(scene, k)),
  ...scene.lossy.map(({ link }) => link),
]

/** Width of the tree link above a subtree of `size` of `n` nodes, for plain nodes of radius `r`, px. */
export function treeWidth(size: number, n: number, r = 4): number {
  const shrink = Math.min(1, 14.5 / Math.sqrt(n))
  return (0.9 + 0.14 * (Math.sqrt(size) - 0.6) * shrink) * Math.min(2.6, Math.max(0.8, r / 4))
}

/** Levels of link quality that the eye can tell apart. */
const LEVELS = 4

/** Width of the grey of a link by its quality, 0 … 1, px for plain nodes of radius `r`. */
export function qualityWidth(quality: number, r = 4): number {
  return (0.5 + 2.3 * quality * quality) * Math.min(1.15, Math.max(0.7, r / 4))
}

/** Returns the quality level of each link's worse direction (0: unknown), or null if the network has no link qualities. */
function levels({ m, quality }: World): Uint8Array | null {
  if (!quality) return null
  return Uint8Array.from({ length: m }, (_, k) => {
    const worse = Math.min(quality[2 * k]!, quality[2 * k + 1]!)
    return worse > 0 ? Math.max(1, Math.round(worse * LEVELS)) : 0
  })
}

export function paintLinks(ctx: CanvasRenderingContext2D, scene: Scene, bounds: Box): void {
  const { world, state, theme, sx, sy, kind, subtree, r } = scene
  const { from, to, m, n } = world
  const color = theme.color
  const fancy = m <= DASHES
  const pixel = 1 / (ctx.getTransform().a || 1)

  const line = (k: number): void => {
    const a = from[k]!
    const b = to[k]!
    const [x0, y0, x1, y1] = [sx[a]!, sy[a]!, sx[b]!, sy[b]!]
    if (x0 < bounds.left && x1 < bounds.left) return
    if (x0 > bounds.right && x1 > bounds.right) return
    if (y0 < bounds.top && y1 < bounds.top) return
    if (y0 > bounds.bottom && y1 > bounds.bottom) return
    ctx.moveTo(x0, y0)
    ctx.lineTo(x1, y1)
  }
  const level = fancy ? levels(world) : null
  const strokeAll = (which: number, ink: string, width: number, only = -1, dash?: number[]): void => {
    ctx.beginPath()
    for (let k = 0; k < m; k++) if (kind[k] === which && (only < 0 || level?.[k] === only)) line(k)
    stroke(ctx, ink, width, dash)
  }
  /** Paints grey links of one kind, with widths by quality if it is known. */
  const strokeByQuality = (which: number, plain: number): void => {
    strokeAll(which, color.chord, plain, level ? 0 : -1)
    if (!level) return
    // Where the distance decides, nearly all links are good, and wide lines would look like wires.
    for (let l = 1; l <= LEVELS; l++)
      strokeAll(
        which,
        color.link,
        qualityWidth(l / LEVELS, r) * (world.range_m ? 0.45 : scene.font ? 1.2 : 0.6),
        l,
      )
  }

  const thin = scene.font ? 0.7 + r / 24 : fancy ? Math.max(0.7, pixel / 1.4, r / 7) : pixel
  ctx.lineCap = 'round'
  if (!scene.walks) {
    strokeAll(LinkKind.excluded, color.excl, fancy ? 1 : pixel, -1, fancy ? [1, 4] : [])
    ctx.globalAlpha = scene.font ? 1 : fancy ? 0.65 : 0.5
    strokeByQuality(LinkKind.shortcut, thin)
  }
  // The grey of good tree links is wider than their dark line.
  if (level) strokeByQuality(LinkKind.tree, 0.1)
  ctx.globalAlpha = 1
  paintFailedLines(
    ctx,
    theme,
    scene.failedLinks.filter((k) => !isCut(scene, k)).map((k) => drawnLink(scene, k)),
    thin,
  )

  // One stroke per width, thin lines first.
  const buckets = new Map<number, number[]>()
  for (let k = 0; k < m; k++) {
    if (kind[k] !== LinkKind.tree) continue
    const child = state.parent[from[k]!] === to[k]! ? from[k]! : to[k]!
    const size = subtree[child]!
    const width = scene.font ? 1.1 + r / 13 : size === 1 || scene.quiet ? 0 : treeWidth(size, n, r)
    const bucket = Math.ceil(width * 4)
    const list = buckets.get(bucket)
    if (list) list.push(k)
    else buckets.set(bucket, [k])
  }
  for (const [bucket, list] of [...buckets].sort((a, b) => a[0] - b[0])) {
    ctx.beginPath()
    list.forEach(line)
    stroke(ctx, bucket ? color.tree : color.twig, bucket ? bucket / 4 : fancy ? treeWidth(1, n, r) : pixel)
  }
  const faulty = faultyLinks(scene)
  const strong = scene.font ? 1.2 + r / 11 : 2
  paintFaultLines(
    ctx,
    theme,
    faulty.map((k) => drawnLink(scene, k)),
    faulty.length > FEW_FAULTS ? thin : strong,
  )
}

export function drawnLink({ world, sx, sy }: Scene, link: number): DrawnLink {
  const [from, to] = [world.from[link]!, world.to[link]!]
  return { link, from, curve: straight({ x: sx[from]!, y: sy[from]! }, { x: sx[to]!, y: sy[to]! }) }
}

/** The radius of the sign on a failed or lossy link, px. */
export function signSize({ r, font, cutCount, lossy }: Scene): number {
  if (cutCount + lossy.length <= FEW_FAULTS) return font ? 7 + 0.42 * r : Math.max(7.5, Math.min(11, 4 + r))
  return font ? 4 + 0.28 * r : Math.max(3, Math.min(11, 2 + r))
}

/** Returns the boxes of the signs on failed and lossy links, which labels avoid. Many signs cannot be avoided. */
export function signBoxes(scene: Scene): Box[] {
  if (scene.cutCount + scene.lossy.length > FEW_FAULTS) return []
  return faultyLinks(scene).map((k) => boxAround(along(drawnLink(scene, k).curve, 0.5), signSize(scene)))
}

/** Paints the bands of the selected and the hovered link. They lie above the trails. */
export function paintLinkBands(ctx: CanvasRenderingContext2D, scene: Scene, focus: Focus): void {
  const { world, r } = scene
  for (const k of new Set([focus.hoveredLink, focus.link])) {
    if (k < 0) continue
    // The band ends before the symbols of its nodes.
    const { curve, ...link } = drawnLink(scene, k)
    const length = Math.hypot(curve.b.x - curve.a.x, curve.b.y - curve.a.y)
    const share = (v: number): number => Math.min(0.35, (reachOf(scene, v) + (scene.font ? 0 : 4)) / length)
    const inner = straight(along(curve, share(link.from)), along(curve, 1 - share(world.to[k]!)))
    paintBand(ctx, scene, { ...link, curve: inner }, k === focus.link, scene.font ? r : 0)
  }
}

/** Paints the signs of failed and lossy links. They lie above the messages, so that nothing hides them. */
export function paintLinkSigns(ctx: CanvasRenderingContext2D, scene: Scene, focus: Focus): void {
  const failed = scene.failedLinks.map((k) => drawnLink(scene, k))
  paintFailureSigns(ctx, scene, failed, signSize(scene), focus)
  const lossy = scene.lossy.map(({ link }) => drawnLink(scene, link))
  paintLossSigns(ctx, scene.theme, lossy, signSize(scene))
}
