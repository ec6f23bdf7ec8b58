/** Tests the view parameters of an address. */

import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { readAddress } from './url'
import { readView, withView, type View } from './view'

const PLAIN: View = { pane: null, selected: [], drawer: null, timeline: false, afterwards: null }
const RELEASED = JSON.parse(
  readFileSync(new URL('../../../tests/released/2.3.0/addresses.json', import.meta.url), 'utf8'),
) as { addresses: Record<string, object> }

describe('the view in an address', () => {
  it('is written as docs/share.md describes it', () => {
    const view: View = {
      pane: 'overlay',
      selected: ['e'],
      drawer: 'events',
      timeline: true,
      afterwards: 'pause',
      why: { publication: 3, subscriber: 'b', run: 1 },
    }
    const address = '/#s1.x&view=ring&node=e&drawer=events&timeline=open&then=pause&why=3&subscriber=b&run=1'
    expect(withView('/#s1.x', view)).toBe(address)
    expect(readView(address.slice(1))).toEqual(view)
    expect(withView('/s/abc', { ...PLAIN, selected: ['e', 'c'] })).toBe('/s/abc#link=e&link=c')
  })

  it('leaves a link as it is if nothing was chosen', () => {
    expect(withView('/#s1.x', PLAIN)).toBe('/#s1.x')
    for (const hash of ['', '#s1.x', '#c1.x.s1.y', '#watch.a.b']) expect(readView(hash)).toEqual(PLAIN)
  })

  it.each([[['a&view=map']], [['#1 + 2%', 'Köln, Dom']], [['a', 'a b']]])('keeps the ids %j', (selected) => {
    for (const link of ['/#s1.x', '/s/abc']) {
      const { hash } = new URL(withView(link, { ...PLAIN, selected }), 'http://host')
      expect(readView(hash)).toEqual({ ...PLAIN, selected })
      expect(hash.lastIndexOf('#')).toBe(0)
    }
  })

  it.each(Object.entries(RELEASED.addresses))(
    'keeps the meaning of address %# of version 2.3.0',
    (address, then) => {
      const { pathname, hash } = new URL(address, 'http://host')
      expect({ address: readAddress(pathname, hash), view: readView(hash) }).toMatchObject(then)
    },
  )

  it('ignores unknown parameters and values', () => {
    expect(readView('#s1.x&view=constructor&drawer=%zz&link=a&then=stop&timeline=0&why=-1&later=1')).toEqual(
      PLAIN,
    )
  })
})
