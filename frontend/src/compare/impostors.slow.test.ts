/** Runs protocols and settings that do less beside an honest run in the real engine, and checks every row and sentence. */
import { expect, test } from 'vitest'
import { printedBy } from '../util/pythonFixture'
import type { Figures } from '../wire/messages.gen'
import { metricsOf, rowsOf } from './figures'
import { findingOf, marksOf, totalsOf, worthFrom } from './findings'

const PAIRS = printedBy('tests.compared_impostors') as Record<string, Figures[][]>

/** Returns what the view shows at each moment. The second run is the rival of the honest run. */
const viewsOf = (name: string) =>
  (PAIRS[name] ?? []).map((pair) => {
    const runs = pair.map((figures, k) => ({ title: k ? 'Rival' : 'Honest', figures }))
    const rows = rowsOf(runs)
    const [finding, totals, worth] = [findingOf(runs), totalsOf(runs), worthFrom(runs)]
    const bold = (k: number): string[] => rows.filter(({ cells }) => cells[k]?.best).map(({ key }) => key)
    return { runs, rows, finding, totals, worth, marks: marksOf(runs, rows), honest: bold(0), rival: bold(1) }
  })

/** Returns the views from 24 s after the fault on, under traffic and after it. */
function laterViews(name: string): ReturnType<typeof viewsOf> {
  const views = viewsOf(name).slice(1)
  expect(views).toHaveLength(5)
  return views
}

test.each(['Silent', 'FrozenTree', 'ShortRange', 'Hoarder'])('%s has a star, and wins nothing', (name) => {
  for (const { rows, finding, totals, worth, marks, rival } of laterViews(name)) {
    expect(rival).toEqual([])
    const unstarred = rows.filter(({ cells }) => cells[1]?.value !== null && !cells[1]?.starred)
    expect(unstarred.filter(({ key }) => !/^delivery_(ratio|of_published)$/.test(key))).toEqual([])
    expect(finding).toMatch(/^Honest reaches the most subscribers: [\d.]+ % of all, against [1-5]?\d %\.$/)
    expect(totals).not.toContain('Rival')
    expect(worth).toBeNull()
    expect(marks[0]).toMatch(/^\* Rival .* cannot win/)
    // The honest run is bold only where its number is really better.
    for (const { key, cells } of rows.filter((row) => row.cells[0]?.best)) {
      const lead = Number(cells[1]?.value) - Number(cells[0]?.value)
      expect(key.startsWith('delivery') ? -lead : lead).toBeGreaterThan(0)
    }
  }
})

test.each(['Silent', 'Hoarder', 'Late'])(
  'nothing is decided while %s may yet deliver for the first time',
  (name) => {
    const [first] = viewsOf(name)
    expect(first?.runs[1]?.figures).toMatchObject({
      awaited: expect.toSatisfy(Boolean),
      standing: { reach: null },
    })
    expect(first).toMatchObject({ honest: [], rival: [], finding: '', totals: '', worth: null, marks: [] })
  },
)

test('a run that skips the farthest subscriber wins only with its caveat', () => {
  const but = ', but reaches 93 % of all subscribers, against 100 %.'
  for (const { finding, totals, marks, rival } of laterViews('SkipsFarthest')) {
    expect(rival).toContain('bytes')
    expect(marks).toEqual([`Rival has values in bold${but}`])
    expect(finding).toBe('Honest reaches the most subscribers: 100 % of all, against 93 %.')
    expect(totals).toBe(`Including control overhead, Rival has sent the fewest bytes${but}`)
  }
})

test('a run that delivers everything late gets no star under traffic, and loses in delay', () => {
  for (const { marks, honest, rival } of laterViews('Late'))
    expect({ marks, honest, rival }).toEqual({
      marks: [],
      honest: ['last_delivery_s', 'delay_s.p95'],
      rival: [],
    })
})

test('a run that postpones its traffic wins the totals only with its caveat, until it has caught up', () => {
  const but = /, but makes [\d,]+ deliveries in the measured time, against [\d,]+\.$/
  const views = laterViews('Postpones')
  for (const { runs, finding, totals, marks, rival } of views.slice(0, -1)) {
    expect(rival).toEqual(expect.arrayContaining(['bytes', 'most_bytes']))
    expect(totals).toMatch(but)
    expect(marks).toEqual([expect.stringMatching(but)])
    expect(finding).toMatch(/^Both reach about equally many subscribers, but Rival makes/)
    // The caveat does not concern a win in a delay, per publication or in healing, which these classes lack.
    const healed = runs.map(({ title, figures }) => ({
      title,
      figures: { ...figures, healings: figures.healings.map((healing) => ({ ...healing, healed: true })) },
    }))
    const others = rowsOf(healed).filter(({ key }) =>
      /^(delay_s.p95|transmissions_per_publication|healed 40)$/.test(key),
    )
    const won = others.map((row) => ({ ...row, cells: row.cells.map((cell) => ({ ...cell, best: true })) }))
    expect([won.length, marksOf(runs, won)]).toEqual([3, []])
  }
  expect(views.at(-1)?.marks).toEqual([])
})

test('a short range is judged by all subscribers, although it serves the reachable subscribers well', () => {
  for (const { runs, rows, honest } of laterViews('ShortRange')) {
    const [all, reachable] = rows.map(({ cells }) => cells.map(({ value }) => Number(value)))
    expect(metricsOf(runs).slice(0, 2)).toEqual(['delivery_of_published', 'delivery_ratio'])
    expect(all?.[1]).toBeLessThanOrEqual(7 / 14)
    expect(reachable?.[1]).toBeGreaterThan(0.8)
    expect(honest.filter((key) => /^(delivery|meanwhile)/.test(key))).toEqual(['delivery_of_published'])
  }
})

test('an honest winner is bold and named, without a caveat', () => {
  for (const { runs, finding, totals, marks, rival } of laterViews('Flooding')) {
    expect(rival).toEqual(expect.arrayContaining(['upkeep_per_s', 'bytes', 'healed 40']))
    expect(finding).toBe('Both reach every connected subscriber.')
    expect(totals).toBe(
      'Including control overhead, Rival has sent the fewest bytes, in all and at the busiest node.',
    )
    expect(marks).toEqual([])
    expect(metricsOf(runs)).not.toContain('delivery_of_published')
  }
})
