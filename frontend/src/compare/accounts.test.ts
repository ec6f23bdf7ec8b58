/** Tests the tables and the headline of the accounts. */
import { expect, it } from 'vitest'
import { bytesOf, headlineOf, largestCause, missesOf, type AccountedRun } from './accounts'

function runOf(title: string, tree: number, routes: number, more = {}, bytes: number[] = []): AccountedRun {
  const causes = Object.entries({ tree, routes }).map(([name, missed]) => ({ name, missed, typical: null }))
  const layers = bytes.map((sent, k) => ({ name: ['tree', 'routes'][k]!, title: '', bytes: sent }))
  return {
    title,
    figures: {
      expected: 9999,
      awaited: 0,
      healings: [],
      accounts: { causes, layers, is_coarse: false },
      ...more,
    },
  }
}

it.each([
  [[runOf('A', 1, 3)], 'A missed 4 deliveries. Of these, 75 % stopped at a missing or outdated route.'],
  [[runOf('A', 1, 0)], 'A missed 1 delivery. It stopped at a gap in the tree.'],
  [
    [runOf('A', 600, 600), runOf('B', 0, 7)],
    'A missed 1,200 deliveries, and B 7. Half of A’s misses stopped at a gap in the tree.',
  ],
  [
    [runOf('A', 0, 0), runOf('B', 0, 7), runOf('C', 0, 0)],
    'A missed no delivery, B 7 and C none. All of B’s misses stopped at a missing or outdated route.',
  ],
  [
    [runOf('A', 1, 0, { healings: [{ cause: { do: 'fail-link' } }] })],
    'In the whole run, A missed 1 delivery. It stopped at a gap in the tree.',
  ],
  [
    [runOf('A', 1, 0, { healings: [{ cause: { do: 'fail-link' } }], warmup_s: 30 })],
    'Since the warm-up, A missed 1 delivery. It stopped at a gap in the tree.',
  ],
  [[runOf('A', 0, 0, { awaited: 1 })], 'A has missed no delivery so far.'],
  [[runOf('A', 0, 0), runOf('B', 0, 0)], 'Neither run has missed a delivery.'],
  [[runOf('A', 0, 0, { expected: 0 })], ''],
])('the headline of case %# is true of its numbers', (runs, headline) => {
  expect(headlineOf(runs).replaceAll(/\s/g, ' ')).toBe(headline)
})

it('the largest cause is that of the run with the most misses', () => {
  expect(largestCause([runOf('A', 5, 0), runOf('B', 2, 4)])).toEqual({ run: 1, name: 'routes' })
  expect(largestCause([runOf('A', 0, 0)])).toBeNull()
})

it('the tables add up, share their unit and their colours, and never round traffic to nothing', () => {
  const runs = [runOf('A', 1, 3, {}, [222_000, 4]), runOf('B', 0, 2, {}, [1230, 45_600])]
  const [misses, bytes] = [missesOf(runs), bytesOf(runs)]
  expect([misses.totals, bytes.totals]).toEqual([
    [4, 2],
    [222_004, 46_830],
  ])
  expect(bytes.title).toBe('Where the bytes went, in kB')
  expect(bytes.rows.flatMap(({ values }) => values.map(bytes.text))).toEqual([
    '222',
    '1.23',
    '< 0.01',
    '45.6',
  ])
  expect(bytes.rows.map(({ color }) => color)).toEqual(misses.rows.map(({ color }) => color))
})
