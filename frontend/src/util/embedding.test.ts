/** Tests the query parameters of an embedded web UI. */

import { expect, it } from 'vitest'
import { embeddingQuery, readEmbedding } from './embedding'
import type { Embedding } from './embedding'

it.each<Embedding>([
  { panels: [], theme: null, play: null },
  { panels: ['overlay', 'timeline'], theme: 'dark', play: false },
])('embedding options survive a round trip through the query: %o', (embedding) => {
  expect(readEmbedding(embeddingQuery(embedding))).toEqual(embedding)
})

it('unknown panels and themes are ignored, and so is a query without embed', () => {
  expect(readEmbedding('?theme=dark')).toBeNull()
  expect(readEmbedding('?embed=constructor,timeline&theme=red')).toEqual({
    panels: ['timeline'],
    theme: null,
    play: null,
  })
})
