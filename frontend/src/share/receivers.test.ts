/** Tests the names of the publisher and the subscribers below a saved picture. */
import { expect, it } from 'vitest'
import { previewOutcomeOf, publicationOf, type Fates } from '../run/publicationFixture'
import { range } from '../util/lists'
import { listingsOf, receiversOf } from './receivers'

const FROM = { node: '0', channel: 'news' }
const previewed = (fates: Fates) => receiversOf(previewOutcomeOf(fates, FROM))
const said = (...given: Parameters<typeof listingsOf>): string[] =>
  listingsOf(...given).map(({ lead, text }) => `${lead} ${text}`)

it('names each subscriber once, by what has become of the publication there', () => {
  const publication = publicationOf(
    {
      arrived: ['10', '9', '7'],
      'on-its-way': ['4'],
      kept: ['5', '6'],
      missed: ['133', '20'],
      'out-of-reach': ['8'],
      'switched-off': ['3'],
      unexpected: ['6', '7'],
    },
    { ...FROM, t: 20, is_by_subscriber: true },
  )
  expect(said(receiversOf(publication), String)).toEqual([
    'Publisher: node 0, which also subscribes, on the channel “news” at 20.0 s.',
    '2 subscribers missed it: nodes 20 and 133.',
    '3 subscribers got it: nodes 7, 9 and 10.',
    '1 subscriber still waiting: node 4.',
    '2 subscribers for which it is kept: nodes 5 and 6.',
    '1 subscriber out of reach did not get it: node 8.',
    '1 subscriber switched off: node 3.',
  ])
})

it('words a preview as a possibility, with the names of the nodes', () => {
  expect(said(previewed({ arrived: ['1'], missed: ['2'] }), (id) => `R${id}`, 'preview')).toEqual([
    'Publisher: R0, on the channel “news”.',
    '1 subscriber would miss it: R2.',
    '1 subscriber would get it: R1.',
  ])
})

it('shortens a long list, and still names the few subscribers that missed the publication', () => {
  const [, missed, got] = said(
    previewed({ arrived: range(199).slice(1).map(String), missed: ['199'] }),
    String,
  )
  expect(missed).toBe('1 subscriber missed it: node 199.')
  expect(got).toMatch(/^198 subscribers got it: 1, 2, .* 59, 60 and 138 more\.$/)
})
