/** Checks the story of real runs of every protocol after every kind of fault against the outcome of these runs. */
import { describe, expect, it } from 'vitest'
import type { Scenario, ScenarioEvent } from '../run/scenario'
import { printedBy } from '../util/pythonFixture'
import { faultsOf, mainText, sceneAt, statusText, type Moment, type Recorded } from './sceneFixture'
import { tell } from './tell'

interface Case extends Pick<Recorded, 'samples'> {
  kind: string
  events: ScenarioEvent[]
  moments: Moment[]
  heals: boolean
}
interface Variant extends Pick<Recorded, 'protocol' | 'layers'> {
  title: string
  cases: Case[]
}

const variants = printedBy('tests.backend.live.faults_played_on') as Variant[]

const seen = variants.flatMap((variant) =>
  variant.cases.flatMap(({ kind, heals, events, samples, moments }) =>
    moments.flatMap((moment) =>
      [true, false].map((own) => {
        const recorded = { ...variant, samples, scenario: { events } as Scenario }
        const scene = sceneAt(recorded, moment, own ? 0 : Infinity)
        const story = tell(scene)
        const isCorrect = !samples.findLast(([t]) => t <= moment.t)?.[1].some(Boolean)
        const words = { main: mainText(story), text: statusText(story) }
        return { of: variant.title, kind, heals, own, isCorrect, topic: scene.topic, story, ...words }
      }),
    ),
  ),
)
const promising = seen.filter(({ main }) => main.endsWith(' yet.'))

describe('after each kind of fault', () => {
  it('the story is grammatical, and says "you" only of the viewer’s commands', () => {
    expect([...new Set(seen.flatMap(({ story }) => faultsOf(story)))]).toEqual([])
    expect(seen.filter(({ own, main }) => own !== /\byour?\b/i.test(main))).toEqual([])
  })

  it('the network is said to have healed only while the engine finds no wrong variable', () => {
    const healed = seen.filter(({ story }) => story.main.verdict?.tone === 'correct')
    expect(healed.length).toBeGreaterThan(100)
    expect(healed.filter(({ isCorrect }) => !isCorrect)).toEqual([])
  })

  it('the story says "Not healed yet" only of runs that heal', () => {
    expect(promising.length).toBeGreaterThan(200)
    expect(promising.filter(({ heals }) => !heals)).toEqual([])
  })

  it('a protocol that stabilises is never called damaged', () => {
    const stabilising = variants.filter(
      ({ title, protocol }) => protocol.stabilises && title === protocol.name,
    )
    const titles = new Set(stabilising.map(({ title }) => title))
    expect(
      seen.filter(
        ({ of, main, text }) => titles.has(of) && /does not promise|longer than it should/.test(main + text),
      ),
    ).toEqual([])
  })

  it.each(['simple-routing', 'phoenix', 'sf', 'sb renewal=never'])(
    'for %s, the story says why the state stays wrong',
    (title) => {
      const stuck = seen.filter(
        ({ of, heals, topic }) => of === title && !heals && !['correct', 'partitions'].includes(topic),
      )
      expect(stuck.length).toBeGreaterThan(4)
      for (const { text } of stuck) expect(text).toMatch(/does not promise to repair that\. .*\w/)
    },
  )

  it('the second line says "has healed" only of runs that are correct', () => {
    const healed = seen.filter(({ text }) => text.includes('has healed'))
    expect(new Set(healed.map(({ isCorrect }) => isCorrect))).toEqual(new Set([true]))
  })

  it('the story never speaks of nodes noticing a corruption', () =>
    expect(seen.filter(({ kind, text }) => kind === 'corruption' && text.includes('noticed'))).toEqual([]))
})
