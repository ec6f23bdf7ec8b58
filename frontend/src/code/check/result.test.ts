/** Tests how a check report is turned into the result that the web UI shows. */
import { expect, test } from 'vitest'
import type { CheckReport } from '../../wire/messages.gen'
import { readResult } from './result'

const report = (parts: object): CheckReport =>
  ({ goals: [], searches: [], assumptions: {}, sentence: 'Why.', ...parts }) as unknown as CheckReport
const goals = (...states: string[]): object[] => states.map((state) => ({ state, title: '', sentence: '' }))

test.each([
  ['over budget', goals('passed', 'failed', 'passed'), 'Not yet: 2 of 3 goals met', ''],
  ['failed', goals('failed', 'not checked', 'not checked'), 'Not yet: 1 goal fails', ''],
  ['failed', goals('failed', 'failed', 'not checked'), 'Not yet: 2 goals fail', ''],
  ['timeout', goals('not checked'), 'The check did not finish', ''],
  ['error', goals('not checked', 'failed'), 'Not yet: 1 goal fails', ''],
  ['error', goals('not checked'), 'The code cannot be checked', 'Why.'],
  ['passed', goals('passed'), 'Solved', ''],
])('the headline of an exercise counts only checked goals: %s', (outcome, given, headline, error) => {
  expect(readResult(report({ exercise: 'x', outcome, goals: given }))).toMatchObject({ headline, error })
})

test('failed goals come first, and the order is otherwise kept', () => {
  const states = ['passed', 'failed', 'not checked', 'failed', 'passed']
  const given = states.map((state, k) => ({ state, title: `${k}`, sentence: '' }))
  const result = readResult(report({ exercise: 'x', outcome: 'failed', goals: given }))
  expect(result.goals.map(({ title }) => title)).toEqual(['1', '3', '0', '2', '4'])
})

test('the number of goals and the length of texts in an oversized report are limited', () => {
  const long = 'x'.repeat(5000)
  const forged = Array.from({ length: 10_000 }, () => ({ title: long, sentence: long }))
  const result = readResult(report({ outcome: 'error', goals: forged, sentence: long }))
  const [first] = result.goals
  expect([result.goals, first?.title, first?.sentence, result.error].map((x) => x?.length)).toEqual([
    20, 1000, 1000, 1000,
  ])
})

test('an incomplete search is reported as cut short, and at most 20 searches are listed', () => {
  const search = { title: 'All schedules', bounds: '2 nodes', cases: 12, states: 34567, covered: 'Orders.' }
  const searches = Array.from({ length: 1000 }, () => ({
    ...search,
    state: 'cut short',
    note: 'n'.repeat(5000),
  }))
  const { headline, details } = readResult(report({ outcome: 'passed', exhaustive: true, searches }))
  expect([headline, details.length]).toEqual(['No failure found, but cut short', 1 + 3 * 20])
  expect(details.slice(1, 4)).toEqual([
    '**All schedules** (2 nodes): 12 cases, 34,567 states, cut short',
    'Covered: Orders.',
    'n'.repeat(1000),
  ])
})
