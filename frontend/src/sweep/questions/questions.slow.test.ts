/**
 * Tests the ready questions for every built-in starting point, with the real engine in a plain loop instead of Spark.
 *
 * Every question is always validated. RINGCAST_QUESTIONS says which questions are also simulated: by default those about
 * five small runs; `reduced`: those about all examples and protocols, with two seeds and two points; `complete`: all.
 */
import { beforeAll, describe, expect, it } from 'vitest'
import type { Radio, Scenario, Topology } from '../../run/scenario'
import { worldOf } from '../../run/worldFixture'
import { sumBy } from '../../util/lists'
import { printedBy } from '../../util/pythonFixture'
import type { Decision, Protocol, SweepSummary } from '../../wire/messages.gen'
import type { Schema } from '../../wire/schema'
import type { Ranges } from '../automatic'
import { canonicalJson } from '../compositeAxes'
import type { Dimension } from '../dimensions'
import { runsOf } from '../document'
import type { ListAxis, SweepDocument } from '../document'
import { pageOf } from '../pageFixture'
import { accountsQuestion } from './accounts'
import { choiceQuestion } from './choice'
import { failureQuestion, whyNoFailures } from './failure'
import { questionsAbout } from './questions'
import type { Question } from './questions'
import { needsWriting } from './setting'
import { shapeOf } from './situation'
import type { Situation } from './situation'

interface Start {
  group: string
  title: string
  scenario: Scenario
  ids: string[]
  links: [number, number][]
  judged: boolean
  radio: Radio
  written: Topology | null
}
type Row = Record<string, number | string | null>

/** Runs a task of the Python helper tests.backend.jobs.ready_questions, and returns its JSON output. */
function engine<T>(task: string, documents: readonly SweepDocument[] = []): T {
  return printedBy('tests.backend.jobs.ready_questions', [task], documents) as T
}

const { starts, protocols, schema } = engine<{ starts: Start[]; protocols: Protocol[]; schema: Schema }>(
  'starts',
)

const answers = new Map<string, Ranges>()
/** While this list exists, it collects the requests, so that one process can answer them all. */
let requests: SweepDocument[] | null = []

function answer(documents: readonly SweepDocument[]): void {
  const byKey = new Map(documents.map((document) => [canonicalJson(document), document]))
  const values = engine<Ranges[]>('automatic', [...byKey.values()])
  for (const [i, key] of [...byKey.keys()].entries()) answers.set(key, values[i]!)
}

function automaticOf(document: SweepDocument): Ranges {
  if (requests) requests.push(document)
  else if (!answers.has(canonicalJson(document))) answer([document])
  return answers.get(canonicalJson(document)) ?? {}
}

/** Returns the facts about a starting point after `now` simulated seconds. */
function situationAt(
  { scenario, ids, links, judged, radio, written }: Start,
  now = 600,
  plugIn?: Protocol,
): Situation {
  return {
    scenario,
    protocol: plugIn ?? protocols.find(({ name }) => name === scenario.protocol.name)!,
    protocols,
    schema,
    judged,
    now,
    radio,
    automaticOf,
    network: shapeOf(worldOf(ids, links)),
    written: needsWriting(scenario, schema, ids.length) ? written : null,
  }
}
const ask = (one: Start, now?: number, plugIn?: Protocol): Question[] =>
  questionsAbout(situationAt(one, now, plugIn))
const withFragile = starts.flatMap((one) => [
  one,
  ...['phoenix', 'simple-routing'].map((name) => ({
    ...one,
    scenario: { ...one.scenario, protocol: { name } },
  })),
])
for (const one of withFragile) ask(one)
for (const one of starts) if (!whyNoFailures(situationAt(one))) failureQuestion(situationAt(one))
for (const one of starts) choiceQuestion(situationAt(one))
answer(requests)
requests = null

const start = (title: string): Start => starts.find((one) => one.title === title)!
const names = (title: string): string[] => ask(start(title)).map(({ document }) => document.name)
/** Returns the question that compares how fast protocols heal. */
const healing = (one: Start, now?: number): Question =>
  ask(one, now).find(({ document }) => document.compare)!

/** The questions about these runs, each document once. */
function distinct(
  some: readonly Start[],
  times: readonly number[],
): { title: string; document: SweepDocument }[] {
  const all = some.flatMap((one) =>
    times.flatMap((now) =>
      ask(one, now).map(({ document }) => ({
        title: `${one.group} ${one.title}: ${document.name}`,
        document,
      })),
    ),
  )
  return [...new Map(all.toReversed().map((one) => [canonicalJson(one.document), one])).values()].toReversed()
}

describe('the ready questions', () => {
  it('are two or three for every run, with at most 100 runs each', () => {
    expect(starts.length).toBeGreaterThan(100)
    for (const one of starts) {
      const runs = ask(one).map(({ document }) => runsOf(document))
      expect([2, 3], one.title).toContain(runs.length)
      expect(Math.max(...runs), one.title).toBeLessThanOrEqual(100)
    }
  })

  it('are accepted by a server with the default limits, after one second and after ten minutes', () => {
    const all = distinct(starts, [1, 600])
    const documents = all.map(({ document }) => document)
    const problems = engine<(string | null)[]>('check', documents)
    expect(all.flatMap(({ title }, i) => (problems[i] === null ? [] : `${title} ${problems[i]}`))).toEqual([])
  })

  it('include a question about failures that the server accepts for edited runs and the first visit', () => {
    const offered = starts
      .filter(({ group, title }) => group === 'run' || ['psvr-ring', 'first-visit'].includes(title))
      .filter((one) => !whyNoFailures(situationAt(one)))
    const documents = offered.map((one) => failureQuestion(situationAt(one)).document)
    const problems = engine<(string | null)[]>('check', documents)
    expect(
      offered.flatMap(({ title }, i) => (problems[i] === null ? [] : `${title} ${problems[i]}`)),
    ).toEqual([])
    expect(offered.map(({ title }) => title)).toEqual(
      expect.arrayContaining(['psvr-ring', 'first-visit', 'clients']),
    )
  })

  it.each([choiceQuestion, accountsQuestion])(
    'include %o for edited runs and the first visit, and the server accepts it',
    (build) => {
      const offered = starts
        .filter(({ group, title }) => group === 'run' || ['psvr-ring', 'first-visit'].includes(title))
        .flatMap((one) => {
          const question = build(situationAt(one))
          return question ? { title: one.title, document: question.document } : []
        })
      const problems = engine<(string | null)[]>(
        'check',
        offered.map(({ document }) => document),
      )
      expect(
        offered.flatMap(({ title }, i) => (problems[i] === null ? [] : `${title} ${problems[i]}`)),
      ).toEqual([])
      expect(offered.map(({ title }) => title)).toEqual(
        expect.arrayContaining(['psvr-ring', 'first-visit', 'clients']),
      )
    },
  )

  it.each(['psvr-ring', 'first-visit'])('ask about loss, healing and size in %s', (title) =>
    expect(names(title)).toEqual([
      'How does loss affect delivery?',
      'Which protocol heals fastest after a node fails?',
      'How does cost grow with size?',
    ]),
  )

  it('omit questions that do not apply to the protocol or to mobile nodes', () => {
    expect(names('token-ring').join()).not.toContain('delivery')
    expect(names('phoenix').join()).not.toContain('loss')
    expect(names('aodv').join()).not.toContain('heal')
    expect(names('psvr-walk')).toContain('How does speed affect delivery?')
  })

  it.each([
    [40, true],
    [100, true],
    [101, false],
  ])('keep mobility only up to 100 nodes (%i nodes, kept: %s)', (n, kept) => {
    const ids = Array.from({ length: n }, (_, v) => String(v))
    const links = ids.flatMap((_, a) => ids.slice(0, a).map((__, b): [number, number] => [b, a]))
    const [loss, second] = ask({ ...start('psvr-walk'), ids, links })
    expect(second!.document.name === 'How does speed affect delivery?').toBe(kept)
    expect(loss!.notes.join().includes('too many mobile nodes')).toBe(!kept)
  })

  it('never expose Phoenix or Simple Routing to loss, movement or a fault storm', () => {
    const titles = new Set(['Phoenix', 'Simple Routing'])
    const fragile = protocols.filter(({ title }) => titles.has(title)).map(({ name }) => name)
    expect(fragile).toHaveLength(2)
    for (const { title, document } of distinct(withFragile, [600])) {
      const { base, axes } = document
      const text = JSON.stringify([base.protocol, base.radio, base.mobility, base.events, axes])
      if (fragile.some((name) => text.includes(`"name":"${name}"`)))
        expect(text, title).not.toMatch(/"loss":(1|0\.)|radio\.loss|loss-burst|"storm"|speed_m_per_s/)
    }
  })

  it('leave the duration, the warm-up and the times of the traffic automatic', () => {
    for (const { title, document } of distinct(starts, [600])) {
      const { duration_s, warmup_s, workload } = document.base
      expect(JSON.stringify({ duration_s, warmup_s, workload }), title).not.toMatch(
        /duration_s|warmup_s|start_s|end_s/,
      )
    }
  })

  it('keep the subscribers of a workload', () =>
    expect(ask(start('a small workload'))[0]!.document.base['workload']).toMatchObject({ subscribers: 2 }))

  it('keep the subscriptions and the publications of every example', () => {
    const commands = (events: Scenario['events'] = [], command: string, until = Infinity): string[] =>
      events
        .filter((e) => e.do === command && (e.t ?? 0) <= until)
        .map((e) => JSON.stringify([e.node, e.channel, e.content]))
    for (const one of starts.filter(({ group }) => group === 'example'))
      for (const { document, notes } of ask(one).filter((q) => /loss|fastest/.test(q.document.name))) {
        const [own, asked] = [one.scenario.events, document.base.events]
        expect(notes.join(), one.title).not.toContain('nothing to deliver')
        // The commands of a single channel may have become a workload.
        const listed = (one.scenario['workload'] ? {} : (document.base['workload'] ?? {})) as Record<
          string,
          string[]
        >
        const channel = own?.find((e) => e.do === 'publish')?.channel
        const kept = (command: string, role: string): string[] => [
          ...commands(asked, command),
          ...(listed[role] ?? []).map((node) => JSON.stringify([node, channel, undefined])),
        ]
        expect(kept('subscribe', 'subscribers'), one.title).toEqual(
          expect.arrayContaining(commands(own, 'subscribe', 24)),
        )
        expect(new Set(kept('publish', 'publishers')), one.title).toEqual(new Set(commands(own, 'publish')))
      }
  })

  it('repeat the subscriptions of the moment of the fault, and name changed traffic', () => {
    const one = start('only a subscriber')
    const events: Scenario['events'] = [
      ...['1', '2'].map((node) => ({ t: 1, do: 'subscribe' as const, node, channel: 'a' })),
      { t: 5, do: 'unsubscribe', node: '1', channel: 'a' },
      { t: 9, do: 'fail-node', node: '7' },
      { t: 20, do: 'subscribe', node: '3', channel: 'a' },
    ]
    const { base } = healing({ ...one, scenario: { ...one.scenario, events } }).document
    expect(base.events?.filter((e) => e.do === 'subscribe')).toMatchObject([{ node: '2', channel: 'a' }])
    expect(base.name).toBe('node 7 fails, with changed traffic')
  })

  it('choose rivals that can carry the channels and wildcards of the run', () => {
    const one = start('only a subscriber')
    const rivals = (protocol: Scenario['protocol'], channel: string) => {
      const events: Scenario['events'] = [{ t: 1, do: 'subscribe', node: '3', channel }]
      const scenario = { ...one.scenario, protocol, events }
      const axes = healing({ ...one, scenario }).document.axes as ListAxis[]
      return axes.find(({ path }) => path === 'protocol')!.values as Scenario['protocol'][]
    }
    const many = rivals({ name: 'psvr', params: { channels: 12 } }, 'a')
    expect(many.map(({ params }) => params?.['channels'])).toEqual([12, 12, 12])
    const matching = rivals({ name: 'mft' }, 'a/#').map(({ name }) => protocols.find((p) => p.name === name)!)
    expect(matching.map(({ by_content }) => by_content)).toEqual([true, true, true])
  })

  it.each([
    ['mft', ['y']],
    ['psvr2', [...Array.from({ length: 20 }, () => 'y'), 'x']],
  ])('generate traffic if no publication that %s repeats has a subscriber', (name, channels) => {
    const one = start('only a subscriber')
    const events: Scenario['events'] = [
      ...['1', '2', '3', '4', '5', '6', '7'].map((node) => ({
        t: 1,
        do: 'subscribe' as const,
        node,
        channel: 'x',
      })),
      ...channels.map((channel, k) => ({
        t: 9,
        do: 'publish' as const,
        node: '0',
        channel: channel === 'y' ? `y${k}` : channel,
      })),
    ]
    const { base } = ask({ ...one, scenario: { ...one.scenario, protocol: { name }, events } })[0]!.document
    expect(base['workload']).toMatchObject({ publishers: 1, subscribers: { share: 1 } })
  })

  it('give Hash the time to heal that it needs when the broker of its topic fails', () => {
    const { document } = healing(start('hash-brokers'))
    const axis = document.axes[0] as ListAxis
    const own = { ...axis, values: axis.values.slice(0, 1), labels: ['Hash'] }
    const alone = { ...document, axes: [own], repetitions: 1, method: 'interpreted' as const }
    const [result] = engine<{ rows: Row[] }[]>('simulate', [alone])
    // The example heals in 25 s. The failure of a router that is no broker heals in 4 s.
    expect(result?.rows[0]?.['healed_s']).toBeGreaterThan(15)
  })

  it('are small for a plug-in without services, judges and compiled code', () => {
    const one = { ...start('token-ring'), judged: false }
    const plugIn = { ...protocols.find(({ name }) => name === 'token-ring')!, compiled: false }
    expect(ask(one, 1, plugIn).map(({ document }) => document)).toMatchObject([
      { name: 'How does cost grow with size?' },
      { name: 'How does cost change with density?' },
    ])
  })

  it('repeat the latest fault on the network as it was then', () => {
    const one = start('a cut after ten minutes')
    const [first, second] = [50, 590].map((t, i) => ({ t, do: 'fail-node' as const, node: `${i}` }))
    const twice = { ...one, scenario: { ...one.scenario, events: [first!, second!] } }
    const { name, base } = healing(twice).document
    expect(name).toBe('Which protocol heals fastest after this fault?')
    expect(base.events).toMatchObject([{ node: '0', t: 0 }, { node: '1' }])
    expect(base.name).toContain('after 1 earlier change')
    expect(healing(twice).notes.join()).toMatch(
      /earlier changes take place at the start of each run: .*0 fails/,
    )
    expect(base.events?.[1]?.t).toBeLessThan(120)
    expect(healing(twice, 100).document.base.events).toMatchObject([{ node: '0' }])
  })

  it.each(['shen-loss', 'leases', 'old-candidate'])(
    'do not call a wider corruption than that of %s "this fault"',
    (title) => expect(healing(start(title)).document.name).toMatch(/after a corruption of all variables\?$/),
  )

  it('compare the protocols of a comparison', () =>
    expect(healing(start('a comparison')).document.axes).toMatchObject([
      { values: [{ name: 'psvr2' }, { name: 'aodv' }, { name: 'sf' }] },
    ]))

  it.each([
    ['psvr2', /adds a publisher and \d subscribers.*no fault yet/],
    ['only a subscriber', /adds a publisher\./],
    ['munich', /too large/],
    ['a single node', /has no links/],
    ['a lossy radio', /radio is ideal/],
    ['Phoenix on a lossy radio', /loss can cause a message storm in Phoenix/],
    ['Phoenix in a storm', /message storm in Phoenix, so the sweep switches off/],
    ['a loss burst beside Phoenix', /message storm in Phoenix, so the sweep switches off/],
    ['shen-loss', /All variables are corrupted/],
    ['lasting loss', /cannot be repeated/],
  ])('have a note on what they add or change for %s', (title, note) =>
    expect(
      ask(start(title))
        .flatMap(({ notes }) => notes)
        .join(' '),
    ).toMatch(note),
  )
})

const LEVEL = process.env['RINGCAST_QUESTIONS'] ?? ''
const simulated = starts.filter(({ group, title }) =>
  LEVEL
    ? LEVEL === 'complete' || group === 'example' || group === 'protocol'
    : ['psvr-fig5', 'a comparison', 'token-ring', 'psvr-walk', 'passenger'].includes(title),
)

/**
 * Shrinks a sweep to two seeds and two points: the ends of the axis, or the two smallest networks. All compared
 * protocols remain.
 */
function reduced(document: SweepDocument): SweepDocument {
  const axis = document.axes[0] as ListAxis
  const ends = axis.path === 'topology.n' ? axis.values.slice(0, 2) : [axis.values[0]!, axis.values.at(-1)!]
  const axes = document.compare ? document.axes : [{ ...axis, values: ends }]
  return { ...document, axes, repetitions: 2, method: 'interpreted' }
}

const average = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0) / values.length
const number = (text = ''): number => Number(text.replaceAll(',', ''))
/** Whether the mean is more than 1.96 standard errors above 0, which every 95 % interval that excludes 0 implies. */
function clearlyPositive(values: readonly number[]): boolean {
  const mean = average(values)
  const variance = average(values.map((x) => (x - mean) ** 2)) / (values.length - 1)
  return mean > 1.96 * Math.sqrt(variance)
}
const closeTo = (shown: number, value: number): boolean =>
  Math.abs(shown - value) <= 0.006 * Math.abs(value) + 1e-3

/**
 * Asserts that a verdict on healing agrees with the runs. `points` has each point's values, with null for a run
 * without a value.
 */
function checkHealing(
  { headline, cells: [cell] }: Decision,
  labels: readonly string[],
  points: readonly (number | null)[][],
): void {
  const always = labels.flatMap((label, i) =>
    points[i]!.includes(null) ? [] : { label, times: points[i] as number[] },
  )
  const [best, ...others] = always.toSorted((a, b) => average(a.times) - average(b.times))
  if (!best) return expect(cell!.verdict).toBe('nobody')
  expect(cell!.contenders.map((k) => labels[k])).toContain(best.label)
  if (cell!.verdict !== 'winner') return expect(headline).not.toContain('wins')
  const ahead = others
    .filter(({ label }) => label === labels[cell!.runner_up ?? -1])
    .every(({ times }) => clearlyPositive(times.map((t, seed) => t - best.times[seed]!)))
  expect([ahead, closeTo(cell!.results[0]!.mean.value!, average(best.times))]).toEqual([true, true])
}

/** Asserts that a headline about a trend agrees with the means of the runs, multiplied by `scale`. */
function checkTrend(headline: string, scale: number, points: readonly (number | null)[][]): void {
  const unhealed = points.flat().filter((value) => value === null).length
  if (headline.includes('did not heal'))
    return expect(headline).toContain(`: ${unhealed} of ${points.flat().length} runs`)
  const means = points.map((values) => scale * average(values.filter((value) => value !== null)))
  const [first, last, lowest, highest] = [means[0]!, means.at(-1)!, Math.min(...means), Math.max(...means)]
  const [, way, from, to] = /(rise|fall|move)s? (?:from|between) ([\d.,]+)\D+([\d.,]+)/.exec(headline) ?? []
  const [, extreme, value] = /(lowest|highest) with .*: ([\d.,]+)/.exec(headline) ?? []
  if (way) {
    const [a, b] = way === 'move' ? [lowest, highest] : [first, last]
    expect([closeTo(number(from), a), closeTo(number(to), b), a > b]).toEqual([true, true, way === 'fall'])
  } else if (extreme) expect(closeTo(number(value), extreme === 'lowest' ? lowest : highest)).toBe(true)
  else if (headline.includes('hardly change')) expect(highest - lowest).toBeLessThanOrEqual(0.1 * highest)
  else expect(headline).toMatch(/^It is not yet clear how/)
}

describe('a ready question gets a chart that varies, and a true headline', () => {
  const cases = distinct(simulated, [600]).map(({ title, document }, i) => {
    return [title, LEVEL === 'complete' ? document : reduced(document), i] as const
  })
  let results: {
    rows: Row[]
    summary: SweepSummary
    decisions: Record<string, Decision>
    dims: Dimension[]
  }[] = []
  beforeAll(() => {
    results = engine(
      'simulate',
      cases.map(([, document]) => document),
    )
  }, 7_200_000)

  it.each(cases)('%s', (_, document, i) => {
    const { rows, summary, decisions, dims } = results[i]!
    expect(rows.flatMap(({ error }) => error ?? [])).toEqual([])
    const axis = document.axes[0] as ListAxis
    const { view, headline } = pageOf(document, dims, summary)
    const { name } = document
    const metric = /deliver/.test(name)
      ? 'delivery_ratio'
      : /heal/.test(name)
        ? 'healed_s'
        : 'all_transmissions'
    expect([view.x, view.metric]).toEqual([axis.path, metric])
    const points = axis.values.map((_value, k) =>
      rows.filter(({ point }) => point === k).map((row) => row[metric] as number | null),
    )
    expect(points.flat().some((value) => value !== null)).toBe(true)
    // Variants of one protocol may differ only in how they forward, and then heal equally fast.
    const rivals = document.compare ? axis.values.map((x) => (x as { name: string }).name) : axis.values
    if (new Set(rivals).size > 1) expect(new Set(points.map(String)).size).toBeGreaterThan(1)
    const total = (k: number, column: string): number =>
      sumBy(rows, (row) => (row['point'] === k ? Number(row[column]) : 0))
    const reaches = points.map((_values, k) => total(k, 'received') / total(k, 'subscribed') || 0)
    // A value that reaches clearly fewer subscribers cannot win, like a value that does not always heal.
    const ranked = points.map((values, k) => (reaches[k]! < 0.9 * Math.max(...reaches) ? [null] : values))
    if (document.compare) checkHealing(decisions[metric]!, axis.labels!, ranked)
    else
      checkTrend(headline.replace(/, while the reach .*/, ''), metric === 'delivery_ratio' ? 100 : 1, points)
  })
})
