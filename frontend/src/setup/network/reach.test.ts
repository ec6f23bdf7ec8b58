/** Tests the links, partitions and subnetworks that the preview of a file computes. */
import { describe, expect, it } from 'vitest'
import { keepNodes, linksWithin, partsOf } from './reach'

describe('links by range', () => {
  const places = { x: [0, 3, 0, 100], y: [0, 4, 9, 100] }

  it('join nodes within range in three dimensions', () => {
    expect(linksWithin(places, 5)).toEqual([0, 1])
    expect(linksWithin(places, 9)).toEqual([0, 1, 0, 2, 1, 2])
    expect(linksWithin({ ...places, z: [0, 3, 0, 0] }, 5)).toEqual([])
  })

  it.each([0, 5_300_000])('join nodes that are exactly in range, %d m from the origin', (start) => {
    const x = Array.from({ length: 11 }, (_, v) => Number((start + 1.2 * v).toFixed(1)))
    const line = { x, y: x.map(() => 0) }
    expect(linksWithin(line, 1.2)).toHaveLength(2 * 10)
    expect(linksWithin(line, 1.19999)).toEqual([])
  })

  it('form connected components, sorted with the largest first', () => {
    expect(partsOf(4, linksWithin(places, 9))).toEqual([[0, 1, 2], [3]])
    expect(partsOf(3, [])).toHaveLength(3)
    expect(partsOf(5, [3, 4, 1, 2, 2, 3])).toEqual([[1, 2, 3, 4], [0]])
  })
})

describe('a subset of the nodes', () => {
  it('keeps the links between its nodes, and their qualities', () => {
    const nodes = ['a', 'b', 'c'].map((id) => ({ id }))
    const links: [string, string][] = [
      ['a', 'b'],
      ['b', 'c'],
    ]
    const quality: [number, number][] = [
      [1, 0.5],
      [0.2, 0.3],
    ]
    expect(keepNodes({ kind: 'explicit', nodes, links, quality }, [1, 2])).toEqual({
      kind: 'explicit',
      nodes: [{ id: 'b' }, { id: 'c' }],
      links: [['b', 'c']],
      quality: [[0.2, 0.3]],
    })
    expect(keepNodes({ kind: 'explicit', nodes, range_m: 5 }, [0])).toEqual({
      kind: 'explicit',
      nodes: [{ id: 'a' }],
      range_m: 5,
    })
  })
})
