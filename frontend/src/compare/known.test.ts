/** Tests the sentences about one publication in compared runs. */

import { expect, it } from 'vitest'
import { publicationOf } from '../run/publicationFixture'
import type { Publication } from '../wire/messages.gen'
import { comparable, knownSoFar } from './known'
import { newsOf } from './news'

/** A publication at 28 s that has reached `reached` of `expected` subscribers. */
function sent(messages: number, final: boolean, reached = 14, expected = 14, hops: number | null = 1) {
  const ids = Array.from({ length: expected }, (_, k) => `s${k}`)
  const delivered = Object.fromEntries(ids.slice(0, reached).map((id) => [id, { t: 29, hops }]))
  const fates = { arrived: ids.slice(0, reached), [final ? 'missed' : 'on-its-way']: ids.slice(reached) }
  return publicationOf(fates, { t: 28, delivered, messages, final })
}

const known = (...publications: (Publication | undefined)[]) =>
  knownSoFar(publications.map((publication, k) => ({ title: 'ABCD'.charAt(k), publication })))

it('names the finished run first, without waiting for the other', () => {
  expect(known(sent(219, false, 10), sent(36, true))).toEqual({
    t: 28,
    finished: 1,
    text: 'B reached all 14 with 36 transmissions. A has used 219, and is not finished.',
  })
})

it.each([
  ['A reached all 14 with 36 transmissions and B with 1,219.', [sent(36, true), sent(1219, true)]],
  ['A reached 12 of 14 with 1 transmission and B all 14 with 9.', [sent(1, true, 12), sent(9, true)]],
  [
    'A reached nobody with 0 transmissions and B both subscribers with 3.',
    [sent(0, true, 0, 2), sent(3, true, 2, 2)],
  ],
  [
    'A has used 5 transmissions and B has used 7, and neither is finished.',
    [sent(5, false, 1), sent(7, false)],
  ],
  [
    'C reached the only subscriber with 2 transmissions. A has used 5, B has used 7 and D has used 8, and none of them is finished.',
    [sent(5, false, 0, 1), sent(7, false, 0, 1), sent(2, true, 1, 1), sent(8, false, 0, 1)],
  ],
  [
    'A reached all 14 with an unknown number of transmissions and B with 9.',
    [sent(3, true, 14, 14, null), sent(9, true)],
  ],
])('says “%s”', (text, publications) => expect(known(...publications)?.text).toBe(text))

it.each([
  [4, 4, 'all 4 others'],
  [3, 4, '3 of 4 others'],
  [2, 2, 'both others'],
  [1, 1, 'the other subscriber'],
])('leaves out a publisher that subscribes: %i of %i are “%s”', (reached, expected, words) => {
  const runs = [{ title: 'A', publication: { ...sent(6, true, reached, expected), is_by_subscriber: true } }]
  expect(knownSoFar(runs)?.text).toBe(`A reached ${words} with 6 transmissions.`)
})

it('counts all subscribers if the runs differ in who is reachable, also in the headers', () => {
  const whole = sent(9, true, 3, 3)
  const cutOff = publicationOf(
    { arrived: ['s0'], 'out-of-reach': ['x'], 'switched-off': ['y'] },
    { t: 28, messages: 2 },
  )
  expect(known(whole, cutOff)?.text).toBe('A reached all 3 with 9 transmissions and B 1 of 3 with 2.')
  expect(newsOf(null, comparable(cutOff, [whole, cutOff]), false)).toBe('reached 1 of 3')
  expect(newsOf(null, comparable(cutOff, [cutOff, cutOff]), false)).toBe('')
})

it('says nothing unless all runs have the same publication', () => {
  const one = sent(36, true)
  for (const other of [undefined, { ...one, t: 30 }, { ...one, node: 'q' }])
    expect([known(one, other), known(other, one)]).toEqual([null, null])
  expect(known(undefined, undefined)).toBeNull()
})
