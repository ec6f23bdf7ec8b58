/** Tests the numbers around a ring. */
import { expect, it } from 'vitest'
import { range } from '../../util/lists'
import { overlap } from '../room'
import { Circle } from './circle'
import { textsOf, type DrawnRing } from './ringGround'

function textsOn(radius: number, length: number, isBanded = false): ReturnType<typeof textsOf> {
  const g = new Circle(0, 0, radius, length)
  const band = isBanded ? { g, inner: radius + 9, outer: radius + 30 } : undefined
  return textsOf({ g, band, title: '2 nodes' } as DrawnRing, 13, null, true)
}

// A small partition keeps the length of the whole ring until its nodes notice the failure.
it.each([2, 12, 32, 98, 418, 1998])(
  'keeps the numbers of a ring of %i positions apart at every size',
  (length) => {
    for (const [radius, isBanded] of range(120).map((k) => [4 + k, k % 2 > 0] as const)) {
      const texts = textsOn(radius, length, isBanded)
      const covered = texts.filter((one) =>
        texts.some((other) => other !== one && overlap(one.box, other.box)),
      )
      expect(
        covered.map(({ text }) => text),
        `radius ${radius}`,
      ).toEqual([])
    }
  },
)

it('numbers a large ring all around', () => {
  expect(textsOn(200, 418).map(({ text }) => text)).toEqual([...range(8).map((k) => `p${50 * k}`), '2 nodes'])
})
