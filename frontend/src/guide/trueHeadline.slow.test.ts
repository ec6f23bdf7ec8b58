/** The headline and the sentences at each second of real runs, against their documents and their final reports. */
import { describe, expect, it } from 'vitest'
import { addSample } from '../run/frames'
import { DeliveryRatio } from '../run/measures/deliveryRatio'
import { factsOf, headlineOf } from '../run/measures/headline'
import { divideLayers } from '../run/measures/healing'
import { replayStopwatch } from '../run/measures/history'
import { summarise } from '../run/measures/summary'
import { columnOf, createCurves, createFlights, createState } from '../run/model'
import type { Scenario } from '../run/scenario'
import { worldOf } from '../run/worldFixture'
import { printedBy } from '../util/pythonFixture'
import type { Protocol, Publication, Reached, RunState } from '../wire/messages.gen'
import { publicationSentence } from './publicationSentence'
import { kindOf, stateSentences } from './sentences'
import { wrongSentences } from './wrongSentences'

interface Moment {
  t: number
  columns: Record<string, number[]> & { flags: number[] }
  state: RunState
  publications: Publication[]
  reached: Reached
}
interface Case {
  title: string
  scenario: Scenario
  protocol: Protocol
  layers: string[]
  samples: [number, number[]][]
  moments: Moment[]
  /** The times of the publications that some subscriber never got. */
  lost: number[]
}

const cases = printedBy('tests.backend.live.headlines_at_moments') as Case[]

function pageAt({ scenario, protocol, layers, samples }: Case, moment: Moment) {
  const { t, columns, publications } = moment
  const ids = columns.flags.map((_, v) => String(v))
  const [state, curves] = [createState(ids.length, 0), createCurves(layers)]
  state.t = t
  for (const [name, values] of Object.entries(columns)) state[columnOf(name)!].set(values)
  for (const [time, wrong] of samples) if (time <= t) addSample(curves, time, Int32Array.from(wrong))
  Object.assign(state.healing, divideLayers(layers, protocol))
  const watch = replayStopwatch(
    curves,
    scenario.events ?? [],
    t,
    { name: (id) => id, indexOf: () => -1 },
    0,
    moment.state.measured_at,
  )
  const model = { world: worldOf(ids, []), state, curves, flights: createFlights(1), columns: [], frame: 0 }
  const summary = summarise(model, protocol.layers, [], watch.read())
  const deliveryRatio = new DeliveryRatio()
  deliveryRatio.restart(moment.reached)
  const lane = deliveryRatio.at(t)
  const measures = { shownRatio: deliveryRatio, delivery: lane ?? deliveryRatio.why(t) }
  const headline = headlineOf(factsOf(summary, { ...moment, scenario, measures }))
  const sentences = [
    ...stateSentences(
      summary,
      { ...kindOf(protocol, false), byQuality: moment.state.by_quality },
      moment.state.outlook,
      headline.topic,
      wrongSentences,
    ),
    ...publications.slice(-1).map((p) => publicationSentence(p)),
  ]
  const missedInLane = lane ? lane.expected - lane.reached - lane.onItsWay - lane.kept : 0
  const showsMiss = sentences.some(({ glyph }) => glyph === 'missed') || missedInLane > 0
  return { t, ...headline, showsMiss, ticked: sentences.some(({ glyph }) => glyph === 'ok') }
}

const seen = new Map(cases.map((one) => [one.title, one.moments.map((moment) => pageAt(one, moment))]))
const wordsOf = (title: string, from: number, to: number): string[] => [
  ...new Set(seen.get(title)!.flatMap(({ t, word }) => (t > from && t < to ? [word] : []))),
]

describe.each(cases)('$title', ({ title, lost }) => {
  it('is not green beside a miss, and its sentences agree', () => {
    for (const { t, topic, showsMiss, ticked } of seen.get(title)!) {
      const isMissed = showsMiss || lost.some((at) => t > at + 1 && t < at + 60)
      expect([t, ticked, isMissed && topic === 'correct']).toEqual([t, topic === 'correct', false])
    }
  })
})

describe.each(['psvr', 'psvr2', 'flooding', 'shen'])('%s', (title) => {
  // The top layer of flooding has no judge.
  const calm = title === 'flooding' ? 'Neighbourhood correct' : 'All correct'
  it('follows the story of the document', () => {
    expect(wordsOf(title, 44, 49)).toEqual([calm])
    expect(wordsOf(title, 90, 110)).toEqual(['Delivery missed'])
    expect(wordsOf(title, 110, 120)).toEqual([calm])
    expect(wordsOf(title, 120, 150)).not.toContain(calm)
    expect(wordsOf(title, 148, 150)).toEqual(['Isolated node'])
    expect(wordsOf(title, 185, 190)).toEqual([calm])
  })
})

it.each(['psvr', 'psvr2', 'shen'])(
  '%s says that a subscription or an unsubscription is spreading',
  (title) => {
    expect(wordsOf(title, 30, 44)).toEqual(['Subscription spreading', 'All correct'])
    expect(wordsOf(title, 190, 191)).toEqual(['Unsubscription spreading'])
  },
)

it('says that links are measured, and never calls a connected network split meanwhile', () => {
  const words = wordsOf('quality', 0, 60)
  expect([words[0], words.at(-1)]).toEqual(['Measuring links', 'All correct'])
  expect(seen.get('quality')!.findLast(({ t }) => t < 60)?.detail).toBe('after the start')
  expect(wordsOf('quality', 0, 22)).toEqual(['Measuring links'])
  expect(words.filter((word) => /Isolated|Partitions/.test(word))).toEqual([])
})

it('is never green in a failing run of the checker', () => {
  const words = wordsOf('counterexample', 0, Infinity)
  expect(words).toContain('Counterexample')
  expect(words).not.toContain('All correct')
})
