/** Tests that whole pictures paint without errors, at every size and at every moment of their animations. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Attachments } from '../run/attachments'
import { FLAG } from '../run/model'
import { FakeBrowser } from './browserFixture'
import { TopologyView } from './map'
import { paintNamed, TRAIT } from './named'
import { OverlayView } from './overlay'
import { OVERLAYS } from './overlay/overlays'
import { RING } from './overlay/ring'
import { DAMAGES, example, type Example } from './overlay/ringFixture'
import type { Picture } from './picture'
import { SwapView } from './swap'
import { readTheme } from './theme'

const SIDES = [0, 1, 8, 20, 40, 41, 70, 104, 240, 900]
const SIZES = SIDES.flatMap((width) => SIDES.map((height) => [width, height] as const))

let browser: FakeBrowser
let painted: string[]
beforeEach(() => {
  browser = new FakeBrowser()
  painted = []
  browser.onDraw = (layer) => painted.includes(layer) || painted.push(layer)
})
afterEach(() => {
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** Shows a network in which every node has received the latest publication. */
function show(view: Picture, { world, state }: Example): void {
  view.setWorld(world)
  view.setState(state)
  view.paths.choose(1)
  for (let v = 0; v < world.n; v++) view.paths.deliver(v, 1)
  view.setStates([[1, 'missed']])
  view.setRoles([[0, 'broker']])
  view.select({ node: 0 })
}

const exported = (view: Pick<Picture, 'draw'>): void => view.draw(browser.element().getContext('2d')!)

it('paints a named node of any size with any traits', () => {
  const [ctx, theme] = [browser.element().getContext('2d')!, readTheme(null)]
  for (const r of [0, 1e-9, 0.128, 0.5, 0.55, 1, 9])
    for (let traits = 0; traits < 2 * Math.max(...Object.values(TRAIT)); traits++)
      for (const broker of [undefined, 'red'])
        paintNamed(ctx, theme, { x: 0, y: 0 }, { r, half: r, font: r }, 'a', traits, broker)
  expect(painted).toEqual([''])
})

it('paints the map while new nodes grow, at any size and even if the clock runs backwards', () => {
  for (const [width, height] of SIZES) {
    browser.resize(width, height)
    const map = new TopologyView(browser.element())
    browser.wall = 1000
    show(map, example(2))
    map.frame(5)
    show(map, example(6))
    for (const passed of [-500, 0, 1, 16, 50, 33, 100, 210, 419, 420, 5000, -1]) {
      browser.wall = 1000 + passed
      map.frame(5 - passed / 1000)
      exported(map)
    }
  }
  expect(painted).toEqual(expect.arrayContaining(['nodes', 'messages', '']))
})

it.each(Object.keys(OVERLAYS))('paints the structure %s at any size', async (name) => {
  const overlay = await OVERLAYS[name]!.load()
  for (const damage of ['correct', 'a failed node', 'only failed nodes', 'two components']) {
    const made = example(6)
    DAMAGES[damage]!(made)
    made.state.broker.fill(0)
    made.state.zoneRight.fill(1 << 20)
    made.state.zoneBottom.fill(1 << 20)
    const history = new Attachments()
    history.follow(made.state)
    const view = new OverlayView(browser.element(), overlay, { history })
    for (const [width, height] of SIZES) {
      browser.resize(width, height)
      show(view, made)
      view.frame(5)
      exported(view)
    }
  }
  expect(painted).toEqual(expect.arrayContaining(['live', '']))
})

it.each([6, 90])('paints the map-to-ring animation of %i nodes at any size and progress', (n) => {
  const [map, ring] = [new TopologyView(browser.element()), new OverlayView(browser.element(), RING)]
  const made = example(n)
  for (const view of [map, ring]) show(view, made)
  const swap = new SwapView(browser.element(), map, ring, 0)
  for (const [width, height] of SIZES.filter((_, i) => n < 10 || i % 11 === 0)) {
    browser.resize(width, height)
    for (const view of [map, ring]) view.frame(5)
    for (const progress of [-1, 0, 0.07, 0.3, 0.6, 0.86 - 1e-9, 0.9, 1, 2]) {
      swap.progress = progress
      swap.frame(null, 5, 1)
    }
  }
  expect(painted).toContain('swap')
})

it('keeps the map clickable while painting fails, and paints it afresh afterwards', () => {
  browser.resize(900, 600)
  const map = new TopologyView(browser.element())
  const made = example(17)
  show(map, made)
  for (browser.wall of [0, 1000, 2000]) map.frame(5)
  const record = browser.onDraw
  browser.onDraw = (layer) => {
    if (layer === 'nodes') throw new Error('The canvas fails.')
  }
  // One changed node is painted through a clip, which the error leaves in force.
  made.state.flags[3]! |= FLAG.subscriber
  made.state.version++
  expect(() => map.frame(5)).toThrow('The canvas fails.')
  expect(Math.max(...browser.saved.values())).toBe(1)
  const { x, y } = map.screenOf(3)
  expect(map.pick(x, y)).toEqual({ node: 3 })
  ;[browser.onDraw, painted] = [record, []]
  map.frame(5)
  expect(painted).toContain('nodes')
  expect(Math.max(...browser.saved.values())).toBe(0)
})
