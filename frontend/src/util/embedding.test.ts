import { expect, it } from 'vitest'
import { embeddingQuery, readEmbedding } from './embedding'
import type { Embedding } from './embedding'

it.each<Embedding>([
  { panels: [], theme: null, play: null },
  { panels: ['overlay', 'timeline'], theme: 'dark', play: false },
])('reads what it writes: %o', (embedding) => {
  expect(readEmbedding(embeddingQuery(embedding))).toEqual(embedding)
})

it('ignores what it does not know', () => {
  expect(readEmbedding('?theme=dark')).toBeNull()
  expect(readEmbedding('?embed=constructor,timeline&theme=red')).toEqual({
    panels: ['timeline'],
    theme: null,
    play: null,
  })
})
