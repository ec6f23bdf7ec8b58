/** Tests how the set-up panel groups protocols by family. */
import { expect, it } from 'vitest'
import { byFamily } from './families'

it('groups protocols by family, and puts the family "Others" last', () => {
  const listed = ['Rings', 'Others', 'Mesh', 'Rings', 'Others'].map((family, id) => ({ family, id }))
  expect(byFamily(listed).map(([title, members]) => [title, members.map(({ id }) => id)])).toEqual([
    ['Rings', [0, 3]],
    ['Mesh', [2]],
    ['Others', [1, 4]],
  ])
})

it('shows the standard term for the released family "Moving nodes"', () => {
  const mft = { family: 'Moving nodes' }
  expect(byFamily([mft])).toEqual([['Mobile nodes', [mft]]])
})
