import { expect, it } from 'vitest'
import { wrongNodesText } from './wrongNodes'

it.each([
  [209, 80, '80 nodes with wrong state, 129 waiting for an update'],
  [1, 1, '1 node with wrong state'],
  [0, 0, '0 nodes with wrong state'],
])('calls only the marked nodes wrong: %i differ, %i are marked', (wrong, lost, text) =>
  expect(wrongNodesText({ wrong, lost })).toBe(text),
)
