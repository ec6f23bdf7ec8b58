/** Tests that a label is either nearest to its own node, or tied to that node by a line. */
import { afterEach, expect, it, vi } from 'vitest'
import type { Box } from '../../util/box'
import { FakeBrowser } from '../browserFixture'
import { TopologyView } from '../map'
import { sheetOf } from '../map/sheet'
import { createState } from '../../run/model'
import { worldOf } from '../../run/worldFixture'
import { range } from '../../util/lists'
import { SvgContext } from '../svg'
import type { Point } from '../types'
import { writeLabel } from './labels'

afterEach(() => vi.unstubAllGlobals())

const distance = (box: Box, { x, y }: Point): number =>
  Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom))

/** Returns a small map whose nodes lie on a sunflower's spiral, and a function that labels one of its nodes. */
function mapOf(n: number) {
  const browser = new FakeBrowser()
  browser.resize(500, 320)
  const [x, y] = [Math.cos, Math.sin].map((f) =>
    Float32Array.from(range(n), (v) => Math.sqrt(v) * f(2.4 * v)),
  )
  const view = new TopologyView(browser.element())
  view.setWorld(worldOf(range(n).map(String), [], { x: x!, y: y! }))
  view.setState(createState(n, 0))
  for (browser.wall of [1000, 2000, 3000]) view.frame(0)
  const sheet = sheetOf(view.scene!)
  const nodes = range(n).map((v) => sheet.anchorsOf(v)[0]!)
  function label(v: number, isRequired: boolean, taken: Box[] = []) {
    const ctx = new SvgContext(500, 320)
    const starts: Point[] = []
    ctx.measureText = () => ({ width: 70 }) as TextMetrics
    ctx.moveTo = (left, top) => void starts.push({ x: left, y: top })
    const at = nodes[v]!
    const words = { text: 'stays silent', ink: 'ink', isRequired } as const
    const box = writeLabel(ctx as unknown as CanvasRenderingContext2D, sheet, at, words, taken, [])
    return { box, hasLeader: starts.some((start) => Math.hypot(start.x - at.x, start.y - at.y) <= at.r) }
  }
  return { nodes, label }
}

it.each([10, 30, 200])('ties the label of each of %i nodes to its node', (n) => {
  const { nodes, label } = mapOf(n)
  const leaders = nodes.filter((own, v) => {
    const { box, hasLeader } = label(v, true)
    const nearer = nodes.filter((other) => distance(box!, other) < distance(box!, own))
    if (!hasLeader) expect(nearer, `node ${v}`).toEqual([])
    return hasLeader
  })
  expect(leaders.length).toBeLessThan(n)
  if (n === 200) expect(leaders.length).toBeGreaterThan(0)
})

it('moves a required label away if there is no room beside its node, and leaves another label out', () => {
  const { nodes, label } = mapOf(200)
  const { x, y } = nodes[0]!
  const taken = [{ left: x - 30, top: y - 30, right: x + 30, bottom: y + 30 }]
  expect(label(0, false, taken).box).toBeUndefined()
  expect(label(0, true, taken).hasLeader).toBe(true)
})
