/** Tests how the drawn positions of nodes follow changes of the network. */
import { describe, expect, it } from 'vitest'
import type { World } from '../run/model'
import { Layout } from './layout'
import { worldOf } from '../run/worldFixture'

function world(places: Record<string, [number, number]>): World {
  const ids = Object.keys(places)
  return worldOf(ids, [], {
    x: Float32Array.from(ids, (id) => places[id]![0]),
    y: Float32Array.from(ids, (id) => places[id]![1]),
  })
}

describe('the layout', () => {
  it('animates moved nodes, matched by id, and grows new nodes at their positions', () => {
    const l = new Layout()
    l.setWorld(world({ a: [0, 0], b: [10, 0] }), 0, false)
    l.setWorld(world({ b: [20, 0], a: [0, 0], c: [5, 5] }), 1000, true)
    expect([...l.x]).toEqual([10, 0, 5])
    expect([...l.grown]).toEqual([1, 1, 0])
    expect(l.step(1200)).toBe(true)
    expect(l.x[0]).toBeGreaterThan(10)
    expect(l.x[0]).toBeLessThan(20)
    l.step(2000)
    expect([...l.x]).toEqual([20, 0, 5])
    expect([...l.grown]).toEqual([1, 1, 1])
    expect(l.step(2100)).toBe(false)
  })

  it('moves mobile nodes in straight lines between their reported positions', () => {
    const l = new Layout()
    l.setWorld({ ...world({ a: [0, 0], b: [10, 0] }), corners: [0, 0, 40, 20] }, 0, false)
    expect(l.box).toEqual({ left: 0, top: 0, right: 40, bottom: 20 })
    l.follow({ x: Float32Array.of(8, 10), y: Float32Array.of(0, 0) }, 100, true)
    l.step(125)
    expect([...l.x]).toEqual([2, 10])
    l.step(150)
    expect([...l.x]).toEqual([4, 10])
    l.follow({ x: Float32Array.of(4, 10), y: Float32Array.of(6, 0) }, 150, false)
    l.step(150)
    expect([l.x[0], l.y[0], l.moving]).toEqual([4, 6, false])
  })

  it('starts no animation when no node has moved', () => {
    const l = new Layout()
    l.setWorld(world({ a: [0, 0] }), 0, false)
    l.setWorld(world({ a: [0, 0] }), 0, true)
    expect(l.moving).toBe(false)
  })

  it('has a box of non-zero size for a line of nodes, a single node or no node', () => {
    for (const w of [world({ a: [0, 0], b: [10, 0] }), world({ a: [3, 3] }), world({})]) {
      const l = new Layout()
      l.setWorld(w, 0, false)
      expect(l.box.right).toBeGreaterThan(l.box.left)
      expect(l.box.bottom).toBeGreaterThan(l.box.top)
      expect(l.spacing).toBeGreaterThan(0)
    }
  })
})
