/** Tests the table of metrics of compared runs, its conclusions, and the sweep that repeats the runs. */

import { describe, expect, test } from 'vitest'
import { measureOf } from '../sweep/measures'
import type { Figures, Protocol, Standing } from '../wire/messages.gen'
import { rowsOf, type ComparedFigures } from './figures'
import { findingOf, inWords, lifeOf, marksOf, measuredTimeOf, notesOf, totalsOf, worthFrom } from './findings'
import { lifeFigureOf } from './lifeFigure'
import { questionOf } from './question'

/** As measured on the Leipzig mesh, with a router that fails at 80 s. */
const METRICS = {
  delivery_ratio: 1,
  transmissions_per_publication: 38,
  last_delivery_s: 1.44,
  'delay_s.p95': 1.32,
  duplicates: 0,
  upkeep_per_s: 1801,
  subscription_upkeep_per_s: 50,
  bytes: 7_400_000,
  most_bytes: 91_000,
  air_time_s: 236.8,
  energy_j: 58.2,
}

/** Returns the deliveries and the standing of a run that has made so many of 140 deliveries, and its best rival `best`. */
function reaching(
  delivered: number,
  best = 140,
): Pick<Figures, 'delivered' | 'settled' | 'standing' | 'metric_standings'> {
  const standing: Standing = {
    reach: delivered / 140,
    best_reach: best / 140,
    deliveries: 140,
    most_deliveries: 140,
    in_time: null,
    most_in_time: null,
    is_starred: delivered < 0.9 * best,
    caveats: delivered < best ? ['behind'] : delivered < 126 ? ['low'] : [],
    reachability: 'complete',
  }
  const settled = { publications: 10, expected: 140, delivered, subscribed: 140, received: delivered }
  const unbarred = { ...standing, is_starred: false }
  const metric_standings = { delivery_ratio: unbarred, delivery_of_published: { ...unbarred, caveats: [] } }
  return { delivered, settled, standing, metric_standings }
}

const FIGURES = {
  t: 110,
  protocol: { name: 'psvr', params: {} },
  radio: { kind: 'ideal', loss: 0 },
  publications: 10,
  pending: 0,
  kept: 0,
  expected: 140,
  ...reaching(140),
  awaited: 0,
  metrics: METRICS,
  healings: [
    {
      t: 0,
      cause: null,
      more: 0,
      healed: true,
      promised: null,
      final: true,
      pending: 0,
      seconds: 38.1,
      expected: 0,
      delivered: 0,
      missed: 0,
    },
    {
      t: 80,
      cause: { t: 80, do: 'fail-node', node: 'a' },
      more: 0,
      healed: true,
      promised: null,
      final: true,
      pending: 0,
      seconds: 26.6,
      expected: 14,
      delivered: 12,
      missed: 2,
    },
  ],
} as unknown as Figures // without the fields that only repeat `metrics`

/** Returns FIGURES with other values of some metrics. */
const having = (metrics: Partial<typeof METRICS>): Figures => ({
  ...FIGURES,
  metrics: { ...METRICS, ...metrics },
})

const psvr: ComparedFigures = { title: 'PSVR', figures: FIGURES }
const flooding: ComparedFigures = {
  title: 'Flooding',
  figures: {
    ...having({
      transmissions_per_publication: 209,
      subscription_upkeep_per_s: 0,
      last_delivery_s: 1.2,
      'delay_s.p95': 1.1,
      upkeep_per_s: 209,
      bytes: 820_000,
      most_bytes: 4_100,
      air_time_s: 26.24,
      energy_j: 0.95,
    }),
    protocol: { name: 'flooding', params: {} },
    healings: FIGURES.healings.map((healing) => ({
      ...healing,
      seconds: 3.5,
      delivered: healing.expected,
      missed: 0,
    })),
  },
}

const row = (runs: ComparedFigures[], key: string): string[] =>
  rowsOf(runs, (id) => id.toUpperCase())
    .find((r) => r.key === key)
    ?.cells.map(({ text, best, starred }) => `${text}${best ? ' best' : ''}${starred ? '*' : ''}`) ?? []

describe('the comparison table', () => {
  test('marks the best value of each row, and none where all are equal', () => {
    const runs = [psvr, flooding]
    expect(row(runs, 'transmissions_per_publication')).toEqual(['38 best', '209'])
    expect(row(runs, 'last_delivery_s')).toEqual(['1.44 s', '1.20 s best'])
    expect(row(runs, 'delay_s.p95')).toEqual(['1.32 s', '1.10 s best'])
    expect(row(runs, 'duplicates')).toEqual(['0', '0'])
    expect(row(runs, 'upkeep_per_s')).toEqual(['1,801', '209 best'])
    const rare = { title: 'Rare', figures: having({ upkeep_per_s: 0.024 }) }
    expect(row([psvr, rare], 'upkeep_per_s')).toEqual(['1,801', '0.02 best'])
    expect(row(runs, 'bytes')).toEqual(['7.4 MB', '820 kB best'])
    expect(row(runs, 'energy_j')).toEqual(['58.2 J', '950 mJ best'])
    expect(row(runs, 'healed 80')).toEqual(['27 s', '3.5 s best'])
    expect(row(runs, 'meanwhile 80')).toEqual(['2', '0 best'])
  })

  test('marks no value of a metric that cannot compare the runs, says why, and does not sweep it', () => {
    const why = { reason: 'the clocks differ', instead: 'delivery_ratio' }
    const incomparable = {
      bytes: { reason: 'trains count once', instead: 'air_time_s' },
      healed_s: why,
      missed_while_healing: why,
    }
    const runs = [psvr, flooding].map((run) => ({ ...run, figures: { ...run.figures, incomparable } }))
    expect(row(runs, 'bytes')).toEqual(['7.4 MB', '820 kB'])
    expect(row(runs, 'healed 80')).toEqual(['27 s', '3.5 s'])
    expect(row(runs, 'meanwhile 80')).toEqual(['2', '0'])
    expect(row(runs, 'energy_j')).toEqual(['58.2 J', '950 mJ best'])
    expect(totalsOf(runs)).not.toContain('fewest bytes')
    expect(notesOf(runs)).toEqual([
      'Bytes sent are not comparable, because trains count once; compare the air time instead.',
      'Time to heal and deliveries missed while healing are not comparable, because the clocks differ; compare the delivery ratio instead.',
    ])
    const scenario = { version: 1, topology: { kind: 'line' }, protocol: { name: 'psvr' } } as const
    expect(questionOf(runs, scenario, []).metrics).toEqual(Object.keys(METRICS).filter((x) => x !== 'bytes'))
  })

  test('leaves out the total energy of radios that never sleep, without a note', () => {
    const incomparable = { total_energy_j: { reason: 'sending is cheap', instead: 'energy_j' } }
    const runs = [psvr, flooding].map((run, k) => ({
      ...run,
      figures: { ...run.figures, metrics: { total_energy_j: k + 1 }, incomparable },
    }))
    expect(notesOf(runs)).toEqual([])
    expect(rowsOf(runs).map(({ key }) => key)).not.toContain('total_energy_j')
  })

  test('labels each metric as a sweep does', () => {
    const labels = rowsOf([psvr, flooding]).map(({ label }) => label.toLowerCase())
    expect(labels.slice(0, -3)).toEqual(Object.keys(METRICS).map((name) => measureOf(name).title))
  })

  test('names each fault, and omits the delivery row of a healing without publications', () => {
    const labels = rowsOf([psvr, flooding], (id) => id.toUpperCase()).map(({ label }) => label)
    expect(labels.slice(-3)).toEqual([
      'Healed after A fails',
      'Missed while healing after A fails',
      'Ready after the start',
    ])
  })

  test('does not mark a low cost as best if the run misses many subscribers', () => {
    const lazy = {
      title: 'Lazy',
      figures: { ...having({ transmissions_per_publication: 5, bytes: 9 }), ...reaching(70) },
    }
    expect(row([psvr, flooding, lazy], 'transmissions_per_publication')).toEqual(['38 best', '209', '5*'])
    expect(findingOf([psvr, lazy])).toBe('PSVR reaches the most subscribers: 100 % of all, against 50 %.')
    // A starred run can lose, but a run is not the best if it has beaten nobody.
    expect(row([psvr, lazy], 'transmissions_per_publication')).toEqual(['38', '5*'])
    expect(row([flooding, lazy], 'upkeep_per_s')).toEqual(['209 best', '1,801*'])
    const runs = [psvr, flooding, lazy]
    expect(totalsOf(runs)).toMatch(
      /^Among the runs without a star, and including .*, Flooding has sent the fewest/,
    )
    expect(marksOf(runs, rowsOf(runs))).toEqual([
      expect.stringMatching(/^\* Lazy .* cannot win. It reaches 50 % of all subscribers, against 100 %.$/),
      'A value in bold is the best of the values without a star.',
    ])
  })

  test('stars only the healing of a run without links, and gives the reason', () => {
    const apart: Standing = { ...reaching(0).standing, reachability: 'nodes' }
    const metric_standings = { healed_s: apart, missed_while_healing: apart }
    const runs = [psvr, { title: 'Lone', figures: { ...flooding.figures, metric_standings } }]
    expect(row(runs, 'healed 80')).toEqual(['27 s', 'no links*'])
    expect(row(runs, 'healed 0'), 'it may have had links earlier').toEqual(['38 s', '3.5 s*'])
    expect(row(runs, 'meanwhile 80')).toEqual(['2', '0*'])
    expect(row(runs, 'bytes')).toEqual(['7.4 MB', '820 kB best'])
    expect(marksOf(runs, rowsOf(runs))[0]).toMatch(
      /^\* Lone connects clearly fewer nodes .* It connects 0 % of the pairs of nodes, against 100 %.$/,
    )
  })

  test('marks the same values and draws the same conclusions if the runs are swapped', () => {
    for (const rival of [flooding, { ...flooding, figures: { ...flooding.figures, ...reaching(70) } }]) {
      const [runs, swapped] = [
        [psvr, rival],
        [rival, psvr],
      ] as const
      expect(rowsOf(swapped).map(({ cells }) => cells.toReversed())).toEqual(rowsOf(runs).map((r) => r.cells))
      for (const conclude of [findingOf, totalsOf, worthFrom])
        expect(conclude(swapped)).toEqual(conclude(runs))
    }
  })

  test('stars the overhead and the healing too', () => {
    const runs = [psvr, { title: 'Lazy', figures: { ...flooding.figures, ...reaching(70) } }]
    expect(row(runs, 'upkeep_per_s')).toEqual(['1,801', '209*'])
    expect(row(runs, 'healed 80')).toEqual(['27 s', '3.5 s*'])
    expect(row(runs, 'meanwhile 80')).toEqual(['2', '0*'])
  })

  test('ranks runs with an equal reach, however low it is, and gives the reach in every sentence', () => {
    const runs = [psvr, flooding].map((run) => ({ ...run, figures: { ...run.figures, ...reaching(70, 70) } }))
    const only = 'reaches only 50 % of all subscribers'
    expect(row(runs, 'transmissions_per_publication')).toEqual(['38 best', '209'])
    expect(findingOf(runs)).toBe(
      `Both reach about equally many subscribers. PSVR sends a fifth as much per publication, but ${only}.`,
    )
    expect(totalsOf(runs)).toContain(`in all and at the busiest node, but ${only}.`)
    expect(worthFrom(runs)?.but).toBe(`, but each ${only}`)
    expect(marksOf(runs, rowsOf(runs))).toEqual(
      runs.map((run) => `${run.title} has values in bold, but ${only}.`),
    )
  })

  test('marks the fastest healing even if another run does not promise to heal', () => {
    const healings = FIGURES.healings.map((h) => ({ ...h, healed: false, promised: false, final: false }))
    const plain = { title: 'Plain', figures: { ...FIGURES, healings } }
    expect(row([psvr, flooding, plain], 'healed 80')).toEqual(['27 s', '3.5 s best', 'not promised'])
  })

  test('does not rank a healing that the next fault interrupted', () => {
    const healings = FIGURES.healings.map((h) => ({ ...h, seconds: 1, interrupted: true }))
    const plain = { title: 'Plain', figures: { ...FIGURES, healings } }
    expect(row([psvr, flooding, plain], 'healed 80')).toEqual(['27 s', '3.5 s best', 'at least 1.0 s'])
  })

  test('says nothing about the healing of a protocol that is not judged', () => {
    const healings = FIGURES.healings.map((h) => ({ ...h, healed: null, final: false }))
    const plain = { title: 'Plain', figures: { ...FIGURES, healings } }
    expect(rowsOf([plain, plain]).map(({ key }) => key)).toEqual(Object.keys(METRICS))
    expect(row([psvr, plain], 'healed 80')).toEqual(['27 s', '–'])
    expect(row([psvr, plain], 'meanwhile 80')).toEqual(['2', '–'])
  })

  test('says that the delivery ratio may rise only while a delivery is awaited', () => {
    const notes = (awaited: number): string[] =>
      notesOf([
        psvr,
        { title: 'Slow', figures: { ...FIGURES, pending: 1, delivered: 140 - awaited, awaited } },
      ])
    expect(notes(0)).toEqual(['Still on the way or kept: 1 publication.'])
    expect(notes(2)).toEqual(['Still on the way or kept: 1 publication. The delivery ratio may still rise.'])
  })

  test('says how many publications the share of all subscribers leaves out', () => {
    expect(notesOf([psvr, { title: 'Slow', figures: { ...FIGURES, publications: 12 } }])).toEqual([
      'The share of all subscribers leaves out the latest 2 publications.',
    ])
  })

  test('never marks an unfinished healing as the fastest', () => {
    const healings = FIGURES.healings.map((healing) => ({
      ...healing,
      healed: false,
      final: false,
      seconds: 2,
    }))
    const ill = { title: 'Ill', figures: { ...FIGURES, healings } }
    expect(row([psvr, ill], 'healed 80')).toEqual(['27 s', 'over 2.0 s'])
    expect(row([flooding, ill], 'healed 0')).toEqual(['3.5 s', 'over 2.0 s'])
    const worse = { ...ill, figures: { ...FIGURES, healings: healings.map((h) => ({ ...h, seconds: 40 })) } }
    expect(row([psvr, worse], 'healed 80')).toEqual(['27 s best', 'over 40 s'])
  })
})

describe('the conclusion below the table', () => {
  test('says which run saves transmissions, and how many', () => {
    expect(findingOf([flooding, psvr])).toBe(
      'Both reach every connected subscriber. PSVR sends a fifth as much per publication.',
    )
    expect(findingOf([psvr, psvr])).toBe('Both reach every connected subscriber.')
    expect(findingOf([psvr])).toBe('')
  })

  test('says which run sends the fewest bytes, in total and at the busiest node', () => {
    const against = (metrics: Partial<typeof METRICS>, change: object = {}): string =>
      totalsOf([{ title: 'PSVR', figures: { ...having(metrics), ...change } }, flooding])
    const fewest = 'Including control overhead, Flooding has sent the fewest bytes'
    expect(against({})).toBe(`${fewest}, in all and at the busiest node.`)
    expect(against({ most_bytes: 900 })).toBe(`${fewest}, but PSVR puts the least load on its busiest node.`)
    expect(against({ most_bytes: 4_101 })).toBe(`${fewest}.`)
    expect(against({ most_bytes: 900 }, reaching(133))).toBe(
      `${fewest}, and PSVR puts the least load on its busiest node, but PSVR reaches 95 % of all subscribers, against 100 %.`,
    )
    for (const change of [reaching(70), { pending: 1, kept: 1 }, { t: 50 }])
      expect(against({ bytes: 1, most_bytes: 1 }, change)).toBe('')
  })

  test('names all runs that tie for the best delivery ratio', () => {
    const runs = Object.entries({ PSVR: 105, Shen: 105, Lossy: 70 }).map(([title, delivered]) => ({
      title,
      figures: { ...FIGURES, ...reaching(delivered, 105) },
    }))
    expect(findingOf(runs)).toBe('PSVR and Shen reach the most subscribers: 75 % of all, against 50 %.')
    expect(row(runs, 'delivery_ratio')).toEqual(['75 % best', '75 % best', '50 %'])
  })

  test('ignores metrics that are starred, pending, or from another moment', () => {
    const changed = (change: object): ComparedFigures[] => [
      { title: 'PSVR', figures: { ...FIGURES, ...change } },
      flooding,
    ]
    for (const change of [reaching(70), { pending: 1, kept: 1 }, { t: 50 }]) {
      expect(worthFrom(changed(change))).toBeNull()
      expect(row(changed(change), 'transmissions_per_publication').join()).not.toContain('best')
    }
    expect([
      findingOf(changed({ delivered: 139, awaited: 1, kept: 1 })),
      findingOf(changed({ t: 50 })),
    ]).toEqual(['', ''])
    const standing = { ...FIGURES.standing, reach: null, caveats: ['unknown'] }
    expect(findingOf(changed({ delivered: 100, awaited: 40, standing }))).toBe('')
    expect(findingOf(changed({ delivered: 133, awaited: 7 }))).toMatch(
      /^Both reach every connected subscriber/,
    )
    expect(row(changed({ pending: 6 }), 'transmissions_per_publication').join()).not.toContain('best')
    expect(notesOf(changed({ t: 50 }))).toEqual(['PSVR has stopped at 50 s, and is not compared.'])
  })

  test('uses only final metrics and agrees with them, for random metrics', () => {
    let state = 1
    const pick = <T>(...values: T[]): T =>
      values[(state = (state * 48_271) % 2_147_483_647) % values.length] as T
    const said = new Set<string>()
    for (let i = 0; i < 600; i++) {
      const deliveries = Array.from({ length: pick(2, 3) }, () => pick(140, 140, 133, 70))
      const highest = Math.max(...deliveries)
      const runs = deliveries.map((delivered, k) => {
        const kept = pick(0, 0, 0, 0, 1)
        const own = {
          t: pick(110, 110, 110, 110, 110, 50),
          pending: kept,
          kept,
          awaited: kept,
          ...reaching(delivered, highest),
        }
        const costs = having({ transmissions_per_publication: pick(5, 38, 209), upkeep_per_s: pick(10, 200) })
        return { title: 'XYZ'.charAt(k), figures: { ...costs, ...own } }
      })
      const all = runs.map(({ figures }) => figures)
      const final = all.every(({ t, kept }) => !kept && t === all[0]?.t)
      const fair = final && all.every(({ standing }) => !standing.is_starred)
      const most = runs.filter(({ figures }) => all.every(({ delivered }) => delivered <= figures.delivered))
      const [finding, worth] = [findingOf(runs), worthFrom(runs)]
      expect(finding !== '').toBe(final)
      const named = finding.includes('the most') ? finding.match(/[XYZ]/g) : runs.map(({ title }) => title)
      expect(final ? named : null).toEqual(final ? most.map(({ title }) => title) : null)
      expect(fair || !(worth || finding.includes('sends'))).toBe(true)
      const marked = rowsOf(runs).filter(({ cells }) => cells.some(({ best }) => best))
      expect(
        marked
          .flatMap(({ cells }) => cells)
          .filter((c) => c.state === 'pending' || (c.best && (c.starred || c.state !== 'final'))),
      ).toEqual([])
      for (const word of [...(finding.match(/the most|sends/g) ?? []), ...(worth ? ['worth'] : [])])
        said.add(word)
    }
    expect(said.size).toBe(3)
  })

  test('gives the publication rate above which the control overhead pays off', () => {
    const worth = worthFrom([psvr, flooding])
    expect(worth?.rate).toBeCloseTo((1801 - 209) / (209 - 38))
    expect(worth && inWords(worth).join('')).toBe(
      'Counted in messages, PSVR is worth its control overhead above about 10 publications a second',
    )
    const cheap = { title: 'Cheap', figures: having({ upkeep_per_s: 100 }) }
    expect(worthFrom([cheap, flooding])).toBeNull()
    const alike = {
      title: 'Alike',
      figures: having({ upkeep_per_s: 100, transmissions_per_publication: 38.2 }),
    }
    expect(worthFrom([psvr, alike])).toBeNull()
  })
})

describe('the sweep of the button "Is it always so?"', () => {
  const protocols = [
    {
      name: 'psvr',
      services: ['publish', 'subscribe'],
      params: [{ name: 'lease_s', default: 10 }],
      layers: [{ name: 'ring', fields: [] }],
      corruptible: true,
      messages: [],
    },
    { name: 'flooding', services: ['publish', 'subscribe'], params: [], layers: [], messages: [] },
  ] as unknown as Protocol[]
  const scenario = {
    version: 1,
    topology: { kind: 'builtin', name: 'leipzig' },
    protocol: { name: 'psvr' },
    compare: [{ protocol: { name: 'flooding' } }],
    events: [
      { t: 80, do: 'fail-node' as const, node: 'a' },
      { t: 90, do: 'corrupt' as const, node: 'a', layer: 'ring' },
      { t: 300, do: 'fail-node' as const, node: 'b' },
    ],
    duration_s: 600,
  }

  test('runs both protocols up to the current time, with the faults that both support', () => {
    const { base, axes, compare } = questionOf([psvr, flooding], scenario, protocols)
    expect(axes).toEqual([
      {
        path: 'protocol',
        values: [FIGURES.protocol, { name: 'flooding', params: {} }],
        labels: ['PSVR', 'Flooding'],
      },
    ])
    expect(compare).toBe('protocol')
    expect(base.duration_s).toBe(110)
    expect(base.events).toEqual([scenario.events[0]])
    expect(base).not.toHaveProperty('compare')
  })

  test('measures every row of the table', () => {
    const own_metrics = { 'count.grafts': { title: '', unit: '', value: 3 } }
    const mine = { title: 'Mine', figures: { ...FIGURES, own_metrics } }
    expect(questionOf([psvr, mine, mine], scenario, protocols).metrics).toEqual([
      ...Object.keys(METRICS),
      'healed_s',
      'missed_while_healing',
      'count.grafts',
    ])
  })

  test('leaves the duration automatic until the traffic of all runs has started', () => {
    const { duration_s: _, ...open } = scenario
    const durationOf = (automatic: Record<string, number>) =>
      questionOf([psvr, flooding], open, protocols, automatic).base.duration_s
    expect(durationOf({ 'workload.start_s': 40 })).toBe(110)
    expect(durationOf({ 'workload.start_s': 110 })).toBeUndefined()
    expect(durationOf({ 'workload.start_s': 40, 'compare.0.workload.start_s': 2400 })).toBeUndefined()
  })

  test('varies the parameter that differs, but only if all runs write it', () => {
    const quick = {
      title: 'Lease 5 s',
      figures: { ...FIGURES, protocol: { name: 'psvr', params: { lease_s: 5 } } },
    }
    const slow = { ...quick, figures: { ...FIGURES, protocol: { name: 'psvr', params: { lease_s: 10 } } } }
    expect(questionOf([psvr, quick], scenario, protocols).axes).toMatchObject([
      { path: 'protocol', values: [FIGURES.protocol, quick.figures.protocol] },
    ])
    const { axes, base } = questionOf([slow, quick], scenario, protocols)
    expect(axes).toEqual([{ path: 'protocol.params.lease_s', values: [10, 5] }])
    expect(base.events).toHaveLength(2)
  })

  test('varies protocol and radio together when both differ', () => {
    const lossy = { ...flooding, figures: { ...flooding.figures, radio: { kind: 'ideal', loss: 0.1 } } }
    const { axes, compare } = questionOf([psvr, lossy], scenario, protocols)
    expect(axes).toMatchObject([{ zip: [{ path: 'protocol' }, { path: 'radio' }] }])
    expect(compare).toBe('protocol')
  })
})

test('own metrics have a row only if a protocol defines them, and no best value', () => {
  const mine = (grafts: number, queue: number | null): ComparedFigures => ({
    title: 'Mine',
    figures: {
      ...FIGURES,
      own_metrics: {
        'count.grafts': { title: '', unit: '', value: grafts },
        'mean.queue': { title: 'queue length', unit: 'packets', value: queue },
      },
    },
  })
  const labels = (runs: ComparedFigures[]) =>
    rowsOf(runs).flatMap(({ key, label }) => (/^(count|mean)\./.test(key) ? [label] : []))
  expect(labels([psvr, flooding])).toEqual([])
  const runs = [mine(3, 2.5), mine(12, null), psvr]
  expect(labels(runs)).toEqual(['Count of grafts', 'Queue length'])
  expect(row(runs, 'count.grafts')).toEqual(['3', '12', '–'])
  expect(row(runs, 'mean.queue')).toEqual(['2.50 packets', '–', '–'])
})

test('a run that has finished a publication shows its values while the other run is still busy', () => {
  const none = {
    transmissions_per_publication: null,
    last_delivery_s: null,
    'delay_s.p95': null,
    duplicates: 0,
  }
  const busy = { ...FIGURES, publications: 1, pending: 1, metrics: { ...METRICS, ...none } }
  const preliminary = {
    transmissions_per_publication: 36,
    last_delivery_s: 1.5,
    'delay_s.p95': 1.25,
    duplicates: 0,
  }
  const runs = [
    { title: 'MPL', figures: { ...busy, delivered: 50, awaited: 90 } },
    { title: 'PSVR 2', figures: { ...busy, preliminary } },
  ]
  const cells = rowsOf(runs).flatMap((one) => (one.key in none ? one.cells : []))
  expect(cells.map(({ text }) => text)).toEqual(['…', '36', '…', '1.50 s', '…', '1.25 s', '…', '0'])
  expect(cells.filter(({ state, best }) => best || state !== 'pending')).toEqual([])
  expect(notesOf(runs)).toContain(
    'The cost and delays of PSVR 2 cover the publications that it has finished.',
  )
})

const asleep = (
  title: string,
  days: number | null,
  on: number,
  more: Partial<Figures> = {},
): ComparedFigures => {
  const shares = { most_radio_on_share: on, mean_radio_on_share: on / 2 }
  const metrics = { ...METRICS, ...shares, ...(days ? { least_battery_days: days } : {}) }
  return { title, figures: { ...FIGURES, t: 900, publications: 40, metrics, ...more } }
}

describe('sleeping radios', () => {
  const [tree, flood] = [asleep('Tree', 224, 0.025), asleep('Flood', 116, 0.048)]
  const lazy = asleep('Lazy', 800, 0.007, reaching(70))
  const wins = 'The first battery lasts 1.9 times as long with Tree as with Flood'
  const barred = 'Lazy reaches too few subscribers to win on battery life.'

  test.each([
    [[flood, tree], `${wins}.`],
    [[lazy, tree], barred],
    [
      [asleep('Flood', 116, 0.048, reaching(128)), asleep('Tree', 224, 0.025, reaching(133))],
      `${wins}, but Tree reaches 95 % of all subscribers, against 100 %, and Flood reaches 91 % of all subscribers, against 100 %.`,
    ],
    [[lazy, flood, tree], `${wins}. ${barred}`],
    [
      [flood, asleep('Tree', 224, 0.025, reaching(133))],
      `${wins}, but Tree reaches 95 % of all subscribers, against 100 %.`,
    ],
    [
      [tree, asleep('Flood', 116, 0.048, { is_overloaded: true })],
      `${wins}. Not validated: the channel is overloaded.`,
    ],
    [[tree, asleep('Ring', 220, 0.025)], 'The first battery lasts about as long with Tree as with Ring.'],
    [
      [asleep('Tree', null, 0.02), asleep('Flood', null, 0.05)],
      'The busiest radio is on 2.5 times as long with Flood as with Tree.',
    ],
    [[flood, asleep('Tree', 224, 0.025, { kept: 1 })], ''],
    [
      [tree, asleep('Flood', 116, 0.048, { off_node: '7' })],
      `${wins}. With Flood, node 7 is off, and the value is from its time on.`,
    ],
    [
      [asleep('Tree', 224, 0.025, { warmup_s: 845, publications: 3 }), flood],
      `${wins}. Early result: 3 publications in 55 s.`,
    ],
    [[psvr, flooding], ''],
  ])('the comparison of their lives obeys the rule for rankings (%#)', (runs, text) => {
    expect(lifeOf(runs)).toBe(text)
  })

  test('nobody wins once the traffic has ended', () => {
    const runs = [tree, asleep('Flood', 557, 0.01, { traffic_gap: { edge: 'end', t: 300 } })]
    expect(lifeOf(runs)).toMatch(/^The traffic ended at 300 s, so idle time distorts the battery lives/)
    const cells = rowsOf(runs).flatMap((one) => (/battery|radio_on/.test(one.key) ? one.cells : []))
    expect(cells.map(({ best }) => best)).toEqual(Array(6).fill(false))
    expect(lifeFigureOf(runs, 1)?.doubt).toContain('without traffic')
  })

  test('nobody wins after a long pause', () => {
    const runs = [tree, asleep('Flood', 557, 0.01, { traffic_gap: { edge: 'pause', t: 300 } })]
    expect(lifeOf(runs)).toMatch(/^The traffic paused at 300 s, .* Go back to that moment/)
  })

  test('bytes and energy do not pass for their load', () => {
    const runs = [tree, asleep('Flood', 116, 0.048, { metrics: { ...flood.figures.metrics, most_bytes: 9 } })]
    expect(totalsOf(runs)).toBe('')
    expect(rowsOf(runs).map(({ label }) => label)).toContain('Energy use for sending and receiving')
  })

  test('the head of a run that delivers too little says so beside its battery life', () => {
    expect(lifeFigureOf([lazy, tree], 1)).toMatchObject({
      value: '224 days',
      mean: 'radio on 1.25 %, on average',
      doubt: '',
    })
    expect(lifeFigureOf([lazy, tree], 0)).toMatchObject({
      value: '800 days*',
      doubt: '* It reaches 50 % of all subscribers, against 100 %.',
    })
  })
})

test('a rate of one publication a minute is in the singular', () => {
  expect(inWords({ title: 'PSVR', rate: 0.01, but: '' })[1]).toBe('1 publication a minute')
})

test('the table says from when each run is measured, and whether their publications differ', () => {
  const said = (a: Partial<Figures>, b: Partial<Figures>): string =>
    measuredTimeOf([
      { title: 'A', figures: { ...FIGURES, ...a } },
      { title: 'B', figures: { ...FIGURES, ...b } },
    ])
  expect(said({}, {})).toBe('')
  expect(said({ warmup_s: 40 }, { warmup_s: 40 })).toMatch(/the warm-up, which ended at 40\.0\ss/)
  expect(said({}, { warmup_s: 50 })).toMatch(/count from 0\.0\ss with A and 50\.0\ss with B/)
  expect(said({ own_start_s: 40 }, { own_start_s: 50 })).toMatch(
    /starts at 40\.0\ss with A and 50\.0\ss with B, so the runs have different publications/,
  )
})
