/** Tests the view parameters of an address. */

import { describe, expect, it } from 'vitest'
import { readView, withView, type View } from './view'

const PLAIN: View = { pane: null, selected: [], drawer: null, timeline: false, afterwards: null }

describe('the view in an address', () => {
  it('is written as docs/share.md describes it', () => {
    const view: View = {
      pane: 'overlay',
      selected: ['e'],
      drawer: 'events',
      timeline: true,
      afterwards: 'pause',
    }
    const address = '/#s1.x&view=ring&node=e&drawer=events&timeline=open&then=pause'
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

  it('ignores unknown parameters and values', () => {
    expect(readView('#s1.x&view=constructor&drawer=%zz&link=a&then=stop&timeline=0&later=1')).toEqual(PLAIN)
  })
})
