/** Paints a network once, without animation or input. */
import { fanOut } from '../run/fanOut'
import { FLAG, LINK, createState, type State, type World } from '../run/model'
import { emptyWorld } from '../run/network'
import type { StaticNetwork } from '../wire/api'
import { Camera } from './camera'
import { Layout } from './layout'
import { Paths } from './paths'
import { mix, type Theme } from './theme'
import { absorbState, noChanges } from './map/changes'
import { paintLinks } from './map/links'
import { paintNodes } from './map/nodes'
import { paintScaleBar } from './map/scaleBar'
import { createScene, project, type Scene } from './map/scene'
import type { Padding } from './types'

const ACCEPTED = LINK.forth | LINK.back | LINK.acceptedForth | LINK.acceptedBack
const MARGIN = 12
const EDGE: Padding = { top: MARGIN, right: MARGIN, bottom: MARGIN, left: MARGIN }

/** Returns a theme with paler links, since lines are close together; more so beside a tree. */
function quiet(theme: Theme, tree: boolean): Theme {
  const { color } = theme
  const chord = mix(color.chord, color.paper, tree ? 0.45 : 0.2)
  return { ...theme, color: { ...color, chord, twig: mix(color.tree, color.paper, 0.14) } }
}

/** Converts the network for the painting functions of the large picture. */
export function columnsOf({ x, y, links, parent, roots, unit_m = null }: StaticNetwork): {
  world: World
  state: State
} {
  const [n, m] = [x.length, links.length / 2]
  const world: World = {
    ...emptyWorld,
    epoch: 0,
    n,
    m,
    unit_m,
    ...fanOut({ x, y }),
    from: Uint32Array.from({ length: m }, (_, k) => links[2 * k]!),
    to: Uint32Array.from({ length: m }, (_, k) => links[2 * k + 1]!),
  }
  const state = createState(n, m)
  state.link.fill(ACCEPTED)
  if (parent) state.parent.set(parent)
  roots?.forEach((v, part) => {
    state.flags[v]! |= FLAG.root
    state.part[v] = part // one of each part is its root; more would be a claim in dispute
  })
  return { world, state }
}

/** Paints a network instead of the usual links and nodes. */
export type StaticPainter = (ctx: CanvasRenderingContext2D, scene: Scene, still: StaticNetwork) => void

/** Paints the network as large as fits; `width` and `height` in CSS pixels. */
export function paintStaticNetwork(
  canvas: HTMLCanvasElement,
  still: StaticNetwork,
  { width, height, ratio }: { width: number; height: number; ratio: number },
  theme: Theme,
  padding = EDGE,
  painter?: StaticPainter,
): void {
  canvas.width = Math.round(width * ratio)
  canvas.height = Math.round(height * ratio)
  const ctx = canvas.getContext('2d')
  if (!ctx) return
  ctx.scale(ratio, ratio) // setting the size has reset the transform
  const { world, state } = columnsOf(still)
  const camera = new Camera()
  camera.width = width
  camera.height = height
  const layout = new Layout()
  layout.setWorld(world, 0, false)
  if (still.is_ring || still.unit_m) camera.stretch = 1
  camera.fit(layout.box, padding)
  const scene = createScene(world, state, camera, layout, quiet(theme, Boolean(still.parent)))
  absorbState(scene, state, new Paths(), noChanges())
  project(scene)
  if (painter) return painter(ctx, scene, still)
  const bounds = { left: 0, top: 0, right: width, bottom: height }
  paintLinks(ctx, scene, bounds)
  paintNodes(ctx, scene, bounds, null, true)
  paintScaleBar(ctx, scene)
}
