/** Tests that nothing wins a headline by doing less, with the real engine and for every metric that it declares. */
import { describe, expect, it } from 'vitest'
import { sumBy } from '../util/lists'
import { printedBy } from '../util/pythonFixture'
import type { SweepSummary } from '../wire/messages.gen'
import { METRICS } from '../wire/metrics.gen'
import { dimensionsOf } from './dimensions'
import type { SweepDocument } from './document'
import { pageOf } from './pageFixture'

interface Swept {
  document: SweepDocument
  summary: SweepSummary
  rows: Record<string, number>[]
}
const { control, ...sweeps } = printedBy('tests.backend.jobs.impostor_sweeps') as Record<string, Swept>

function page({ document, summary }: Swept, metric: string) {
  const dims = dimensionsOf(document.axes, () => ({ title: '', unit: '' }))
  const { headline, cells } = pageOf(document, dims, summary, metric)
  return { headline: headline.replaceAll('  ', ' ').trim(), starred: cells.map(({ biased }) => biased) }
}

/** Returns a sum over the rows of the honest value, and over those of the impostor. */
const sums = ({ rows }: Swept, column: string): number[] =>
  [0, 1].map((point) => sumBy(rows, (row) => (row['point'] === point ? row[column]! : 0)))

/** The metrics that are the reach or its counts, which rank without a star. */
const OF_REACH = ['delivery_of_published', 'received', 'subscribed']
/** Finds every headline that has the impostor as a subject, except those that only give its reach. */
const PRAISE = /Impostor (?!reaches|\d)\w/
/** What a headline must add if it praises an impostor that is not starred. */
const CAVEATS: Record<string, RegExp> = {
  'skips-farthest': /(but|and) (Impostor |it )?reaches 93 % of all subscribers, against 100 %/,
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

  it('wins no headline without a star or a caveat', () => {
    const praised = covered.filter(({ headline }) => PRAISE.test(headline))
    if (isFarBehind) {
      expect(praised).toEqual([])
      // The delivery ratio needs no star if it equals the reach.
      expect(covered.filter(({ metric, starred }) => !starred[1] && metric !== 'delivery_ratio')).toEqual([])
    } else if (name in CAVEATS) {
      expect(praised.map(({ metric }) => metric)).toContain('bytes')
      expect(praised.filter(({ headline }) => !CAVEATS[name]!.test(headline))).toEqual([])
    } else {
      const wins = praised.filter(({ headline }) => /^Impostor (has|sends|heals)/.test(headline))
      expect(wins.length > 0).toBe(name !== 'late')
      const caveat = /but makes \d+ deliveries in the measured time, against \d+/
      // The transmissions of a publication count in full. Postponed floods are cheaper, because a node has failed by then.
      const uncaveated = wins.filter(({ headline }) => !caveat.test(headline))
      expect(
        uncaveated.filter(({ metric }) => !/^transmissions(_per_(publication|delivery))?$/.test(metric)),
      ).toEqual([])
    }
  })

  it('does not win by the reach, and loses by it if it is far behind', () => {
    for (const { headline } of pages.filter(({ metric }) => OF_REACH.includes(metric)))
      expect(headline).not.toMatch(/^Impostor/)
    expect(page(swept, 'received').headline.startsWith('Honest has the most')).toBe(
      received[0]! > received[1]!,
    )
  })

  it('gets a warning in Python only if it is starred', () =>
    expect(swept.summary.reach_warning?.startsWith('Impostor reaches') ?? false).toBe(isFarBehind))
})

it.each([
  ['silent', 'delivery_ratio', /^Honest has the highest delivery ratio$/],
  ['late', 'delay_s', /^Honest has the shortest time until delivery$/],
  ['late', 'delivery_ratio', /^Every subscriber is reached, in every run$/],
  ['frozen-tree', 'healed_s', /^Honest healed in every run/],
  [
    'frozen-tree',
    'bytes',
    /^Only Honest can be compared in bytes sent, because Impostor reaches 4\d % of all/,
  ],
  ['own-metrics', 'delivery_ratio', /^Of all subscribers, Honest reaches 100 % and Impostor 50 %$/],
])('%s: the headline of %s matches %s', (name, metric, headline) =>
  expect(page(sweeps[name]!, metric).headline).toMatch(headline),
)

it('names an honest winner without a caveat', () => {
  // The second value of this sweep is built-in flooding, whose frames are shorter.
  expect(page(control!, 'bytes')).toEqual({
    headline: 'Impostor sends the fewest bytes',
    starred: [false, false],
  })
  expect(control!.summary.reach_warning).toBeNull()
})
