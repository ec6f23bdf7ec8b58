/** The page's words about real runs of every protocol, against what becomes of these runs. */
import { describe, expect, it } from 'vitest'
import { divideLayers } from '../run/measures/healing'
import { replayStopwatch } from '../run/measures/history'
import { summarise } from '../run/measures/summary'
import { columnOf, createCurves, createFlights, createState } from '../run/model'
import type { ScenarioEvent } from '../run/scenario'
import { worldOf } from '../run/worldFixture'
import { addSample } from '../run/frames'
import { printedBy } from '../util/pythonFixture'
import type { Outlook, Protocol } from '../wire/messages.gen'
import { headlineOf } from '../run/measures/headline'
import { quietFacts } from '../run/measures/headlineFixture'
import { kindOf, stateSentences } from './sentences'
import { wrongSentences } from './wrongSentences'

interface Moment {
  t: number
  columns: Record<string, number[]> & { flags: number[] }
  outlook: Outlook | null
}
interface Case {
  kind: string
  events: ScenarioEvent[]
  samples: [number, number[]][]
  moments: Moment[]
  heals: boolean
}
interface Variant {
  title: string
  protocol: Protocol
  layers: string[]
  cases: Case[]
}

const variants = printedBy('tests.backend.live.faults_played_on') as Variant[]

function pageAt({ protocol, layers }: Variant, { events, samples }: Case, { t, columns, outlook }: Moment) {
  const ids = columns.flags.map((_, v) => String(v))
  const [state, curves] = [createState(ids.length, 0), createCurves(layers)]
  for (const [name, values] of Object.entries(columns)) state[columnOf(name)!].set(values)
  for (const [time, wrong] of samples) if (time <= t) addSample(curves, time, Int32Array.from(wrong))
  Object.assign(state.healing, divideLayers(layers, protocol))
  const watch = replayStopwatch(curves, events, t, { name: (id) => id, indexOf: () => -1 }).read()
  const model = { world: worldOf(ids, []), state, curves, flights: createFlights(1), columns: [], frame: 0 }
  const summary = summarise(model, protocol.layers, [], watch)
  const { topic, word } = headlineOf(quietFacts(summary, outlook))
  const sentences = stateSentences(
    summary,
    kindOf(protocol, summary.clients > 0),
    outlook,
    topic,
    wrongSentences,
  )
  return {
    topic,
    word,
    text: sentences.flatMap(({ text, more }) => [text, more ?? '']).join(' '),
  }
}

const seen = variants.flatMap((variant) =>
  variant.cases.flatMap((one) =>
    one.moments.map((moment) => ({
      of: variant.title,
      kind: one.kind,
      heals: one.heals,
      ...pageAt(variant, one, moment),
    })),
  ),
)
const promising = seen.filter(({ word }) => /^Healing|^Updating|spreading$/.test(word))

describe('after each kind of fault', () => {
  it('the page says "Healing" only of runs that heal', () => {
    expect(promising.length).toBeGreaterThan(200)
    expect(promising.filter(({ heals }) => !heals)).toEqual([])
  })

  it('a protocol that stabilises is never called damaged', () => {
    const stabilising = variants.filter(
      ({ title, protocol }) => protocol.stabilises && title === protocol.name,
    )
    const titles = new Set(stabilising.map(({ title }) => title))
    expect(seen.filter(({ of, word }) => titles.has(of) && /Damaged|Still wrong/.test(word))).toEqual([])
  })

  it.each(['simple-routing', 'phoenix', 'sf', 'sb renewal=never'])('%s says why it stays wrong', (title) => {
    const stuck = seen.filter(
      ({ of, heals, topic }) => of === title && !heals && !['correct', 'partitions'].includes(topic),
    )
    expect(stuck.length).toBeGreaterThan(4)
    for (const { text } of stuck) expect(text).toMatch(/does not promise to repair that\. \w/)
  })

  it('"healed" is said of runs that are correct without a promise', () => {
    const healed = seen.filter(({ text }) => text.includes('has healed'))
    expect(new Set(healed.map(({ word }) => word))).toEqual(new Set(['All correct']))
  })

  it('nobody has anything to notice after a corruption', () =>
    expect(seen.filter(({ kind, text }) => kind === 'corruption' && text.includes('noticed'))).toEqual([]))
})
