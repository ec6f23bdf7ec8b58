/** Tests that nothing wins by doing less, with the real engine and for every metric that it declares. */
import { describe, expect, it } from 'vitest'
import { sumBy } from '../util/lists'
import { printedBy } from '../util/pythonFixture'
import type { Decision, SweepSummary } from '../wire/messages.gen'
import { METRICS } from '../wire/metrics.gen'
import type { Dimension } from './dimensions'
import type { SweepDocument } from './document'
import { pageOf } from './pageFixture'

interface Swept {
  document: SweepDocument
  dims: Dimension[]
  summary: SweepSummary
  rows: Record<string, number>[]
  /** By metric. A metric that cannot compare the values has none. */
  decisions: Record<string, Decision | undefined>
}
const { control, ...sweeps } = printedBy('tests.backend.jobs.impostor_sweeps') as Record<string, Swept>

/** Returns the verdict on a metric, which the page shows with its notes, and the stars of the chart. */
function page({ document, dims, summary, decisions }: Swept, metric: string) {
  const { verdict, contenders = [], notes = [] } = decisions[metric]?.cells[0] ?? {}
  const names = contenders.map((k) => ['Honest', 'Impostor'][k])
  const starred = pageOf(document, dims, summary, metric, decisions[metric]).cells.map(({ biased }) => biased)
  return { verdict, names, notes: notes.join(' '), starred }
}
const wins = ({ verdict, names }: ReturnType<typeof page>, name: string): boolean =>
  verdict === 'winner' && names[0] === name

/** Returns a sum over the rows of the honest value, and over those of the impostor. */
const sums = ({ rows }: Swept, column: string): number[] =>
  [0, 1].map((point) => sumBy(rows, (row) => (row['point'] === point ? row[column]! : 0)))

/** The metrics that are the reach or its counts, which rank without a star. */
const OF_REACH = ['delivery_of_published', 'received', 'subscribed']
/** What the notes must say if an impostor that is not starred wins or ties. */
const CAVEATS: Record<string, RegExp> = {
  'skips-farthest': /reaches 93 % of .*subscribers, against a rival's 100 %/,
  'short-run': /has 336 deliveries to make, against 560/,
}

it('gives every metric a value for an impostor', () => {
  const measured = Object.values(sweeps).flatMap(({ summary }) =>
    Object.entries(summary.points[1]!.metrics).flatMap(([name, { n }]) => (n ? name.split('.')[0] : [])),
  )
  expect([...new Set(measured)].toSorted()).toEqual(Object.keys(METRICS).toSorted())
  expect(Object.values(sweeps).flatMap(({ rows }) => rows.flatMap((row) => row['error'] ?? []))).toEqual([])
})

describe.each(Object.entries(sweeps))('the impostor %s', (name, swept) => {
  const [received, subscribed] = [sums(swept, 'received'), sums(swept, 'subscribed')]
  const [honest, impostor] = received.map((x, i) => x / subscribed[i]!) as [number, number]
  const isFarBehind = impostor < 0.9 * honest
  const pages = swept.document.metrics.map((metric) => ({ metric, ...page(swept, metric) }))
  const covered = pages.filter(({ metric }) => !OF_REACH.includes(metric))

  it('wins no metric without a star or a caveat', () => {
    const praised = covered.filter(
      ({ verdict, names }) => names.includes('Impostor') && (isFarBehind || verdict !== 'open'),
    )
    if (isFarBehind) {
      expect(praised).toEqual([])
      // The delivery ratio needs no star if it equals the reach.
      expect(covered.filter(({ metric, starred }) => !starred[1] && metric !== 'delivery_ratio')).toEqual([])
    } else if (name in CAVEATS) {
      expect(praised.map(({ metric }) => metric)).toContain('bytes')
      expect(praised.filter(({ notes }) => !CAVEATS[name]!.test(notes))).toEqual([])
    } else {
      const won = praised.filter((own) => wins(own, 'Impostor'))
      expect(won.length > 0).toBe(name !== 'late')
      const caveat = /makes \d+ deliveries in the measured time, against \d+/
      // The transmissions of a publication count in full. Postponed floods are cheaper, because a node has failed by then.
      const uncaveated = won.filter(({ notes }) => !caveat.test(notes))
      expect(
        uncaveated.filter(({ metric }) => !/^transmissions(_per_(publication|delivery))?$/.test(metric)),
      ).toEqual([])
    }
  })

  it('does not win by the reach, and loses by it if it is far behind', () => {
    expect(pages.filter((own) => OF_REACH.includes(own.metric) && wins(own, 'Impostor'))).toEqual([])
    if (isFarBehind) expect(wins(page(swept, 'received'), 'Honest')).toBe(true)
  })

  it('gets a warning in Python only if it is starred', () =>
    expect(swept.summary.reach_warning?.startsWith('Impostor reaches') ?? false).toBe(isFarBehind))
})

it.each([
  ['silent', 'delivery_ratio'],
  ['late', 'delay_s'],
  ['frozen-tree', 'healed_s'],
  ['frozen-tree', 'bytes'],
  ['own-metrics', 'delivery_ratio'],
])('the honest value beats %s in %s', (name, metric) =>
  expect(page(sweeps[name]!, metric)).toMatchObject({ verdict: 'winner', names: ['Honest'] }),
)

it('gives honest values no caveat', () => {
  // The second value of this sweep is built-in flooding, whose frames are shorter by less than the margin of a tie.
  expect(page(control!, 'bytes')).toEqual({
    verdict: 'tie',
    names: ['Impostor', 'Honest'],
    notes: '',
    starred: [false, false],
  })
  expect(page(sweeps['late']!, 'delay_s')).toMatchObject({ verdict: 'winner', notes: '' })
  expect(control!.summary.reach_warning).toBeNull()
})
