/** Tests where a card is put beside its subject. */
import { describe, expect, it } from 'vitest'
import { boxAround, overlap } from '../canvas/room'
import type { Box } from '../util/box'
import { choose, rectOf, tailOf, type Obstacles, type Surroundings } from './placement'

const PANE = { left: 0, top: 100, right: 700, bottom: 700 }
const around = (x: number, y: number, pane: Box = PANE): Surroundings => ({
  subject: { x, y, r: 20 },
  size: { width: 260, height: 160 },
  pane,
  window: { left: 0, top: 0, right: 1400, bottom: 900 },
})
const NOTHING: Obstacles = { controls: [], spots: [] }
const placed = (where: Surroundings, obstacles = NOTHING): Box => rectOf(choose(where, obstacles), where)
const box = (x: number, y: number, r: number): Box => boxAround({ x, y }, r)

describe('a card', () => {
  it('lies above its subject if there is room, with its tail in the middle', () => {
    const where = around(350, 400)
    expect(placed(where)).toEqual({ left: 220, top: 208, right: 480, bottom: 368 })
    expect(tailOf(placed(where), 'above', where.subject)).toBe(130)
  })

  it('stays in its pane and never covers its subject, wherever the subject is', () => {
    for (let x = 0; x <= 700; x += 50)
      for (let y = 100; y <= 700; y += 50) {
        const card = placed(around(x, y))
        expect(overlap(card, box(x, y, 14)), `at ${x}, ${y}`).toBe(false)
        expect(
          Math.min(card.left, card.top - 100, 700 - card.right, 700 - card.bottom),
        ).toBeGreaterThanOrEqual(0)
      }
  })

  it('leaves a pane that is too small, instead of covering its subject', () => {
    const card = placed(around(150, 200, { left: 0, top: 100, right: 300, bottom: 300 }))
    expect(overlap(card, box(150, 200, 20))).toBe(false)
  })

  it('avoids nodes, but would rather cover nodes than a control', () => {
    const spots = [{ x: 350, y: 300, r: 20, cost: 2 }]
    expect(overlap(placed(around(350, 400), { controls: [], spots }), box(350, 300, 14))).toBe(false)
    const lowerHalf = { left: 0, top: 390, right: 1400, bottom: 900 }
    expect(placed(around(350, 400), { controls: [lowerHalf], spots }).bottom).toBeLessThan(390)
  })

  it('finds the one gap between the nodes, on any side and anywhere along that side', () => {
    const grid = [...Array(36).keys()].flatMap((i) =>
      [...Array(31).keys()].map((k) => ({ x: 20 * i, y: 100 + 20 * k, r: 4, cost: 2 })),
    )
    for (let share = 0; share <= 1; share += 0.25)
      for (const middle of [
        { x: 220 + 260 * share, y: 288 },
        { x: 220 + 260 * share, y: 512 },
        { x: 188, y: 320 + 160 * share },
        { x: 512, y: 320 + 160 * share },
      ]) {
        const gap = boxAround(middle, 130 + 22, 80 + 22)
        const spots = grid.filter((spot) => !overlap(gap, boxAround(spot, spot.r)))
        const card = placed(around(350, 400), { controls: [], spots })
        expect(spots.filter((spot) => overlap(card, boxAround(spot, 2)))).toEqual([])
      }
  })

  it('keeps its side while that side is as good as any other', () => {
    const below = choose(around(350, 120), NOTHING)
    expect(below.side).toBe('below')
    expect(choose(around(350, 400), NOTHING, below)).toBe(below)
  })

  it('has no tail when its subject is out of sight', () => {
    const where = around(-300, 400)
    expect(tailOf(placed(where), choose(where, NOTHING).side, where.subject)).toBeNull()
  })
})
