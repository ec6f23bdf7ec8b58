/** Tests the wording of a publication's outcome. */

import { expect, it } from 'vitest'
import { publicationOf } from '../run/publicationFixture'
import { expectWording } from '../util/wordingFixture'
import type { Publication } from '../wire/messages.gen'
import { publicationClause, publicationDetails } from './publication'
import { plainText } from './words'

const nodes = (length: number): string[] => Array.from({ length }, (_, v) => `n${v}`)

type Options = Partial<Publication & Record<'out_of_reach' | 'on_its_way' | 'kept', string[]>>

/** Of the nodes n0, n1 and so on, the first `got` have the publication, and the first `of` were in reach. */
const published = (got: number, of: number, options: Options = {}): Publication => {
  const { out_of_reach = [], on_its_way = [], kept = [], ...more } = options
  const { delivered = Object.fromEntries(nodes(got).map((id) => [id, { t: 61, hops: 2 }])) } = more
  const isLeft = (id: string): boolean => !delivered[id] && ![...on_its_way, ...kept].includes(id)
  const subscribers = [...nodes(of), ...out_of_reach]
  const fates = {
    arrived: subscribers.filter((id) => delivered[id]),
    'on-its-way': on_its_way.filter((id) => subscribers.includes(id)),
    kept,
    missed: nodes(of).filter(isLeft),
    'out-of-reach': out_of_reach.filter(isLeft),
    unexpected: out_of_reach,
  }
  return publicationOf(fates, { t: 60, node: 'R6', messages: 38, final: true, ...more, delivered })
}

const told = (p: Publication, ...failed: string[]): string =>
  [plainText(publicationClause(p, String)), ...publicationDetails(p, (id) => failed.includes(id))].join('\n')
const beyond = (got: number, of: number, all: number): string =>
  told(published(got, of, { out_of_reach: nodes(all).slice(of) }))
const TRAVELLING = published(1, 3, { on_its_way: ['n1', 'n2', 'x'], final: false })

it('words the outcome of a publication', () =>
  expectWording('publication', {
    'on its way': told(published(0, 1, { on_its_way: ['n0'], final: false })),
    '13 of 14 so far': told(published(13, 14, { on_its_way: ['n13'], final: false })),
    'all 14, and copies are left': told(published(14, 14, { final: false })),
    'all 14': told(published(14, 14)),
    'by an unknown route': told(published(1, 1, { delivered: { n0: { t: 61, hops: null } } })),
    'by a subscriber': told(published(1, 1, { is_by_subscriber: true })),
    'by the only subscriber': told(published(0, 0, { is_by_subscriber: true })),
    '2 misses': told(published(12, 14)),
    '5 misses': told(published(9, 14)),
    '4 misses, and 1 on its way': told(published(9, 14, { on_its_way: ['n9'], final: false })),
    'all 3 miss it': told(published(0, 3)),
    kept: told(published(0, 1, { kept: ['n0'], final: false })),
    '1 miss, and 1 kept': told(published(1, 3, { kept: ['n1'], final: false })),
    '36 duplicates': told(published(3, 3, { duplicates: 36 })),
    '1 duplicate so far': told(published(3, 3, { duplicates: 1, final: false })),
    'no subscriber': told(published(0, 0)),
    'none in reach': told(published(0, 0, { out_of_reach: ['a'] })),
    'kept for 1 out of reach': told(published(0, 0, { out_of_reach: ['a'], kept: ['a'] })),
    '1 out of reach, and 1 other node got it': told(published(2, 1, { out_of_reach: ['a'] })),
    '5 got it, 4 of 6 in reach': beyond(5, 4, 6),
    '4 got it, 2 of 4 in reach': beyond(4, 2, 4),
    '7 got it, 4 of 11 in reach': beyond(7, 4, 11),
    '1 got it, 0 of 1 in reach': beyond(1, 0, 1),
    'only 1 of 2 out of reach got it': told(
      published(0, 3, { out_of_reach: ['a', 'b'], delivered: { a: { t: 61, hops: 1 } } }),
    ),
    'nodes failed that do not await it': told(TRAVELLING, 'n0', 'x'),
    '2 failed while they awaited it': told(TRAVELLING, 'n1', 'n2'),
  }))

it("calls a publication earlier if it was made before a lesson's step", () => {
  const words = publicationClause(published(1, 1), String, { beforeStep: true })
  expect(plainText(words)).toMatch(/^the earlier publication from/)
})
