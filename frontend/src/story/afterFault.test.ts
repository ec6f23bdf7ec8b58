/** Tests the three places of the story after a fault, and the headline of compared runs. */
import { describe, expect, it } from 'vitest'
import type { Facts } from '../run/measures/headline'
import { quietFacts } from '../run/measures/headlineFixture'
import { readingAfter } from '../run/measures/readingFixture'
import type { Reading } from '../run/measures/stopwatch'
import type { Summary } from '../run/measures/summary'
import { publicationOf, type Fates } from '../run/publicationFixture'
import type { ScenarioEvent } from '../run/scenario'
import type { Outlook, Publication, RepairSteps, Why } from '../wire/messages.gen'
import { deedsOf } from './deeds'
import { belowText, spokenText } from './plainStory'
import { repairLayout } from './repairLayout'
import type { ComparedRun, Scene } from './scene'
import { faultsOf, mainText, repairOf, sceneWith, statusText, stepsOf } from './sceneFixture'
import { tell } from './tell'

const CUT: ScenarioEvent = { do: 'fail-link', t: 60, link: ['e', 'c'] }
const cause = { t: 60, subject: 'e – c', past: 'failed', effect: 'fault' } as const
const [HEALING, HEALED] = [readingAfter(cause, null), readingAfter(cause, 90.4)]
const RELAPSED: Reading = { ...HEALED, phase: 'relapse', wrong_since_s: 100 }
const PROMISED: Outlook = { state: 'promised', reason: '', damage: ['links'] }
const PHRASES = Object.entries({
  neighbourhood: 'Update the neighbours',
  tree: 'Repair the tree',
  ring: 'Renumber the ring',
  pubsub: 'Update the routes',
}).map(([layer, phrase]) => ({ layer, phrase, timers: [] }))
const took = (...layers_s: number[]): Partial<RepairSteps> => ({ healing: { layers_s, correct_s: 0 } })

interface Setting {
  steps?: Partial<RepairSteps>
  facts?: Partial<Facts>
  summary?: Partial<Summary>
  events?: ScenarioEvent[]
  wrong?: string[]
  scene?: Partial<Scene>
}

function at(t: number, stopwatch: Reading, setting: Setting = {}): Scene {
  const { events = [CUT], wrong: ids = ['e', 'c'], scene = {} } = setting
  const wrong = stopwatch.phase === 'legitimate' ? 0 : ids.length
  const layers = PHRASES.map(({ layer: name }) => ({
    name,
    title: name,
    wrong,
    since: null,
    sign: 'ok' as const,
  }))
  const counts = { alive: 6, joined: 6, subscribers: 2, clients: 0, links: 6, learning: 0, lost: 0 }
  const parts = [{ size: 6, wrong, since: null }]
  const summary = { ...counts, t, wrong, checked: true, layers, parts, stopwatch, ...setting.summary }
  const facts = { ...quietFacts(summary, PROMISED), ...setting.facts }
  const steps = stopwatch.phase === 'unjudged' ? null : { ...stepsOf(stopwatch), ...setting.steps }
  const repair = { ...repairOf(steps, scene.publications ?? []), phrases: PHRASES, wrong: ids }
  return sceneWith(facts, { deeds: deedsOf(events, Infinity), repair, ...scene })
}
const headline = (...args: Parameters<typeof at>): string => mainText(tell(at(...args)))
const step = (...args: Parameters<typeof at>): string[] => {
  const { lead, text } = tell(at(...args)).status
  return [lead, text]
}
const sent = (number: number, t: number, fates: Fates): Publication => publicationOf(fates, { number, t })

describe('the first place', () => {
  it('names the fault and its age, and says whether the network has healed', () => {
    expect(headline(61.5, HEALING)).toBe('The link e–c failed 1.5 s ago. Not healed yet.')
    expect(headline(95.5, HEALED)).toBe('The link e–c failed 35.5 s ago. Healed in 30.4 s.')
    expect(headline(102.2, RELAPSED)).toBe('The link e–c failed 42.2 s ago. A relapse began 2.2 s ago.')
    expect(headline(60, HEALING, { scene: { deeds: deedsOf([CUT], 0) } })).toBe(
      'You cut e–c. Not healed yet.',
    )
  })

  it('marks a time that is not final, and withdraws it as soon as a frame shows errors', () => {
    const open = { ...HEALED, final: false }
    expect(headline(91, open)).toContain('Healed in 30.4 s (not final yet).')
    expect(headline(91, open, { summary: { wrong: 2 } })).toContain('Not healed yet.')
    expect(headline(91, HEALED, { summary: { wrong: 2 } })).toContain('Healed in 30.4 s.')
  })

  it('rounds the healing time to the interval of the samples', () =>
    expect(headline(95, HEALED, { steps: { sample_s: 5 } })).toContain('Healed in 30 s.'))

  it('never calls a protocol healed that is not wholly judged, or a network that is partitioned', () => {
    const parts = [4, 2].map((size) => ({ size, wrong: 0, since: null }))
    for (const reading of [HEALING, HEALED, RELAPSED]) {
      const story = tell(at(105, reading, { summary: { judgedUpTo: 'Tree' } }))
      expect(`${mainText(story)} ${belowText(story)}`).not.toMatch(/heal/i)
    }
    expect(headline(95, HEALED, { summary: { parts } })).toContain('Correct again in 30.4 s.')
  })

  it('gives no verdict without judges', () =>
    expect(headline(65, { ...HEALING, phase: 'unjudged' })).toBe('The link e–c failed 5.0 s ago.'))

  it('counts from the end of a burst, and calls nothing healed while the burst lasts', () => {
    const events: ScenarioEvent[] = [{ ...CUT, do: 'loss-burst', loss: 0.5, duration_s: 40 }]
    expect(headline(95, HEALED, { events })).toBe(
      'The link e–c became lossy 35.0 s ago. No errors at the moment.',
    )
    expect(headline(115, readingAfter(cause, 112, { counted_from_s: 100 }), { events })).toBe(
      'The loss burst on the link e–c ended 15.0 s ago. Healed in 12.0 s.',
    )
  })

  it('keeps the age apart from a duration at the end of the clause', () => {
    const events: ScenarioEvent[] = [{ do: 'delay-message', t: 60, from: 'e', to: 'c', by_s: 2 }]
    expect(headline(61.5, HEALING, { events })).toContain('was held for 2 s, 1.5 s ago.')
  })

  it('says that the time of a storm counts from its last fault', () => {
    const events: ScenarioEvent[] = [{ do: 'storm', t: 60, duration_s: 20 }]
    expect(headline(100, readingAfter(cause, 90, { counted_from_s: 77 }), { events })).toBe(
      'A fault storm began 40.0 s ago. Healed 13.0 s after its last fault.',
    )
  })

  it('describes the time shown after rewinding', () => {
    const story = tell(
      at(61.5, HEALING, { scene: { playback: { playing: false, speed: 1, present: 95.5 } } }),
    )
    expect([mainText(story), story.past]).toEqual([headline(61.5, HEALING), '34.0 s in the past'])
  })
})

describe('the second place', () => {
  it.each([
    [0, 'Step 1 of 4: Update the neighbours', 'Nodes e and c have not noticed the cut yet.'],
    [1, 'Step 2 of 4: Repair the tree', 'Nodes e and c have a wrong view of the tree.'],
    [2, 'Step 3 of 4: Renumber the ring', 'Nodes e and c have yet to learn the new positions on the ring.'],
    [3, 'Step 4 of 4: Update the routes', 'Nodes e and c have wrong routes.'],
  ])('says how the nodes are wrong in layer %d', (current, ...texts) =>
    expect(step(65, HEALING, { steps: { current } })).toEqual(texts),
  )

  it('says that a step has returned, and then blames no cut', () =>
    expect(step(65, HEALING, { steps: { returned: true }, wrong: [...'abcdef'] })).toEqual([
      'Back at step 1 of 4: Update the neighbours',
      'All 6 nodes have a wrong list of neighbours.',
    ]))

  it('names the longest step of a healed network, and the new link of its tree', () =>
    expect(
      step(95, HEALED, { steps: took(3.6, 0.9, 3.1, 22.8), scene: { newTreeLinks: [['c', 'd']] } }),
    ).toEqual([
      'All 6 nodes are correct',
      'Step 4 (Update the routes) took longest: 22.8 s. The tree now uses c–d.',
    ]))

  it('keeps the healing time during a relapse', () =>
    expect(step(102, RELAPSED, { steps: { relapses: 2 } })[1]).toContain(
      'This is the 2nd relapse since the repair, which took 30.4 s.',
    ))

  it('shows the outlook of a network that may not heal', () => {
    const outlook: Outlook = { ...PROMISED, state: 'unpromised', reason: 'Nothing renews a route.' }
    const story = tell(at(65, HEALING, { facts: { outlook } }))
    expect(mainText(story)).toMatch(/Not healed\.$/)
    expect(statusText(story)).toContain('does not promise to repair that. Nothing renews a route.')
  })

  it('says that the fault hit a wrong network, and lists the earlier fault', () => {
    const events: ScenarioEvent[] = [CUT, { do: 'fail-node', t: 63, node: 'a' }]
    const reading = readingAfter(cause, null, { counted_from_s: 63, more: 1 })
    const story = tell(at(65, reading, { events, steps: { was_wrong: true } }))
    expect(mainText(story)).toBe('Node a failed 2.0 s ago. Not healed yet.')
    expect(story.status.text).toBe(
      'Nodes e and c have a wrong list of neighbours. The network was already wrong at the fault.',
    )
    expect(story.status.details).toEqual(['The link e–c failed, then node a failed.'])
  })
})

describe('the third place', () => {
  const [BEFORE, MISSED] = [
    sent(1, 59, { arrived: ['a', 'b'] }),
    sent(2, 61, { arrived: ['b'], missed: ['a'] }),
  ]
  const LATER = [BEFORE, MISSED, sent(3, 73, { missed: ['a', 'b'] }), sent(4, 79, { arrived: ['a', 'b'] })]
  const place = (t: number, reading: Reading, scene: Partial<Scene>) =>
    tell(at(t, reading, { scene })).places?.publication

  it('names a cause only if the server has explained the miss', () => {
    const publications = [BEFORE, MISSED]
    expect(tell(at(62, HEALING, { scene: { publications } })).main.asks).toBe(2)
    expect(place(62, HEALING, { publications })).toMatchObject({
      lead: '1 of 2 reachable subscribers missed the latest publication',
      text: 'Node a missed it.',
      link: { label: 'Why?', publication: 2 },
    })
    const [sentence, text] = ['Node a missed the publication after the cut.', 'The copy to node c is lost.']
    const told = (confirmed: boolean): string | undefined => {
      const why = {
        cause: { subscriber: 'a', sentence, confirmed, steps: [{ text }], deciding_step: 0 },
      } as Why
      return place(62, HEALING, { publications, answers: new Map([[2, why]]) })?.text
    }
    expect([told(true), told(false)]).toEqual([`Node a missed it. ${text}`, sentence])
  })

  it('says both if everybody receives before the network has healed', () =>
    expect(place(80, HEALING, { publications: LATER })).toMatchObject({
      lead: 'Both subscribers got the latest publication',
      text: 'It arrived although nodes are still wrong. The last miss was 13.0 s after the fault.',
    }))

  it('says when the last delivery was missed once the network has healed', () =>
    expect(place(95, HEALED, { publications: LATER })).toMatchObject({
      text: '3 deliveries were missed, the last 13.0 s after the fault.',
      link: { label: 'Why?', publication: 3 },
    }))

  it('does not take a publication from before the fault as a sign of health', () =>
    expect(place(62, HEALING, { publications: [BEFORE] })?.text).toBe('It was published before the fault.'))

  it('dates a miss from before the fault, and a miss that the healing has outdated', () => {
    expect(place(62, HEALING, { publications: [sent(1, 59, { missed: ['a'] })] })?.text).toBe(
      'It was published before the fault. Node a missed it.',
    )
    expect(place(95, HEALED, { publications: [MISSED] })?.text).toBe(
      'The last miss was 1.0 s after the fault. Node a missed it.',
    )
  })

  it('says that everything counts from the latest fault of a storm', () => {
    const events: ScenarioEvent[] = [{ do: 'storm', t: 50, duration_s: 20 }]
    const told = (reading: Reading, publications: Publication[]): string => {
      const story = tell(at(95, reading, { events, steps: { was_wrong: true }, scene: { publications } }))
      return `${mainText(story)} ${story.status.text} ${story.places?.publication?.text}`
    }
    expect(told(readingAfter(cause, 60), [BEFORE])).toBe(
      'A fault storm began 45.0 s ago. Nothing to repair after its last fault. ' +
        'The network was already wrong at the latest fault. It was published before the latest fault.',
    )
    expect(told(HEALED, LATER)).toMatch(/fault\. The last miss was 13.0 s after the latest fault\.$/)
  })

  it('counts the subscribers that are out of reach separately', () =>
    expect(
      place(95, HEALED, { publications: [sent(1, 94, { arrived: ['a'], 'out-of-reach': ['b'] })] }),
    ).toMatchObject({
      lead: 'The only reachable subscriber got the latest publication',
      text: '1 subscriber was out of reach.',
    }))

  it('is announced with the first miss, and not with every step or publication', () => {
    const keyAt = (t: number, current: number, k: number): string =>
      tell(at(t, HEALING, { steps: { current }, scene: { publications: LATER.slice(0, k) } })).main.key
    expect(new Set([keyAt(62, 0, 2), keyAt(74, 2, 3), keyAt(80, 3, 4)]).size).toBe(1)
    expect(keyAt(60.5, 0, 1)).not.toBe(keyAt(62, 0, 2))
    expect(spokenText(tell(at(62, HEALING, { scene: { publications: [MISSED] } })))).toBe(
      'The link e–c failed 2.0 s ago. Not healed yet. Step 1 of 4: Update the neighbours. 1 of 2 reachable subscribers missed the latest publication.',
    )
  })

  it('is grammatical for every outcome', () => {
    const states = ['arrived', 'missed', 'on-its-way', 'kept', 'out-of-reach'] as const
    const stories = states.flatMap((one) =>
      states.flatMap((other) =>
        [[], ['b'], [...'bcdef']].map((ids) =>
          tell(at(80, HEALING, { scene: { publications: [sent(1, 79, { [other]: ids, [one]: ['a'] })] } })),
        ),
      ),
    )
    expect(stories.flatMap(faultsOf)).toEqual([])
  })
})

describe('compared runs', () => {
  const FAST = readingAfter(cause, 64.3)
  const failed = (in_tree: boolean): Partial<RepairSteps> => ({ failed: { what: 'link', in_tree } })
  const runOf = (title: string, reading: Reading, setting: Setting = {}): ComparedRun => {
    const { facts, repair } = at(95.5, reading, setting)
    return { title, facts, steps: repair?.steps ?? null, phrases: PHRASES }
  }
  const SLOW = runOf('A', HEALED, { steps: { ...took(3.6, 0.9, 3.1, 22.8), ...failed(true) } })
  const lines = (...compared: ComparedRun[]): string[] => {
    const comparing = { t: 61, behind: '', text: 'They differ.' }
    const story = tell(at(95.5, HEALED, { scene: { compared, comparing } }))
    return [mainText(story), belowText(story)]
  }

  it('get both times, the step that makes the difference, and the role of the failed link', () =>
    expect(lines(SLOW, runOf('B', FAST, { steps: { ...took(3.1, 0.2, 1, 0), ...failed(true) } }))).toEqual([
      'The link e–c failed 35.5 s ago. A healed in 30.4 s, and B in 4.3 s.',
      'Step 4 (Update the routes) makes most of the difference: 22.8 s in A against 0.0 s in B. The failed link was part of both trees.',
    ]))

  it('credit no step with the difference if another step offsets it, or has another name', () => {
    const close = runOf('B', readingAfter(cause, 87), { steps: took(3.6, 20.3, 3.1, 0) })
    expect(lines(SLOW, close)[1]).toContain('Step 4 (Update the routes) differs most: 22.8 s in A against')
    const phrases = [{ layer: 'paths', phrase: 'Update the paths', timers: [] }]
    expect(lines(SLOW, { ...runOf('B', FAST, { steps: took(4.3) }), phrases })[1]).toContain(
      'A and B have different steps. The step “Update the routes” takes 22.8 s in A.',
    )
  })

  it('say if the failed link was in only one tree', () =>
    expect(lines(SLOW, runOf('B', FAST, { steps: failed(false) }))[1]).toContain(
      'The failed link was part of the tree of A, but not of the tree of B.',
    ))

  it('name no difference until all have healed', () =>
    expect(lines(runOf('A', HEALING, { steps: { current: 3 } }), runOf('B', FAST))).toEqual([
      'The link e–c failed 35.5 s ago. A has not healed yet, and B healed in 4.3 s.',
      'A is at step 4 (Update the routes).',
    ]))

  it('compare no times while a burst lasts, and count those of a storm from its last fault', () => {
    const told = (event: ScenarioEvent, reading: Reading): string => {
      const compared = ['A', 'B'].map((title) => runOf(title, reading))
      const scene = { compared, comparing: { t: 61, behind: '', text: 'They differ.' } }
      return mainText(tell(at(95.5, reading, { events: [event], scene })))
    }
    expect(told({ ...CUT, do: 'loss-burst', loss: 0.5, duration_s: 40 }, FAST)).toContain(
      'A has no errors at the moment, and B has no errors at the moment.',
    )
    expect(
      told({ do: 'storm', t: 60, duration_s: 20 }, readingAfter(cause, 90, { counted_from_s: 77 })),
    ).toContain('A healed 13.0 s after the last fault, and B 13.0 s after the last fault.')
  })

  it('compare no times if the command was a fault for only one run', () =>
    expect(lines(SLOW, runOf('B', FAST, { steps: { from_s: 0 } }))).toEqual([
      'The runs first differ at 61.0 s.',
      'They differ.',
    ]))

  it('compare no times with a run that is not wholly judged', () => {
    for (const other of [
      runOf('B', FAST, { summary: { judgedUpTo: 'Tree' } }),
      runOf('B', { ...HEALING, phase: 'unjudged' }),
    ])
      expect(lines(SLOW, other).join()).toMatch(/^[^B]*, and B is [a-z ]+ checked\.,The failed link/)
  })
})

it.each([
  [1440, 780, 'beside'],
  [1024, 648, 'beside'],
  [390, 710, 'stacked'],
  [844, 280, null],
])(
  'on a stage of %d × %d px the chart is %s, and the pictures keep most of the room',
  (width, height, chart) => {
    const layout = repairLayout(width, height, false)
    expect(layout.chart).toBe(chart)
    expect(layout.height).toBeLessThan(height / 2)
  },
)
