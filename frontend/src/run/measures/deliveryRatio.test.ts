/** Tests the delivery ratio of the last minute. */

import { describe, expect, it } from 'vitest'
import { publicationOf } from '../publicationFixture'
import { DeliveryRatio, noRatioText, awaitedText, windowText } from './deliveryRatio'

const publication = (
  number: number,
  t: number,
  expected: string[],
  got: string[],
  onItsWay: string[] = [],
  kept: string[] = [],
) =>
  publicationOf(
    {
      arrived: got,
      'on-its-way': onItsWay,
      kept,
      missed: expected.filter((id) => ![...got, ...onItsWay, ...kept].includes(id)),
      unexpected: got.filter((id) => !expected.includes(id)),
    },
    { number, t },
  )

describe('the delivery ratio', () => {
  it('covers the publications of the last minute', () => {
    const r = new DeliveryRatio()
    r.note(publication(1, 10, ['a', 'b'], ['a', 'b']))
    r.note(publication(2, 40, ['a', 'b'], []))
    expect(r.at(9)).toBeNull()
    expect(r.at(10)).toEqual({ publications: 1, expected: 2, reached: 2, onItsWay: 0, kept: 0 })
    expect(r.at(41)).toEqual({ publications: 2, expected: 4, reached: 2, onItsWay: 0, kept: 0 })
    expect(r.at(70)).toEqual({ publications: 1, expected: 2, reached: 0, onItsWay: 0, kept: 0 })
    expect(r.at(100)).toBeNull()
    expect(r.over([9, 41, 100]).map((s) => s?.reached ?? null)).toEqual([null, 2, null])
  })

  it('counts deliveries in transit as not yet arrived, and reports their number', () => {
    const r = new DeliveryRatio()
    r.note(publication(1, 10, ['a', 'b'], ['a'], ['b']))
    expect(r.at(60)).toMatchObject({ expected: 2, reached: 1, onItsWay: 1 })
    expect(awaitedText(r.at(60)!)).toBe(', 1 on the way')
    r.note(publication(1, 10, ['a', 'b'], ['a']))
    expect(r.at(15)).toMatchObject({ expected: 2, reached: 1 })
    r.note(publication(1, 10, ['a', 'b'], ['a', 'b', 'c']))
    expect(r.at(12)).toMatchObject({ expected: 2, reached: 2 })
  })

  it('counts a kept publication as expected, but not as missed', () => {
    const r = new DeliveryRatio()
    r.note(publication(1, 10, ['a', 'b'], ['a']))
    r.note(publication(2, 11, ['a', 'b'], ['a'], [], ['b']))
    r.note(publication(3, 12, ['a', 'b'], []))
    expect(r.at(20)).toEqual({ publications: 3, expected: 6, reached: 2, onItsWay: 0, kept: 1 })
    expect(r.misses().missed).toEqual([1, 0, 2])
    expect(r.settled(20).reached).toEqual([1])
  })

  it('ignores publications without an expected subscriber', () => {
    const r = new DeliveryRatio()
    r.note(publication(1, 10, [], ['z']))
    expect(r.at(20)).toBeNull()
  })

  it('finds a publication by its time', () => {
    const r = new DeliveryRatio()
    r.note(publication(7, 10, ['a'], []))
    r.note(publication(8, 40.5, ['a'], []))
    expect([r.numberAt(10), r.numberAt(40.5), r.numberAt(41)]).toEqual([7, 8, null])
  })

  it('gives the reason why no ratio is available', () => {
    const r = new DeliveryRatio()
    expect(r.why(9)).toBe('no publication')
    r.note(publication(1, 10, [], []))
    expect(r.why(12)).toBe('no subscribers')
    r.note(publication(2, 20, ['a', 'b'], ['a'], ['b']))
    expect(r.why(22)).toBe('on its way')
    r.note(publication(2, 20, ['b'], [], [], ['b']))
    expect(r.why(22)).toBe('kept')
    expect(noRatioText(r.why(81), 1)).toBe('none in 60 s')
  })

  it('has a longer window on a slow radio, also when it looks back', () => {
    const r = new DeliveryRatio()
    r.timeScale = 10
    r.note(publication(1, 10, ['a', 'b'], ['a']))
    for (const ratio of [r, r.asOf(600, new DeliveryRatio())])
      expect([ratio.at(600)?.reached, ratio.at(611)]).toEqual([1, null])
    expect([noRatioText(r.why(611), 10), windowText(611, 10)]).toEqual([
      'none in 600 s',
      'the last 10 minutes',
    ])
    expect([windowText(32, 10), windowText(599, 10), windowText(59), windowText(60)]).toEqual([
      'this run',
      'this run',
      'this run',
      'the last minute',
    ])
  })

  it('continues from the server’s history, even if publication numbers are skipped', () => {
    const r = new DeliveryRatio()
    r.restart({ first: 7, t: [1, 2], expected: [1, 1], reached: [1, 0], on_its_way: [0, 1], kept: [0, 0] })
    r.note(publication(6, 0.5, ['a'], []))
    r.note(publication(8, 2, ['a'], ['a']))
    r.note(publication(11, 30, ['a'], ['a']))
    expect(r.size).toBe(5)
    expect(r.at(40)).toEqual({ publications: 3, expected: 3, reached: 3, onItsWay: 0, kept: 0 })
  })

  it('keeps at most 4,000 publications, and drops the oldest', () => {
    const r = new DeliveryRatio()
    for (let i = 1; i <= 9000; i++) r.note(publication(i, i, ['a'], ['a']))
    expect(r.size).toBeLessThanOrEqual(4000)
    expect(r.at(9000)).toEqual({ publications: 60, expected: 60, reached: 60, onItsWay: 0, kept: 0 })
  })
})

describe('the delivery ratio at a past moment', () => {
  const both = ['a', 'b']
  /** The messages of a run, with the times at which they are sent. */
  const messages = [
    [10, publication(1, 10, both, [], both)],
    [11, publication(1, 10, both, both)],
    [20, publication(2, 20, both, [], both)],
    [21, publication(2, 20, both, ['a'], [], ['b'])],
    [22, publication(3, 22, both, [], both)],
    [23, publication(3, 22, both, [], ['a'])],
    [24, publication(3, 22, both, [])],
    [25, publication(2, 20, both, both)],
  ] as const
  const liveAt = (time: number, first = 1): DeliveryRatio => {
    const ratio = new DeliveryRatio()
    for (const [t, p] of messages) if (t <= time && p.number >= first) ratio.note(p)
    return ratio
  }
  const shown = (r: DeliveryRatio, t: number) => r.at(t) ?? r.why(t)

  it('equals the ratio that was shown live at that moment', () => {
    for (let t = 0; t < 90; t += 0.5)
      expect(shown(liveAt(90).asOf(t, liveAt(t)), t)).toEqual(shown(liveAt(t), t))
  })

  it('has the deliveries of a period as they were at that moment', () => {
    for (let t = 0; t < 30; t += 0.5)
      expect(liveAt(90).asOf(t, liveAt(t)).between(15, t)).toEqual(liveAt(t).between(15, t))
  })

  it('uses the present results for publications older than those sent for that moment', () => {
    const then = liveAt(90).asOf(22, liveAt(22, 2))
    expect(shown(then, 22)).toEqual({ publications: 3, expected: 6, reached: 3, onItsWay: 2, kept: 1 })
  })
})

it('lists the known publications of a period', () => {
  const [r, both] = [new DeliveryRatio(), ['a', 'b']]
  r.note(publication(1, 9, both, []))
  r.note(publication(2, 10, both, ['a', 'unexpected']))
  r.note(publication(4, 12, both, [], ['a'], ['b']))
  r.note(publication(5, 15, both, []))
  expect(r.between(10, 12)).toEqual([
    { number: 2, t: 10, expected: 2, arrived: 1, missed: 1, pending: 0 },
    { number: 4, t: 12, expected: 2, arrived: 0, missed: 0, pending: 2 },
  ])
})
