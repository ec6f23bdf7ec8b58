/** Tests the headlines for random tables of results against a small model that reads the intervals directly. */
import { describe, expect, it } from 'vitest'
import { blocksOf } from './columns'
import type { Dimension } from './dimensions'
import { coverage, findingOf } from './finding'
import type { Progress, Shown } from './finding'
import { measureOf } from './measures'
import type { Cell } from './results'

const FINAL: Progress = { state: 'final', runs: 48, done: 48, failed: 0, truncated: false }

const axis = (key: string, title: string, values: (string | number)[]): Dimension => ({
  key,
  title,
  along: [],
  unit: '',
  numeric: typeof values[0] === 'number',
  values,
  names: values.map(String),
})

/** Mean and half the interval, by protocol and loss. */
type Table = [number, number][][]

/** Builds the chart data for a table. With `turned`, the protocols lie along x, as when there are many. */
function shown(table: Table, metric: string, turned = false, names = ['P', 'Q', 'R', 'S']): Shown {
  const protocol = axis('protocol', 'Protocol', names.slice(0, table.length))
  const loss = axis('radio.loss', 'Loss', [0, 0.2, 0.4].slice(0, table[0]?.length))
  const cells = table.flatMap((row, p) =>
    row.map(([mean, half], l): Cell => {
      const [low, high] = [mean - half, mean + half]
      const rest = { q: [], median_run: 0, worst_run: 0, unhealed: 0 }
      const spread = { n: 3, mean, sd: half, ci95_low: low, ci95_high: high, min: low, max: high, ...rest }
      return { point: 10 * p + l, xi: turned ? p : l, si: turned ? l : p, fi: 0, spread, biased: false }
    }),
  )
  const [x, series] = turned ? [protocol, loss] : [loss, protocol]
  return {
    cells,
    measure: measureOf(metric),
    x,
    series,
    compared: 'protocol',
    differences: [],
    progress: FINAL,
  }
}

/** Yields reproducible random tables of two to four protocols and one to three loss rates. */
function* tables(count: number): Generator<Table> {
  let state = 1
  const below = (n: number): number => (state = (state * 48_271) % 2_147_483_647) % n
  for (let i = 0; i < count; i++) {
    const [protocols, losses] = [2 + below(3), 1 + below(3)]
    yield Array.from({ length: protocols }, () =>
      Array.from({ length: losses }, () => [10 + 2 * below(5), [0, 0, 0.7, 2.2][below(4)] ?? 0]),
    )
  }
}

/** Returns the names of the best protocols at one loss rate, or an empty string if the intervals overlap. */
function model(table: Table, loss: number, sign: number): string {
  const column = table.map((row) => row[loss] ?? [0, 0])
  const top = Math.max(...column.map(([mean = 0]) => sign * mean))
  const first = column.filter(([mean = 0]) => sign * mean === top)
  if (first.length > 1 && first.some(([, half]) => half)) return ''
  const floor = top - (first[0]?.[1] ?? 0)
  if (column.some((c) => !first.includes(c) && sign * (c[0] ?? 0) + (c[1] ?? 0) >= floor)) return ''
  return column.map((c, p) => (first.includes(c) ? 'PQRS'[p] : '')).join('')
}

/** Parses a headline, and returns the names of the protocols that it calls best at one loss rate. */
function read(headline: string, loss: string, all: string): string {
  const clauses = headline.split('; ')
  const clause =
    clauses.length > 1 ? clauses.find((c) => c.match(/\d(\.\d)?(?! protocols)/g)?.includes(loss)) : clauses[0]
  if (clause === undefined) return 'not mentioned'
  if (clause.includes('not yet clear')) return ''
  const names = /all \d protocols/i.test(clause) ? all : (clause.match(/\b[P-S]\b/g) ?? []).join('')
  return /\btie\b/.test(clause) === names.length > 1 ? names : 'a tie as a win, or a win as a tie'
}

describe('the headline about the best protocol', () => {
  it.each([
    ['delivered', 1],
    ['messages', -1],
  ])('agrees with the reference model for %s, whichever axis is along x', (metric, sign) => {
    const seen = new Set<number>()
    for (const table of tables(1500)) {
      const found = findingOf(shown(table, metric))
      const losses = ['0', '0.2', '0.4'].slice(0, table[0]?.length)
      const expected = losses.map((_, l) => model(table, l, sign))
      const told = losses.map((loss) => read(found.headline, loss, 'PQRS'.slice(0, table.length)))
      expect(told, `${found.headline} ${JSON.stringify(table)}`).toEqual(expected)
      expect(found.open || !expected.includes('')).toBe(true)
      expect(findingOf(shown(table, metric, true))).toEqual(found)
      for (const { length } of expected) seen.add(length)
    }
    expect([...seen]).toEqual(expect.arrayContaining([0, 1, 2, 3]))
  })

  it('names no winner if three seeds give overlapping intervals', () => {
    const table: Table = [
      [[0.919, 0.347], [0.091, 0.157]],
      [[1, 0], [0.792, 0.447]],
      [[0.878, 0.353], [0.0156, 0]],
      [[1, 0], [0.917, 0.117]],
    ] // prettier-ignore
    expect(findingOf(shown(table, 'delivery_ratio', true, ['PSVR', 'PSVR 2', 'RingPS', 'Flooding']))).toEqual(
      {
        headline: 'It is not yet clear which protocol is best in delivery ratio',
        details: [
          'PSVR 2 and Flooding may be best at loss 0.2.',
          'Higher loss lowers delivery ratio with PSVR and RingPS.',
        ],
        open: true,
      },
    )
  })

  it('names the values that the chart holds fixed', () =>
    expect(findingOf({ ...shown([[[1, 0]], [[9, 0]]], 'messages'), held: ['loss 0 %'] }).headline).toBe(
      'P sends the fewest messages (loss 0 %)',
    ))

  it('names the leader, and the rival that it has not clearly beaten', () =>
    expect(findingOf(shown([[[1, 0]], [[0.969, 0.018]], [[0.887, 0.133]]], 'delivery_ratio')).headline).toBe(
      'P leads in delivery ratio, but its lead over R is not yet clear',
    ))

  it.each([
    [{ state: 'pending', done: 12 }, 'No answer yet, after 12 of 48 runs'],
    [{ state: 'stopped', done: 12 }, 'No answer: stopped after 12 of 48 runs'],
    [{ failed: 3 }, 'No final answer: 3 of 48 runs failed'],
  ] as const)('gives no final answer while the progress is %j', (change, headline) => {
    const clear = shown([[[1, 0]], [[9, 0]]], 'messages')
    expect(findingOf(clear).headline).toBe('P sends the fewest messages')
    expect(findingOf({ ...clear, progress: { ...FINAL, ...change } }).headline).toBe(headline)
  })

  it('says which runs it covers while the summary lags behind', () => {
    const progress: Progress = { ...FINAL, state: 'pending', done: 18, covered: 4 }
    const { details } = findingOf({ ...shown([[[1, 0]], [[9, 0]]], 'messages'), progress })
    expect(details).toEqual(['So far, from 4 of these runs: P sends the fewest messages.'])
    expect([coverage(progress, 4), coverage(progress, 18), coverage(FINAL, 48)]).toEqual([
      'The statistics and the table cover 4 runs.',
      'The statistics and the table cover 4 runs, but the dots cover 18 runs.',
      '',
    ])
  })
})

it('the headline of a sweep with two axes describes the effect of each axis', () => {
  const table: Table = [
    [[1, 0.1], [5, 0.1]],
    [[1, 0.2], [5.1, 0.2]],
  ] // prettier-ignore
  expect(findingOf({ ...shown(table, 'messages'), compared: null })).toMatchObject({
    headline:
      'Messages: higher loss raises them with every protocol; it is not yet clear whether the protocol matters',
    open: true,
  })
})

it('blocks of table columns fit the width and contain each column once', () => {
  for (let n = 1; n < 40; n++)
    for (const room of [10, 240, 660]) {
      const columns = [...Array(n).keys()]
      const blocks = blocksOf(columns, room, 72)
      expect(blocks.flat()).toEqual(columns)
      expect(blocks.every(({ length }) => length === 1 || (length > 1 && length * 72 <= room))).toBe(true)
    }
})
