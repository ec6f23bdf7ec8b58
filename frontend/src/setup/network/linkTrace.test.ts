/** Tests how the preview of a file describes and filters link traces. */
import { expect, test } from 'vitest'
import { changesText, isLossy } from './linkTrace'
import type { LinkTrace } from './linkTrace'
import { keepNodes } from './reach'

const contacts: LinkTrace = {
  ratios: [
    [
      [0, 1, 1],
      [1000, 0, 0],
    ],
    [
      [0, 0, 0],
      [2000, 1, 1],
    ],
  ],
}

test('only a ratio between 0 and 1 makes a trace lossy', () => {
  expect(isLossy(contacts)).toBe(false)
  expect(isLossy({ ratios: [[[5, 1, 0.5]]] })).toBe(true)
})

test.each([
  [0, 1, 'Start later or raise the speed'],
  [900, 1, 'have 1 change.'],
  [0, 10, 'have 2 changes.'],
  [2000, 1, 'Start earlier'],
  [900, 0, 'stay as they are'],
])('from second %d at speed %d, the preview says "%s"', (start, speed, text) => {
  expect(changesText(contacts, start, speed, 300)).toContain(text)
})

test('keeping a subset of nodes keeps only the traces of the links between them', () => {
  const nodes = ['a', 'b', 'c', 'd'].map((id) => ({ id }))
  const links: [string, string][] = [
    ['a', 'b'],
    ['c', 'd'],
  ]
  const kept = keepNodes({ kind: 'explicit', nodes, links, trace: { ...contacts, speed: 5 } }, [2, 3])
  expect(kept.trace).toEqual({ ratios: [contacts.ratios[1]], speed: 5 })
})
