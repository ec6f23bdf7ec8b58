/** Tests the count of wrong nodes that screen readers get. */
import { expect, it } from 'vitest'
import { wrongNodesText } from './wrongNodes'

it.each([
  [209, 80, '209 nodes with wrong state, 80 of them in the current step'],
  [1, 1, '1 node with wrong state'],
  [0, 0, '0 nodes with wrong state'],
])(
  'counts the wrong nodes as the story line does: %i are wrong, %i of them in the lowest wrong layer',
  (wrong, marked, text) => expect(wrongNodesText(wrong, marked)).toBe(text),
)
