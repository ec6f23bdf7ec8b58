/** Tests that the results of challenges that version 2.6.0 stored in the browser are still read. */
import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ownBest } from './challenge'

const { best, storage } = JSON.parse(
  readFileSync(new URL('../../../tests/released/2.6.0/browser.json', import.meta.url), 'utf8'),
) as { best: Record<string, number>; storage: Record<string, string> }

it('each stored result is the best result under its rules', () => {
  vi.stubGlobal('localStorage', { getItem: (key: string) => storage[key] ?? null })
  onTestFinished(() => void vi.unstubAllGlobals())
  const found = Object.keys(storage).map((key) => {
    const [name = '', rules = ''] = key.split('.').slice(2)
    return [name, ownBest({ name, rules })?.value]
  })
  expect(Object.fromEntries(found)).toEqual(best)
})
