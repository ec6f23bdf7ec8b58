import { describe, expect, it } from 'vitest'
import type { Publication } from '../wire/messages.gen'
import { publicationSentence } from './publicationSentence'

describe('the latest publication', () => {
  const published = (got: number, of: number, more: Partial<Publication> = {}): Publication => ({
    type: 'publication',
    id: 'p5',
    number: 5,
    t: 60,
    node: 'a',
    channel: 'c',
    data: null,
    expected: Array.from({ length: of }, (_, v) => `n${v}`),
    out_of_reach: [],
    delivered: Object.fromEntries(Array.from({ length: got }, (_, v) => [`n${v}`, { t: 61, hops: 2 }])),
    duplicates: 0,
    messages: 38,
    done: got === of,
    on_its_way: [],
    kept: [],
    final: true,
    ...more,
  })

  it('is on its way, has arrived, or has missed somebody', () => {
    expect(publicationSentence(published(13, 14, { on_its_way: ['n13'], final: false })).text).toBe(
      'This message has reached 13 of 14 so far.',
    )
    expect(publicationSentence(published(14, 14)).text).toBe(
      'Last message reached 14 of 14 subscribers with 38 sends.',
    )
    expect(publicationSentence(published(12, 14))).toMatchObject({ glyph: 'missed' })
  })

  it('is not said to be on its way to a subscriber that has failed', () => {
    const more = (...failed: string[]): string | undefined =>
      publicationSentence(published(1, 3, { on_its_way: ['n1', 'n2', 'x'], final: false }), (id) =>
        failed.includes(id),
      ).more
    expect(more('n0', 'x')).toBe('2 subscribers may still get it.')
    expect(more('n1')).toBe('1 subscriber may still get it. 1 subscriber failed before it arrived.')
    expect(more('n1', 'n2')).toBe('2 subscribers failed before it arrived.')
  })

  it('gets a verdict when it is delivered again and again', () => {
    const again = publicationSentence(published(3, 3, { duplicates: 36 }))
    expect(again).toMatchObject({
      text: 'On average, the receivers got this message 13 times.',
      verdict: true,
    })
    expect(publicationSentence(published(14, 14, { duplicates: 2 })).text).toBe(
      'Some subscribers got the message more than once.',
    )
  })

  it('calls no count of sends or duplicates final while a copy is left', () => {
    expect(publicationSentence(published(14, 14, { final: false }))).toEqual({
      glyph: 'delivered',
      text: 'This message has reached 14 of 14.',
      more: '38 sends so far.',
    })
    expect(publicationSentence(published(3, 3, { duplicates: 36, final: false }))).toMatchObject({
      text: 'On average, the receivers got this message 13 times so far.',
      more: '36 duplicates among 38 sends so far.',
    })
  })

  it('tells what is kept from what is missed', () => {
    expect(publicationSentence(published(1, 3, { kept: ['n1'], final: false }))).toEqual({
      glyph: 'missed',
      text: 'This message has reached 1 of 3 so far.',
      more: 'It is kept for 1 subscriber. 1 subscriber missed it.',
    })
  })

  it('counts those that were out of reach apart', () => {
    expect(publicationSentence(published(2, 1, { out_of_reach: ['n1'] }))).toMatchObject({
      text: 'Last message reached 1 of 1 subscriber in reach with 38 sends.',
      more: '1 subscriber was out of reach. It also reached 1 other node.',
    })
    expect(publicationSentence(published(0, 0, { out_of_reach: ['a'], kept: ['a'] }))).toMatchObject({
      text: 'No subscriber was in reach of the last message.',
      more: 'It is kept for 1 subscriber out of reach.',
    })
  })
})
