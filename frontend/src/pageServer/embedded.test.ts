/** Tests the decoding of files that are embedded in the standalone HTML file. */

import { describe, expect, it } from 'vitest'
import { embedded } from './embedded'

const decode = (text: string) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0))

describe('decoding an embedded file', () => {
  it('gives the same content and type as fetch', async () => {
    const url = 'data:application/zstd;base64,KLUv/QD+AA=='
    const [ours, fetched] = [embedded(url, decode), await fetch(url)]
    expect(ours?.headers.get('Content-Type')).toBe(fetched.headers.get('Content-Type'))
    expect(await ours?.arrayBuffer()).toEqual(await fetched.arrayBuffer())
  })

  it.each(['https://host/python/server.bin?data:;base64,AA', 'data:server.zst'])(
    'declines %s, which is not a base64 data URL',
    (url) => {
      expect(embedded(url, decode)).toBeNull()
    },
  )
})
