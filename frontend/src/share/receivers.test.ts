/** Tests the names of the publisher and the subscribers below a saved picture. */
import { expect, it } from 'vitest'
import { range } from '../util/lists'
import type { Publication } from '../wire/messages.gen'
import { listingsOf, receiversOf } from './receivers'

const NOBODY = {
  node: '0',
  channel: 'news',
  arrived: [],
  missed: [],
  kept: [],
  on_its_way: [],
  out_of_reach: [],
}
const said = (...given: Parameters<typeof listingsOf>): string[] =>
  listingsOf(...given).map(({ lead, text }) => `${lead} ${text}`)

it('names each subscriber once, by what has become of the publication there', () => {
  const publication = {
    ...NOBODY,
    t: 20,
    is_by_subscriber: true,
    expected: ['133', '10', '9', '20', '4', '5'],
    delivered: { '0': {}, '10': {}, '9': {}, '7': {} },
    on_its_way: ['4'],
    kept: ['5', '6'],
    out_of_reach: ['6', '7', '8'],
  } as unknown as Publication
  expect(said(receiversOf(publication), String)).toEqual([
    'Publisher: node 0, which also subscribes, on the channel “news” at 20.0 s.',
    '2 subscribers missed it: nodes 20 and 133.',
    '3 subscribers got it: nodes 7, 9 and 10.',
    '1 subscriber still waiting: node 4.',
    '2 subscribers for which it is kept: nodes 5 and 6.',
    '1 subscriber out of reach did not get it: node 8.',
  ])
})

it('words a preview as a possibility, with the names of the nodes', () => {
  expect(said({ ...NOBODY, arrived: ['1'], missed: ['2'] }, (id) => `R${id}`, 'preview')).toEqual([
    'Publisher: R0, on the channel “news”.',
    '1 subscriber would miss it: R2.',
    '1 subscriber would get it: R1.',
  ])
})

it('shortens a long list, and still names the few subscribers that missed the publication', () => {
  const [, missed, got] = said(
    { ...NOBODY, arrived: range(199).slice(1).map(String), missed: ['199'] },
    String,
  )
  expect(missed).toBe('1 subscriber missed it: node 199.')
  expect(got).toMatch(/^198 subscribers got it: 1, 2, .* 59, 60 and 138 more\.$/)
})
