/** Tests the parsing and wording of topics. */

import { describe, expect, it } from 'vitest'
import { inWords, parseTopic, topicsOf } from './topics'

describe('a topic', () => {
  it('has the same text after it is parsed and worded again', () => {
    for (const text of ['news', 'room 3, temp 20 – 30', 'tags fire – east', 'channel weather/#'])
      expect(inWords(parseTopic(text))).toBe(text.replace('channel ', ''))
  })

  it('can have ranges, numbers and texts as attribute values', () => {
    expect(parseTopic('room: 3b, temp = 20-30,depth -5')).toEqual({
      content: { room: '3b', temp: [20, 30], depth: -5 },
    })
  })

  it('is parsed as a channel if an attribute has no value', () => {
    expect(parseTopic(' news ')).toEqual({ channel: 'news' })
    expect(parseTopic('room 3, news')).toEqual({ channel: 'room 3, news' })
  })
})

it('content-based protocols list the subscribed topics first', () => {
  const events = [
    { do: 'publish', content: { room: 3, temp: 24 } },
    { do: 'subscribe', content: { room: 3 } },
    { do: 'subscribe', channel: 'news' },
  ] as const
  expect(topicsOf(['weather'], events, true)).toEqual(['room 3', 'news', 'weather', 'room 3, temp 24'])
  expect(topicsOf(['weather'], events.slice(2), false)).toEqual(['weather', 'news'])
})
