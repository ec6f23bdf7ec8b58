/** Tests that the optimum is stated only where it does not mislead. */
import { expect, it } from 'vitest'
import { publicationOf } from '../run/publicationFixture'
import { hasServedAll, optimumSentence, type Measured } from './optimum'

const measured = (
  messages: number,
  size: number | null,
  { is_exact = true, is_broadcast = false } = {},
): Measured => ({
  publication: publicationOf({ arrived: ['a'] }, { messages, is_broadcast }),
  route: { links: size === null ? null : Array.from({ length: size }, () => ['p', 'a']), is_exact },
})

it.each([
  ['an exact optimum', [measured(9, 7)], 'The optimum is 7.'],
  ['an approximation', [measured(9, 7, { is_exact: false })], 'The optimum is at most 7.'],
  ['an approximation that the route beats', [measured(6, 7, { is_exact: false })], ''],
  [
    'a broadcast',
    [measured(9, 7), measured(3, 7, { is_broadcast: true })],
    'The optimum without broadcasts is 7.',
  ],
  ['an unknown optimum', [measured(9, null)], ''],
  ['runs with different links', [measured(9, 7), measured(9, 6)], ''],
])('%s', (_, runs, sentence) => expect(optimumSentence(runs)).toBe(sentence))

it('only a final publication that has reached all its subscribers has an optimum to show', () => {
  expect(hasServedAll(publicationOf({ arrived: ['a'], 'out-of-reach': ['b'] }))).toBe(true)
  expect(hasServedAll(publicationOf({ arrived: ['a'], missed: ['b'] }))).toBe(false)
  expect(hasServedAll(publicationOf({ arrived: ['a'] }, { final: false }))).toBe(false)
  expect(hasServedAll(publicationOf({}))).toBe(false)
})
