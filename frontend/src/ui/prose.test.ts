/** Tests the parsing of bold words and code in lessons. */

import { expect, test } from 'vitest'
import { pieces } from './prose'

test('bold and code are told apart, and everything else is text', () => {
  expect(pieces('Node **d** sends `PUB`.')).toEqual([
    { kind: 'text', text: 'Node ' },
    { kind: 'bold', text: 'd' },
    { kind: 'text', text: ' sends ' },
    { kind: 'code', text: 'PUB' },
    { kind: 'text', text: '.' },
  ])
})

test('HTML and unmatched Markdown stay plain text', () => {
  const text = '<img src=x onerror=alert(1)> 2 * 3 ** 4 `'
  expect(pieces(text)).toEqual([{ kind: 'text', text }])
})
