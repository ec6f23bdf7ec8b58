/** Tests the layouts of the tree and of the Chord circle. */
import { describe, expect, it } from 'vitest'
import { createState } from '../../run/model'
import { CHORD, spread } from './chord'
import type { Scene } from './drawing'
import { arrange } from './tree'

describe('a tree', () => {
  const tree = (...parent: number[]): ReturnType<typeof arrange> =>
    arrange({ x: Float32Array.from(parent.keys()) }, { parent: Int32Array.from(parent) }, [...parent.keys()])

  it('has its leaves in rows, and parents in the middle of their children', () => {
    const { depth, row, rows } = tree(-1, 0, 0, 1, 1)
    expect([...depth].sort()).toEqual([[0, 0], [1, 1], [2, 1], [3, 2], [4, 2]]) // prettier-ignore
    expect([...row].sort()).toEqual([[0, 1.25], [1, 0.5], [2, 2], [3, 0], [4, 1]]) // prettier-ignore
    expect(rows).toBe(3)
  })

  it('is laid out even if the parent pointers form a cycle', () => {
    expect([...tree(1, 0, 2).depth].sort()).toEqual([[0, 0], [1, 1], [2, 0]]) // prettier-ignore
  })
})

describe('positions on a circle', () => {
  it('are unchanged if they are far enough apart', () => {
    expect(spread([0.1, 0.5, 0.8], () => 0.1)).toEqual([0.1, 0.5, 0.8])
  })

  it('move apart and keep their order, also across the top of the circle', () => {
    const [a = 0, b = 0, c = 0] = spread([0.01, 0.5, 0.99], () => 0.2)
    expect(a - c + 1).toBeCloseTo(0.2, 3)
    expect(b - a).toBeGreaterThan(0.2)
    expect(c - b).toBeGreaterThan(0.2)
  })
})

it('a Chord circle fills its box though a name is wider', () => {
  const box = { left: 0, top: 0, right: 200, bottom: 200 }
  const scene = { world: { names: ['x'.repeat(40)] }, state: createState(1, 0), nodes: [0], box }
  expect(CHORD.draw(scene as unknown as Scene).seats[0]?.y).toBeLessThan(20)
})
