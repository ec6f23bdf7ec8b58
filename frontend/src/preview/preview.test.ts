/** Tests the words of a preview, its faint hops, and when it follows a fault. */
import { describe, expect, it } from 'vitest'
import { previewOutcomeOf, publicationOf, type Fates } from '../run/publicationFixture'
import type { ScenarioEvent } from '../run/scenario'
import type { Previewed, PreviewOutcome } from '../wire/messages.gen'
import { hopsOf } from './drawing'
import { afterFault, type Situation } from './quiet'
import { aloud, gistOf, textOf } from './words'

type Case = Fates & Partial<Omit<PreviewOutcome, keyof Fates>>

function worded(outcomes: Case[], fail: string[] = [], rest: Partial<Previewed> = {}) {
  const answer: Previewed = {
    type: 'previewed',
    ref: 1,
    t: 0,
    by_chance: false,
    none: null,
    moved: null,
    outcomes: outcomes.map((one) =>
      previewOutcomeOf(one, { node: 'd', transmissions: 3, finished: true, ...(one as object) }),
    ),
    ...rest,
  }
  return textOf(answer, fail, (id) => id)
}
const said = (...answer: Parameters<typeof worded>): string =>
  aloud(worded(...answer)).replaceAll('\u00a0', ' ')

describe('the words of a preview', () => {
  it.each<[Case, string]>([
    [{ arrived: ['a'] }, 'reaches a, 3 transmissions'],
    [{ arrived: ['a', 'b', 'c'], finished: false }, 'reaches all 3 subscribers, at least 3 transmissions'],
    [{ arrived: ['a', 'b'], transmissions: null }, 'reaches both subscribers'],
    [{ transmissions: 1 }, 'no other node subscribes, 1 transmission'],
    [{ arrived: ['x'], missed: ['a', 'b', 'c'] }, '3 of 4 subscribers miss it, 3 transmissions'],
    [{ missed: ['a'], 'out-of-reach': ['b'] }, 'a misses it, and b is out of reach, 3 transmissions'],
    [
      { 'out-of-reach': ['a'], 'switched-off': ['b'] },
      'a is out of reach, and b is switched off, 3 transmissions',
    ],
    [
      { arrived: ['a', 'b', 'c'], is_by_subscriber: true },
      'reaches all 3 other subscribers, 3 transmissions',
    ],
    [{ kept: ['a'], 'on-its-way': ['b'] }, 'it is kept for a, and it is delayed for b, 3 transmissions'],
  ])('account for every subscriber of %j', (outcome, words) => {
    expect(said([outcome])).toBe(`Preview. From d: ${words}.`)
  })

  it('name a publisher that a failure does not affect, and a lossy radio', () => {
    const outcomes = [{ node: 'r', missed: ['a'], arrived: ['b'] }, { arrived: ['a', 'b'] }]
    expect(said(outcomes, ['e', 'c'], { by_chance: true })).toBe(
      'Preview. If you cut e–c and r publishes now, a misses it. From d, it would reach both. This is one possible outcome.',
    )
  })

  it('put a noun before a numeric id, which would be read as a count', () => {
    expect(said([{ node: '0', missed: ['11'] }])).toBe(
      'Preview. From node 0: node 11 misses it, 3 transmissions.',
    )
    expect(said([{ node: '0', arrived: ['5'] }])).toContain('reaches node 5,')
    expect(said([{ node: '0', missed: ['4', '7'] }], ['2', '3'])).toBe(
      'Preview. If you cut link 2–3 and node 0 publishes now, nodes 4 and 7 miss it.',
    )
  })

  it('do not blame a failure for the lack of subscribers', () => {
    expect(said([{}], ['e', 'c'])).toBe(
      'Preview. No delivery depends on e–c, because d has no subscriber to reach.',
    )
    expect(said([{}], ['e'])).toBe(
      'Preview. No delivery depends on e, because d has no other subscriber to reach.',
    )
  })

  it('say if a miss happens although no copy meets the failure', () => {
    const note = (lost: string): string =>
      worded([{ missed: ['a'], hops: [{ lost }] as PreviewOutcome['hops'] }], ['e', 'c']).note
    expect(['', 'dead-link'].map(note)).toEqual(['No copy would be lost at e–c.', ''])
  })

  it('count the hops that are not drawn', () => {
    expect(said([{ left_out: 12 }])).toContain('The drawing leaves out 12 hops.')
  })

  it('are announced when a preview replaces a refusal, and after a fault when the misses change', () => {
    const refused = worded([], [], { none: { reason: 'playing', message: '', brief: 'Pause first.' } })
    const [reaches, costsMore] = [3, 4].map((transmissions) => worded([{ arrived: ['a'], transmissions }]))
    const misses = worded([{ missed: ['a'] }])
    expect(gistOf(reaches!, false)).not.toBe(gistOf(refused, false))
    expect(gistOf(reaches!, false)).toBe(gistOf(misses, false))
    expect(gistOf(reaches!, true)).not.toBe(gistOf(misses, true))
    expect(gistOf(reaches!, true)).toBe(gistOf(costsMore!, true))
  })

  it('say why there is none', () => {
    expect(said([], [], { none: { reason: 'playing', message: '', brief: 'Pause first.' } })).toBe(
      'Pause first.',
    )
  })
})

it('a hop ends at a cut, and a second copy for a node is faint', () => {
  const hop = { t: 0, from_pos: -1, to_pos: -1, kind: 0, lost: '', on_route: false }
  const hops = hopsOf([
    { ...hop, sender: 0, receiver: 1, on_route: true },
    { ...hop, sender: 1, receiver: 0 },
    { ...hop, sender: 1, receiver: 2, lost: 'dead-link' },
  ])
  expect(hops.map(({ u, isFaint }) => [u, isFaint])).toEqual([
    [1, false],
    [1, true],
    [0.5, false],
  ])
})

it('a lost copy ends halfway, with a mark if its receiver gets no other copy and such losses are few', () => {
  const hop = { t: 0, sender: 0, from_pos: -1, to_pos: -1, kind: 0, lost: 'loss', on_route: false }
  const hops = hopsOf([
    { ...hop, receiver: 1 },
    { ...hop, receiver: 2 },
    { ...hop, receiver: 2, lost: '' },
    { ...hop, receiver: 3, lost: 'dead-link' },
  ])
  expect(hops.map(({ u }) => u)).toEqual([0.5, 0.5, 1, 0.5])
  expect(hops.map(({ loss }) => loss)).toEqual(['loss', undefined, undefined, undefined])
  const flood = Array.from({ length: 30 }, (_, k) => ({ ...hop, receiver: k + 1 }))
  expect(hopsOf(flood).filter(({ loss }) => loss)).toEqual([])
})

describe('after a cut at 60 s', () => {
  const CUT: ScenarioEvent = { t: 60, do: 'fail-link', link: ['e', 'c'] }
  const publish = (t: number): ScenarioEvent => ({ t, do: 'publish', node: 'd' })
  const published = (t: number): Partial<Situation> => ({
    events: [CUT, publish(t)],
    latest: publicationOf({}, { t }),
  })
  const QUIET: Situation = {
    t: 61,
    speed: 1,
    events: [publish(40), CUT],
    hasWorkload: false,
    latest: publicationOf({}, { t: 40 }),
    isWrong: true,
    healedAt: null,
  }

  it.each<[string, Partial<Situation>, ReturnType<typeof afterFault>]>([
    ['the run is quiet', {}, 'live'],
    ['the cut is yet to come', { t: 59 }, null],
    ['a publication is due', { events: [CUT, publish(65)] }, null],
    ['a workload has just published', { hasWorkload: true, latest: publicationOf({}, { t: 58 }) }, null],
    ['a publication is travelling', { latest: publicationOf({ 'on-its-way': ['a'] }, { t: 59 }) }, null],
    ['the user has published in the same pause', { t: 60, ...published(60) }, null],
    ['that route has faded during the healing', { t: 70, ...published(60) }, 'live'],
    ['the network has just healed', { t: 80, isWrong: false, healedAt: 75 }, 'live'],
    ['the network healed long ago', { t: 100, isWrong: false, healedAt: 75 }, 'offer'],
    [
      'a publication has followed the healing',
      { t: 100, isWrong: false, healedAt: 75, ...published(80) },
      null,
    ],
  ])('if %s', (_, change, expected) => {
    expect(afterFault({ ...QUIET, ...change })).toBe(expected)
  })
})
