/** Tests that the inspector arranges facts by their fields, whatever their words are. */
import { expect, test } from 'vitest'
import type { Fact } from '../wire/messages.gen'
import { phraseOf } from './factPhrase'

const fact = (fields: Partial<Fact>): Fact => ({
  label: 'Any label',
  value: 'any value',
  wrong: false,
  help: '',
  neighbours: [],
  more: '',
  neighbour_limit: null,
  precedes_label: false,
  ...fields,
})
const neighbours = [
  { node: 1, name: 'x and y' },
  { node: 4, name: 'z' },
]

test('a count of neighbours becomes their names, with the limit if the network can reach it', () => {
  const count = fact({ neighbour_limit: 8 })
  expect(phraseOf(count, neighbours, 9)).toMatchObject({
    value: 'x and y, z',
    neighbours,
    after: '(any value)',
  })
  expect(phraseOf(count, neighbours, 8).after).toBe('')
  expect(phraseOf(count, [], 9)).toMatchObject({ before: 'any label', text: 'any value' })
})

test('only the fields decide the order and the names', () => {
  expect(phraseOf(fact({ precedes_label: true }), [], 9)).toMatchObject({ before: '', after: 'any label' })
  expect(phraseOf(fact({ neighbours, more: ' etc.' }), [], 9)).toMatchObject({ neighbours, text: ' etc.' })
  expect(phraseOf(fact({ label: 'Neighbours' }), neighbours, 9)).toMatchObject({
    neighbours: [],
    text: 'any value',
  })
})
