/** Tests the storage of the best results of lessons. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { keep, solved } from './challenge'

const stored = new Map<string, string>()
beforeEach(() => {
  stored.clear()
  stored.set('ringcast.challenge.rule', '{"value":37,"text":"37 duplicates"}')
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
  })
})
afterEach(() => void vi.unstubAllGlobals())

it('a stored result is found for a lesson without rules', () => {
  expect(solved({ name: 'rule', rules: '' })).toBe('37 duplicates')
})

it('a stored result counts only under the rules that judged it', () => {
  const lesson = { name: 'rule', rules: 'a1' }
  expect(solved(lesson)).toBe('')
  keep(lesson, { value: 50, text: '50 sends' }, true)
  expect(solved(lesson)).toBe('50 sends')
  expect(solved({ ...lesson, rules: 'b2' })).toBe('')
})
