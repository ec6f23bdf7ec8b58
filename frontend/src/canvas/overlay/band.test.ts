/** Tests the room for the band outside a ring, and the shortcuts of a ring that has a band. */
import { describe, expect, it } from 'vitest'
import { laneOf, spanOf } from './band'
import { Figure } from './figure'
import { RING } from './ring'
import { example, sceneOf } from './ringFixture'

const banded = (n: number, width = 700, height = 640): Figure =>
  new Figure(RING, { ...sceneOf(example(n), width, height), banded: true })

describe.each([6, 30, 210])('a ring of %i nodes', (n) => {
  it.each([
    [700, 640],
    [500, 480],
    [390, 300],
  ])('keeps its band inside %i × %i px, and its marks and numbers out of the band', (width, height) => {
    const { drawing, marks } = banded(n, width, height)
    const { g, inner, outer } = drawing.laps![0]!.band!
    expect(outer).toBeLessThan(Math.min(width, height) / 2)
    expect(outer - inner).toBeGreaterThan(15)
    expect(g.radius + marks.radius).toBeLessThan(inner)
    expect(drawing.texts!.length).toBeGreaterThan(3)
    for (const { left, top } of drawing.texts!)
      expect(Math.hypot(left - g.cx, top - g.cy)).toBeLessThan(g.radius)
  })

  it('has no band unless the scene asks for it', () => {
    expect(new Figure(RING, sceneOf(example(n), 700, 640)).drawing.laps![0]!.band).toBeUndefined()
  })
})

it.each([1, 5, 40])('keeps %i lanes apart and inside the band', (count) => {
  const band = banded(6).drawing.laps![0]!.band!
  const radii = Array.from({ length: count }, (_, i) => laneOf(band, i, count)).flatMap((l) => [
    l.inner,
    l.outer,
  ])
  expect(radii).toEqual([...new Set(radii)].toSorted((a, b) => a - b))
  expect([radii[0], radii.at(-1)! < band.outer]).toEqual([band.inner, true])
})

it('counts steps clockwise, and takes equal ends for the whole ring', () => {
  expect([spanOf(19, 15, 20), spanOf(15, 19, 20), spanOf(7, 7, 20)]).toEqual([16, 4, 20])
})

describe('the shortcuts of a ring with a band', () => {
  const chordsOf = ({ links, loose, scene }: Figure): string[] =>
    [...links, ...loose]
      .filter(({ link }) => link >= scene.world.n - 1)
      .map(({ from, to }) => `${from}–${to}`)

  it('join every position of a node to every position of its neighbour, if they are few', () => {
    const { world, walk } = example(6)
    const at = (v: number): number[] => [...walk.keys()].filter((p) => walk[p] === v)
    const expected = [...world.from.keys()]
      .slice(world.n - 1)
      .flatMap((k) => at(world.from[k]!).flatMap((p) => at(world.to[k]!).map((q) => `${p}–${q}`)))
    expect(expected.length).toBeGreaterThan(world.m - world.n + 1)
    expect(chordsOf(banded(6))).toEqual(expected)
  })

  it('are left out if they are many', () => {
    expect(chordsOf(banded(30))).toEqual([])
  })
})
