/** Tests the count of wrong nodes that screen readers get. */
import { expect, it } from 'vitest'
import { wrongNodesText } from './wrongNodes'

it.each([
  [209, 80, '209 nodes with wrong state, 129 of them only in an upper layer'],
  [5, 0, '5 nodes with wrong state, 5 of them only in an upper layer'],
  [1, 1, '1 node with wrong state'],
  [0, 0, '0 nodes with wrong state'],
])(
  'counts the wrong nodes as the story line does: %i are wrong, %i of them in a lower layer',
  (wrong, lost, text) => expect(wrongNodesText({ wrong, lost })).toBe(text),
)
