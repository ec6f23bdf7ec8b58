/** Tests the parsing of addresses, and the saved session of a tab. */

import { describe, expect, it } from 'vitest'
import { addressKey, saveSession, readAddress, readSavedSession, readSweepPath } from './url'

function storage(broken = false): Storage {
  const map = new Map<string, string>()
  const use = <T>(f: () => T): T => {
    if (broken) throw new Error('denied')
    return f()
  }
  return {
    length: 0,
    key: () => null,
    clear: () => map.clear(),
    getItem: (k) => use(() => map.get(k) ?? null),
    setItem: (k, v) => use(() => void map.set(k, v)),
    removeItem: (k) => use(() => void map.delete(k)),
  }
}

describe('an address', () => {
  it('can hold a whole run, a short link, a session to watch, or nothing', () => {
    expect(readAddress('/', '#s1.abc_-')).toEqual({ kind: 'link', fragment: 's1.abc_-' })
    expect(readAddress('/', '#s2.newer')).toEqual({ kind: 'link', fragment: 's2.newer' })
    expect(readAddress('/s/9f3c', '')).toEqual({ kind: 'short', id: '9f3c' })
    expect(readAddress('/s/%zz', '')).toEqual({ kind: 'short', id: '%zz' })
    expect(readAddress('/', '#watch.k3j-2')).toEqual({ kind: 'watch', session: 'k3j-2' })
    expect(readAddress('/', '#watch.k3j.a_B')).toEqual({ kind: 'watch', session: 'k3j', token: 'a_B' })
    expect(readAddress('/', '#s1.abc&view=ring&node=e')).toEqual({ kind: 'link', fragment: 's1.abc' })
    expect(readAddress('/', '#c1.x.s1.y&then=pause')).toEqual({ kind: 'change', fragment: 'c1.x.s1.y' })
    expect(readAddress('/s/9f3c', '#view=ring&node=e')).toEqual({ kind: 'short', id: '9f3c' })
    expect(readAddress('/', '#main')).toEqual({ kind: 'none' })
    expect(readAddress('/', '')).toEqual({ kind: 'none' })
  })

  it('has a key that differs from the keys of other addresses', () => {
    const keys = ['#s1.a', '#s1.b', '#watch.a', ''].map((hash) => addressKey(readAddress('/', hash)))
    expect(new Set(keys).size).toBe(4)
  })
})

describe('the session saved for a reload', () => {
  it('is read back until it is removed', () => {
    const tab = storage()
    saveSession({ id: '2', token: 'y', from: '#s1.a' }, () => tab)
    expect(readSavedSession(() => tab)).toEqual({ id: '2', token: 'y', from: '#s1.a' })
    saveSession(null, () => tab)
    expect(readSavedSession(() => tab)).toBeNull()
  })

  it('is absent where storage is forbidden or holds something else', () => {
    const broken = storage(true)
    saveSession({ id: '1', token: 'x', from: '' }, () => broken)
    expect(readSavedSession(() => broken)).toBeNull()
    const other = storage()
    for (const text of ['{', '[]', '{"id":1}', '"x"', 'null']) {
      other.setItem('ringcast.session', text)
      expect(readSavedSession(() => other)).toBeNull()
    }
  })
})

describe('the path of a sweep', () => {
  it.each([
    ['/sweep', { id: null }],
    ['/sweep/', { id: null }],
    ['/sweep/3f2a-b_c', { id: '3f2a-b_c' }],
    ['/', null],
    ['/s/0123', null],
    ['/sweeps', null],
    ['/sweep/a/b', null],
    ['/sweep/<b>', null],
  ])('is recognised or rejected in %s', (path, place) => expect(readSweepPath(path)).toEqual(place))
})
