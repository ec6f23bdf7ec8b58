/** Tests the wording of a publication's outcome. */

import { describe, expect, it } from 'vitest'
import { publicationOf } from '../run/publicationFixture'
import type { Publication } from '../wire/messages.gen'
import { publicationClause, publicationDetails } from './publication'
import { plainText } from './words'

const nodes = (length: number): string[] => Array.from({ length }, (_, v) => `n${v}`)

type Options = Partial<Publication & Record<'out_of_reach' | 'on_its_way' | 'kept', string[]>>

describe('the text about a publication', () => {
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

  const told = (p: Publication): string =>
    plainText(publicationClause(p, (id) => id)).replace('the publication from R6', 'it')
  const details = (p: Publication, ...failed: string[]): string[] =>
    publicationDetails(p, (id) => failed.includes(id))

  it.each([
    [published(0, 1, { on_its_way: ['n0'], final: false }), 'it is on its way'],
    [published(13, 14, { on_its_way: ['n13'], final: false }), 'it has reached 13 of 14 subscribers'],
    [published(14, 14, { final: false }), 'it has reached all 14 subscribers'],
    [published(14, 14), 'it reached all 14 subscribers with 38 transmissions'],
    [published(1, 1, { delivered: { n0: { t: 61, hops: null } } }), 'it has reached its only subscriber'],
    [published(12, 14), 'n12 and n13 missed it'],
    [published(9, 14), '5 of 14 subscribers missed it'],
    [published(9, 14, { on_its_way: ['n9'], final: false }), '4 of 14 subscribers have missed it'],
    [published(0, 3), 'all 3 subscribers missed it'],
    [published(0, 1, { kept: ['n0'], final: false }), 'it is kept for 1 subscriber'],
    [published(3, 3, { duplicates: 36 }), 'it caused 36 duplicate deliveries'],
    [published(3, 3, { duplicates: 1, final: false }), 'it has caused 1 duplicate delivery so far'],
    [published(0, 0), 'it had no subscriber'],
    [published(0, 0, { out_of_reach: ['a'] }), 'it had no subscriber in reach'],
  ])('states its outcome (%#)', (p, text) => expect(told(p)).toBe(text))

  it.each([
    [5, 4, 6, 'it reached all 4 subscribers in reach with 38 transmissions, and also n4, but not n5'],
    [4, 2, 4, 'it reached both subscribers in reach with 38 transmissions, and also n2 and n3'],
    [
      7,
      4,
      11,
      'it reached all 4 subscribers in reach with 38 transmissions, and also 3 more, but not 4 others',
    ],
    [1, 0, 1, 'it had no subscriber in reach, yet it reached n0'],
  ])('adds the deliveries out of reach (%i got it, %i of %i in reach)', (got, of, all, text) => {
    const out_of_reach = Array.from({ length: all - of }, (_, v) => `n${of + v}`)
    expect(told(published(got, of, { out_of_reach }))).toBe(text)
  })

  it('does not count a subscriber that got it among those that did not', () => {
    const p = published(0, 3, { out_of_reach: ['a', 'b'], delivered: { a: { t: 61, hops: 1 } } })
    expect([told(p), ...details(p)]).toEqual([
      'all 3 subscribers in reach missed it',
      '1 subscriber was out of reach of the publication.',
      'The publication also reached 1 other node.',
    ])
  })

  it('counts the subscribers that failed while it was in transit', () => {
    const p = published(1, 3, { on_its_way: ['n1', 'n2', 'x'], final: false })
    expect(details(p, 'n0', 'x')).toEqual([])
    expect(details(p, 'n1', 'n2')).toEqual(['2 subscribers failed before the publication arrived.'])
  })

  it('distinguishes kept deliveries from missed deliveries', () => {
    const p = published(1, 3, { kept: ['n1'], final: false })
    expect([told(p), ...details(p)]).toEqual(['n2 missed it', 'The publication is kept for 1 subscriber.'])
  })

  it('counts the subscribers that were out of reach separately', () => {
    const p = published(2, 1, { out_of_reach: ['a'] })
    expect([told(p), ...details(p)]).toEqual([
      'it reached its only subscriber in reach with 38 transmissions',
      '1 subscriber was out of reach of the publication.',
      'The publication also reached 1 other node.',
    ])
    expect(details(published(0, 0, { out_of_reach: ['a'], kept: ['a'] }))).toEqual([
      'The publication is kept for 1 subscriber out of reach.',
    ])
  })
})
