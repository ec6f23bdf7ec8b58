/** Tests the line of text that lists the partitions that are not drawn. */
import { expect, test } from 'vitest'
import { describeParts, type OtherPart } from './parts'

const sized = (...sizes: number[]): OtherPart[] =>
  sizes.map((size, root) => ({ root, names: Array.from({ length: size }, (_, v) => `R${v}`) }))
const line = (parts: OtherPart[], letters = 80): string =>
  describeParts(parts, (text) => text.length <= letters)
    .map(({ text }) => text)
    .join('')

test('the nodes of other partitions are listed by name if they are few', () => {
  const b = { root: 1, names: ['b'] }
  expect(line([])).toBe('')
  expect(line([b])).toBe('Other partition: node b')
  expect(line([{ root: 0, names: ['a', 'c'] }, b])).toBe('Other partitions: nodes a and c; node b')
})

test('larger partitions are listed by size, as far as there is room', () => {
  const parts = sized(76, 9, 5, 2, 1)
  expect(line(parts)).toBe('Other partitions: 76, 9, 5, 2, 1 nodes')
  expect(line(parts, 36)).toBe('5 other partitions: 76, 9, 5 … nodes')
  expect(line(parts, 32)).toBe('5 other partitions')
  expect(line(parts, 20)).toBe('5 other partitions')
  expect(line(parts, 5)).toBe('')
})

test('many isolated nodes are counted', () => {
  expect(line(sized(...Array<number>(12).fill(1)))).toBe('12 other nodes are isolated')
})

test('nodes that are still choosing their links are not called partitions', () => {
  expect(describeParts(sized(2, 1, 1, 1), () => true, true)).toEqual([
    { text: '5 nodes not connected yet', root: -1 },
  ])
})

test('a click anywhere on the line selects the other partition if there is only one', () => {
  expect(describeParts([{ root: 1, names: ['b'] }], () => true)).toEqual([
    { text: 'Other partition: node b', root: 1 },
  ])
})
