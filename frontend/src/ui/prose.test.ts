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

// `tests/backend/lessons/test_markdown.py` checks that the server writes these texts.
test.each([
  ['**a** `b` **c**', '<a> (b) <c>'],
  [String.raw`\*\*x\*\* 2 * 3`, '**x** 2 * 3'],
  [String.raw`**2 \* 3**`, '<2 * 3>'],
  ['\\`a\\` `b`\\``c`', '`a` (b)`(c)'],
  [String.raw`a\\b c\\**d**`, String.raw`a\\b c\<d>`],
])('the escapes in %s are read as the server means them', (text, shown) => {
  const marked = pieces(text).map(
    ({ kind, text: part }) => ({ text: part, bold: `<${part}>`, code: `(${part})` })[kind],
  )
  expect(marked.join('')).toBe(shown)
})
