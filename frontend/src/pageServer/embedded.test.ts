import { describe, expect, it } from 'vitest'
import { embedded } from './embedded'

const decode = (text: string) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0))

describe('a part of the one file', () => {
  it('is what fetch gives', async () => {
    const url = 'data:application/zstd;base64,KLUv/QD+AA=='
    const [ours, fetched] = [embedded(url, decode), await fetch(url)]
    expect(ours?.headers.get('Content-Type')).toBe(fetched.headers.get('Content-Type'))
    expect(await ours?.arrayBuffer()).toEqual(await fetched.arrayBuffer())
  })

  it.each(['https://host/python/server.bin?data:;base64,AA', 'data:server.zst'])('is not %s', (url) => {
    expect(embedded(url, decode)).toBeNull()
  })
})
