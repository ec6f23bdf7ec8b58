/** Checks the story at moments of real runs and of all examples against their scenarios and their final reports. */
import { describe, expect, it } from 'vitest'
import { headlineOf } from '../run/measures/headlineWords'
import { missedBy } from '../run/measures/misses'
import { count } from '../util/format'
import { printedBy } from '../util/pythonFixture'
import type { Publication, Why } from '../wire/messages.gen'
import { faultsOf, mainText, sceneAt, type Moment, type Recorded } from './sceneFixture'
import { tell } from './tell'

interface Case extends Recorded {
  title: string
  moments: Moment[]
  /** The times of the publications that some subscriber never got. */
  lost: number[]
  report: (Omit<Publication, 'subscribers'> & { expected: string[] })[]
  answers: [number, Why][]
}

const cases = printedBy('tests.backend.live.stories_at_moments') as Case[]

/** Returns the headline and the story that the web UI shows at this moment. */
function pageAt(one: Case, moment: Moment) {
  const scene = { ...sceneAt(one, moment), answers: new Map(one.answers) }
  const [story, { delivery }] = [tell(scene), scene.facts]
  const lane = typeof delivery === 'string' ? null : delivery
  const missedInLane = lane ? lane.expected - lane.reached - lane.onItsWay - lane.kept : 0
  const place = story.places?.publication
  const main = place ? `${mainText(story)} ${place.lead}. ${place.text}`.trim() : mainText(story)
  const showsMiss = /missed (the|it)/.test(main) || missedInLane > 0
  return {
    t: moment.t,
    ...headlineOf(scene.facts),
    story,
    main,
    showsMiss,
    faultAt: scene.repair.from_s,
    ticked: story.status.glyph === 'ok',
  }
}

const seen = new Map(cases.map((one) => [one.title, one.moments.map((moment) => pageAt(one, moment))]))
const wordsOf = (title: string, from: number, to: number): string[] => [
  ...new Set(seen.get(title)!.flatMap(({ t, word }) => (t > from && t < to ? [word] : []))),
]

describe.each(cases)('$title', ({ title, lost, report }) => {
  it('the story is grammatical, and never says "you" of the scenario', () => {
    expect([...new Set(seen.get(title)!.flatMap(({ story }) => faultsOf(story)))]).toEqual([])
    expect(seen.get(title)!.filter(({ main }) => /\byou/i.test(main))).toEqual([])
  })

  it('the story agrees with the final report', () => {
    for (const { t, main, story } of seen.get(title)!) {
      const end = report.find(({ id }) => id === story.main.about?.id)
      const missed = end?.expected.filter((id) => !end.delivered[id]) ?? []
      const had = end?.expected.filter((id) => (end.delivered[id]?.t ?? Infinity) <= t + 1e-9).length
      const holds = (wording: RegExp, claim: (...found: string[]) => boolean): void => {
        const found = wording.exec(main)?.slice(1).filter(Boolean)
        if (found) expect(end !== undefined && claim(...found), `at ${t} s: ${main}`).toBe(true)
      }
      holds(/publication from (?:node )?([^\s,.]+)/, (node) => node === end?.node)
      holds(/(?:([^\s,]+) and )?([^\s,]+)(?<!subscribers?|have) missed (?:the|it)/, (...ids) =>
        ids.every((id) => missed.includes(id)),
      )
      holds(
        /(\d+)(?: of \d+)? (?:reachable )?subscribers (?:have )?missed the/,
        (k) => Number(k) <= missed.length,
      )
      holds(/reached (\d+) of (\d+)/, (k, n) => Number(k) === had && Number(n) === end?.expected.length)
      holds(/subscribers? got the/, () => had === end?.expected.length)
      holds(/reached (its only|both|all)/, () => had === end?.expected.length)
      holds(/subscribers?(?: in reach)? with ([\d,]+) transmission/, (k) => k === count(end?.messages ?? -1))
      holds(/caused ([\d,]+) duplicate deliver\w+\./, (k) => k === count(end?.duplicates ?? -1))
    }
  })

  it('the story shows no tick for "correct" while a delivery is missed', () => {
    for (const { t, topic, showsMiss, ticked, story, main, faultAt } of seen.get(title)!) {
      const isMissed = showsMiss || lost.some((at) => t > at + 1 && t < at + 60)
      expect([t, isMissed && topic === 'correct']).toEqual([t, false])
      // After a fault, the tick belongs to the layers alone, and the place below it must tell of the misses since.
      if (!story.places) expect([t, ticked]).toEqual([t, topic === 'correct'])
      else if (ticked && lost.some((at) => at >= faultAt && t > at + 1))
        expect(main, `at ${t} s`).toMatch(/(?<!No delivery has been) missed/)
    }
  })
})

describe.each(['psvr', 'psvr2', 'flooding', 'shen'])('%s', (title) => {
  const calm = 'All correct'
  it('the headline follows the faults and repairs of the scenario', () => {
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
    expect(wordsOf(title, 30, 44)).toEqual(['Routes not up to date', 'All correct'])
    expect(wordsOf(title, 190, 191)).toEqual(['Routes not up to date'])
  },
)

it('the headline says that links are measured, and reports no partitions meanwhile', () => {
  const words = wordsOf('quality', 0, 60)
  expect([words[0], words.at(-1)]).toEqual(['Measuring links', 'All correct'])
  expect(seen.get('quality')!.findLast(({ t }) => t < 60)?.detail).toBe('after the start')
  expect(wordsOf('quality', 0, 22)).toEqual(['Measuring links'])
  expect(words.filter((word) => /Isolated|Partitions/.test(word))).toEqual([])
})

it('the headline is never "All correct" in a counterexample that fails', () => {
  const words = wordsOf('counterexample', 0, Infinity)
  expect(words).toContain('Counterexample')
  expect(words).not.toContain('All correct')
})

it('tells the cut of the link e–c in Fig. 5, its consequence and the healing', () => {
  const told = seen.get('cut')!.map(({ story: { main, places } }) => ({
    cut: main.deeds?.[0]?.events[0].link?.join(),
    tone: main.verdict?.tone,
    outcome: main.about && [main.about.node, missedBy(main.about).join(), main.about.messages],
    place: places?.publication?.glyph,
  }))
  for (const one of [
    { cut: undefined, outcome: undefined },
    { cut: undefined, outcome: ['d', '', 3] },
    { cut: 'e,c', tone: 'wrong', outcome: [expect.any(String), 'a', expect.any(Number)], place: 'missed' },
    { cut: 'e,c', tone: 'correct' },
  ])
    expect(told).toContainEqual(expect.objectContaining(one))
})

it('does not blame a fault for a publication that the radio lost', () => {
  const told = seen.get('cut and loss')!.map(({ main }) => main)
  expect(told.join()).toMatch(/link c–d failed .* Nodes a and b missed it/)
  expect(told.join()).not.toMatch(/, so |because/)
})
