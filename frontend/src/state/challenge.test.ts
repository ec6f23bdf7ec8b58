/** Tests the storage of the best results of lessons. */

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { keep, solved, solvedEarlier } from './challenge'

const stored = new Map<string, string>()
beforeEach(() => {
  stored.clear()
  stored.set('ringcast.challenge.rule', '{"value":37,"text":"37 duplicates"}')
  vi.stubGlobal('localStorage', {
    get length() {
      return stored.size
    },
    key: (i: number) => [...stored.keys()][i] ?? null,
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
    removeItem: (key: string) => stored.delete(key),
  })
})
afterEach(() => void vi.unstubAllGlobals())

const EDITED = { name: 'rule', rules: '0123abcd' }
const UNHASHED = 'You solved an earlier version with 37 duplicates.'
const store = (key: string, text: string): unknown =>
  stored.set(`ringcast.challenge.${key}`, JSON.stringify({ value: 1, text }))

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

it('a result of 3.0.0 counts until a step is edited from which the goal takes its number', () => {
  store('relay.a1', '3 sends')
  const [unchanged, edited] = [
    { name: 'relay', rules: 'a1_b2' },
    { name: 'relay', rules: 'a1_c3' },
  ]
  expect([solvedEarlier(unchanged), solved(unchanged)]).toEqual(['', '3 sends'])
  expect([solved(edited), solvedEarlier(edited)]).toEqual(['', 'You solved an earlier version with 3 sends.'])
})

it('the results under all other rules are listed, with or without a hash in their key', () => {
  expect(solvedEarlier({ name: 'rule', rules: '' })).toBe('')
  expect(solvedEarlier(EDITED)).toBe(UNHASHED)
  store('rule.bec4ca48', '9 sends')
  store('rule.2a9bab72', '9 sends')
  expect(solvedEarlier(EDITED)).toBe('You solved earlier versions with 37 duplicates and 9 sends.')
  expect(solvedEarlier({ name: 'rule', rules: '' })).toBe('You solved earlier versions with 9 sends.')
})

it.each([true, false])('an earlier result is kept and never competes (less is better: %s)', (less) => {
  const worse = less ? 50 : 20
  keep(EDITED, { value: worse, text: `${worse} sends` }, less)
  expect(solved(EDITED)).toBe(`${worse} sends`)
  expect(solvedEarlier(EDITED)).toBe(UNHASHED)
  expect(solved({ name: 'rule', rules: '' })).toBe('37 duplicates')
})

it('lessons whose names begin or end alike keep their results apart', () => {
  for (const key of ['rules', 'rule-2.bec4ca48', 'rule_b', 'my-rule.bec4ca48', 'rul']) store(key, key)
  expect(solvedEarlier(EDITED)).toBe(UNHASHED)
  expect(solvedEarlier({ ...EDITED, name: 'ru' })).toBe('')
})

it.each([
  ['', '37 duplicates'],
  ['/b', '2 sends'],
  ['/a/b', '3 sends'],
])('the server under the root path "%s" shows only its own earlier results', async (rootPath, text) => {
  store('rule.bec4ca48/b', '2 sends')
  store('rule/a/b', '3 sends')
  vi.stubGlobal('document', { querySelector: () => ({ content: rootPath }) })
  vi.resetModules()
  const underPath = await import('./challenge')
  expect(underPath.solvedEarlier(EDITED)).toBe(`You solved an earlier version with ${text}.`)
})

it.each([
  '',
  '{"value":',
  'null',
  '7',
  '[]',
  '{"value":"7","text":"7 sends"}',
  '{"value":7,"text":{}}',
  '{"value":7,"text":""}',
  '{"value":-1e999,"text":"7 sends"}',
])('the damaged entry `%s` is ignored, and a new result replaces it', (entry) => {
  stored.set('ringcast.challenge.rule.bec4ca48', entry)
  stored.set('ringcast.challenge.rule.0123abcd', entry)
  expect(solvedEarlier(EDITED)).toBe(UNHASHED)
  expect(solved(EDITED)).toBe('')
  keep(EDITED, { value: 50, text: '50 sends' }, true)
  expect(solved(EDITED)).toBe('50 sends')
})

it('a forbidden storage has no earlier results', () => {
  vi.stubGlobal('localStorage', {
    get length(): number {
      throw new Error('denied')
    },
  })
  expect(solvedEarlier(EDITED)).toBe('')
})
