import { expect, test } from 'vitest'
import { needsNames } from './marks'

const mapWith = (r: number) => ({ isMap: true, namedRadius: 0, anchorsOf: () => [{ x: 0, y: 0, r }] })

test('a step names its nodes only if the map does not name them', () => {
  expect(needsNames(mapWith(13), 25)).toBe(false)
  expect(needsNames(mapWith(13), 100)).toBe(true)
  expect(needsNames(mapWith(8), 25)).toBe(true)
})
