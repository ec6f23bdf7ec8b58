/** Tests the notes that the editor shows beside executed lines. */
import { expect, test } from 'vitest'
import type { LineValue, RuleCall, RuleOutput } from '../wire/messages.gen'
import { notesByLine } from './calls'

const series = (file: string, name: string, omitted: number, ...values: [string, number][]): LineValue => ({
  file,
  line: 1,
  name,
  omitted,
  values: values.map(([value, times]) => ({ value, times })),
})
const sent = (to: string): RuleOutput => ({
  how: 'unicast',
  to,
  message: { name: 'PUB', fields: [] },
  place: { file: 'a.py', function: 'f', line: 2 },
})

test('a line note lists values in order and joins the receivers of a message', () => {
  const values = [
    series('a.py', 'self.k', 12, ['0', 2], ['1', 1], ['15', 1]),
    series('b.py', 'other', 0, ['1', 1]),
  ]
  const notes = notesByLine({ values, outputs: [sent('d'), sent('f')] } as RuleCall, 'a.py', (id) =>
    id.toUpperCase(),
  )
  expect([...notes]).toMatchObject([
    [1, [{ name: 'k', value: '0 (2 times), 1, … 12 more, then 15' }]],
    [2, [{ name: 'sent PUB to', value: 'D and F' }]],
  ])
})
