/** Tests the headlines of unfinished sweeps, and of sweeps with two axes. */
import { describe, expect, it } from 'vitest'
import type { Decision } from '../wire/messages.gen'
import { answer } from './answer'
import { blocksOf } from './columns'
import type { Dimension } from './dimensions'
import { worded } from './dimensionsFixture'
import { coverage, findingOf, provisional, verdictOf } from './finding'
import type { Progress, Shown } from './finding'
import { measureOf } from './measures'
import type { Cell } from './results'

const FINAL: Progress = { state: 'final', runs: 48, done: 48, failed: 0, truncated: false }

const axis = (key: string, title: string, values: (string | number)[]): Dimension =>
  worded({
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

/** Builds the chart data for a table. */
function shown(table: Table, metric: string): Shown {
  const protocol = axis('protocol', 'Protocol', ['P', 'Q'])
  const loss = axis('radio.loss', 'Loss', [0, 0.2, 0.4].slice(0, table[0]?.length))
  const cells = table.flatMap((row, p) =>
    row.map(([mean, half], l): Cell => {
      const [low, high] = [mean - half, mean + half]
      const rest = { q: [], median_run: 0, worst_run: 0, unhealed: 0 }
      const spread = { n: 3, mean, sd: half, ci95_low: low, ci95_high: high, min: low, max: high, ...rest }
      return { point: 10 * p + l, xi: l, si: p, fi: 0, spread, biased: false }
    }),
  )
  return { cells, measure: measureOf(metric), x: loss, series: protocol, progress: FINAL }
}

describe('the headline of a goal', () => {
  const cells = [{ needs_seeds: false }]
  const decision = { headline: 'P wins', notes: ['The radio is ideal.'], cells } as Decision

  it('is the engine’s, also if runs have failed, because the engine counts them', () =>
    expect(verdictOf(decision, { ...FINAL, failed: 3 })).toEqual({
      headline: 'P wins',
      details: ['The radio is ideal.'],
      open: false,
    }))

  it.each([
    [{ state: 'pending', done: 12 }, 'No answer yet, after 12 of 48 runs'],
    [{ state: 'stopped', done: 12 }, 'No answer: stopped after 12 of 48 runs'],
  ] as const)('gives no final answer while the progress is %j', (change, headline) => {
    expect(verdictOf(decision, { ...FINAL, ...change })).toEqual({
      headline,
      details: decision.notes,
      open: false,
    })
  })

  it('says which runs it covers while the summary lags behind', () => {
    const progress: Progress = { ...FINAL, state: 'pending', done: 18, covered: 4 }
    expect(provisional(answer('P rises'), progress)?.details).toEqual([
      'So far, from 4 of these runs: P rises.',
    ])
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
  expect(findingOf(shown(table, 'messages'))).toMatchObject({
    headline: 'Messages rise as loss grows; the effect of the protocol is not yet clear',
    open: true,
  })
  expect(findingOf({ ...shown(table, 'messages'), progress: { ...FINAL, failed: 3 } }).headline).toBe(
    'No final answer: 3 of 48 runs failed',
  )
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
