import { expect, test } from 'vitest'
import type { CheckReport } from '../../wire/messages.gen'
import { readResult } from './result'

const report = (parts: object): CheckReport =>
  ({ promises: [], searches: [], assumptions: {}, sentence: '', ...parts }) as unknown as CheckReport

test('only promises whose cases have all passed get a tick', () => {
  const promises = [
    { state: 'ok', title: 'nothing fails' },
    { state: 'not tested', title: 'nodes join' },
    { state: 'failed', title: 'a link fails' },
  ]
  const result = readResult(
    report({ outcome: 'failed', promises, failure: { scenario: {}, from_s: 7, advice: 'Declare it.' } }),
  )
  expect(result).toMatchObject({ passed: false, kept: ['Nothing fails'] })
  expect(result.failure).toEqual({ promise: 'a link fails', advice: 'Declare it.', scenario: {}, from_s: 7 })
})

test('a forged report cannot fill the page', () => {
  const promises = Array.from({ length: 10_000 }, () => ({ state: 'ok', title: 'x'.repeat(5000) }))
  const { kept, sentence } = readResult(report({ promises, sentence: 'y'.repeat(1e6) }))
  expect([kept.length, kept[0]?.length, sentence.length]).toEqual([20, 1000, 1000])
})

test('a search that was cut short says so, and a forged list of searches is limited', () => {
  const search = {
    title: 'All schedules',
    bounds: '2 nodes',
    cases: 12,
    states: 34567,
    covered: 'Orders.',
    fixed: '',
  }
  const searches = Array.from({ length: 1000 }, () => ({
    ...search,
    state: 'cut short',
    note: 'n'.repeat(5000),
  }))
  const result = readResult(report({ outcome: 'passed', searches }))
  expect(result.searches).toHaveLength(8)
  expect(result.searches[0]).toEqual({
    summary: 'All schedules (2 nodes): 12 cases, 34,567 states, cut short',
    complete: false,
    details: ['Covered: Orders.', 'n'.repeat(1000)],
  })
})
