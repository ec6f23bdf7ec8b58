/** Tests how drafts are stored in the browser. */
import { expect, test } from 'vitest'
import { KeptDrafts } from './keptDrafts'

const DRAFT = { file: 'my-psvr.py', text: 'new', base: 'old' }

/** Returns a fake Storage that rejects values longer than `room`. */
function storage(room: number, items = new Map<string, string>()): Storage {
  return {
    get length() {
      return items.size
    },
    key: (k) => [...items.keys()][k] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem(key, value) {
      if (value.length > room) throw new DOMException('full', 'QuotaExceededError')
      items.set(key, value)
    },
    removeItem: (key) => void items.delete(key),
    clear: () => items.clear(),
  }
}

test('saved drafts are readable on a later visit, and malformed entries are ignored', () => {
  const store = storage(100, new Map([['ringcast.draft.sb', '{"text": 3}']]))
  const [first, second] = [new KeptDrafts(() => store), new KeptDrafts(() => store)]
  expect(first.save('psvr', DRAFT) && first.save('exercise:flood', { ...DRAFT, text: 'other' })).toBe(true)
  expect([second.read('psvr'), second.read('exercise:flood')?.text, second.read('sb')]).toEqual([
    DRAFT,
    'other',
    null,
  ])
  first.save('psvr', null)
  expect(second.names()).not.toContain('psvr')
})

test('if storage is full, the new draft stays in memory and the stored draft is unchanged', () => {
  const store = storage(100)
  const kept = new KeptDrafts(() => store)
  kept.save('psvr', DRAFT)
  expect(kept.save('psvr', { ...DRAFT, text: 'x'.repeat(100) })).toBe(false)
  expect(kept.read('psvr')?.text).toHaveLength(100)
  expect(new KeptDrafts(() => store).read('psvr')).toEqual(DRAFT)
  expect(kept.save('psvr', DRAFT)).toBe(true)
})

test('if storage is denied, the draft stays in memory', () => {
  const kept = new KeptDrafts(() => {
    throw new DOMException('denied', 'SecurityError')
  })
  expect([kept.save('psvr', DRAFT), kept.read('psvr'), kept.names()]).toEqual([false, DRAFT, ['psvr']])
})
