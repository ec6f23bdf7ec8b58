import { expect, test } from 'vitest'
import type { CheckReport } from '../../wire/messages.gen'
import { readResult } from './result'

const report = (parts: object): CheckReport =>
  ({ promises: [], sentence: '', ...parts }) as unknown as CheckReport

test('only promises whose cases have all passed get a tick', () => {
  const promises = [
    { state: 'ok', title: 'nothing fails' },
    { state: 'not tested', title: 'nodes join' },
    { state: 'failed', title: 'a link fails' },
  ]
  const result = readResult(report({ outcome: 'failed', promises, failure: { scenario: {}, from_s: 7 } }))
  expect(result).toMatchObject({ passed: false, kept: ['Nothing fails'] })
  expect(result.failure).toEqual({ promise: 'a link fails', scenario: {}, from_s: 7 })
})

test('a forged report cannot fill the page', () => {
  const promises = Array.from({ length: 10_000 }, () => ({ state: 'ok', title: 'x'.repeat(5000) }))
  const { kept, sentence } = readResult(report({ promises, sentence: 'y'.repeat(1e6) }))
  expect([kept.length, kept[0]?.length, sentence.length]).toEqual([20, 1000, 1000])
})
