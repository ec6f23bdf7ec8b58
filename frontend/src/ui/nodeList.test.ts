/** Tests that a typed list of nodes keeps names that contain a space. */
import { expect, it } from 'vitest'
import { splitNodes } from './nodeList'

it.each([
  ['Weir, Pears 2, Mailbox', ['Weir', 'Pears 2', 'Mailbox']],
  [' Pears 2 ', ['Pears 2']],
  ['1, 2 3', ['1', '2', '3']],
  ['Weir Mailbox,,', ['Weir', 'Mailbox']],
  ['', []],
])('splits "%s"', (text, ids) => {
  expect(splitNodes(text, ['Weir', 'Pears', 'Pears 2', 'Mailbox', '1', '2', '3'])).toEqual(ids)
})
