/** Tests the search for the first difference between compared runs. */

import { describe, expect, test } from 'vitest'
import { firstDifference, sameSoFar } from './difference'
import { isBehind } from '../state/behind'
import type { Observed } from './difference'

/** `wrong`: the wrong variables at 0, 1, 2 … s; `reached`: who got the publications at 5, 6, 7 … s, of 14. */
function observed(title: string, wrong: number[], reached: number[] = []): Observed {
  return {
    title,
    curves: { size: wrong.length, t: Float64Array.from(wrong.keys()), wrong: [Int32Array.from(wrong)] },
    publications: { t: reached.map((_, i) => 5 + i), expected: reached.map(() => 14), reached },
  }
}

describe('the first difference', () => {
  test('ignores the start-up, however long it takes in each run', () => {
    expect(firstDifference([observed('A', [9, 9, 9, 0, 0]), observed('B', [1, 0, 0, 0, 0])])).toBeNull()
    expect(firstDifference([observed('A', [9, 9, 9, 9]), observed('B', [1, 0, 0, 0])])).toBeNull()
  })

  test('does not pair the publications of runs whose traffic starts at different times', () => {
    const runs = [
      { ...observed('A', [9, 0], [14]), start_s: 40 },
      { ...observed('B', [9, 0], [7]), start_s: 90 },
    ]
    expect(firstDifference(runs)).toBeNull()
    expect(sameSoFar(runs)).toContain('single publications are not compared')
  })

  test('is not reported while links are being measured', () => {
    const runs = [{ ...observed('A', [0, 0, 0]), measuring: true }, observed('B', [0, 5, 0])]
    expect(firstDifference(runs)).toBeNull()
    expect(sameSoFar(runs)).toBe('The links are still being measured with A.')
  })

  test('waits for a publication that has finished in only one run, and says so', () => {
    const runs = [observed('A', [9, 0], [14, 7]), observed('B', [9, 0], [14])]
    expect(firstDifference(runs)).toBeNull()
    expect(sameSoFar(runs)).toBe(
      'The publication at 6.0 s has not finished with B, so the comparison is not final.',
    )
  })

  test('does not say "1 of 1" of a run that has cut off the other subscribers', () => {
    const cutOff = { ...observed('B', [9, 0]), publications: { t: [5], expected: [1], reached: [1] } }
    expect(firstDifference([observed('A', [9, 0], [14]), cutOff])?.text).toBe(
      'The publication at 5.0 s reached 14 subscribers with A and 1 subscriber with B.',
    )
  })

  test('is the first time at which only one run has healed from a fault', () => {
    const runs = [observed('A', [9, 0, 0, 5, 5, 5, 0]), observed('B', [9, 0, 0, 2, 0, 0, 0])]
    expect(firstDifference(runs)).toEqual({
      t: 4,
      text: 'At 4.0 s every layer is correct with B, but not with A.',
    })
  })

  test('is not a fault that one run merely samples later', () => {
    const later = observed('B', [9, 0, 0, 2, 2, 2, 0])
    later.curves.t = later.curves.t.map((t) => t + 0.25)
    expect(firstDifference([observed('A', [9, 0, 0, 5, 0, 0, 0]), later])).toEqual({
      t: 4,
      text: 'At 4.0 s every layer is correct with A, but not with B.',
    })
  })

  test('is not reported beyond the time that all runs have reached', () => {
    const runs = [observed('A', [9, 0, 0, 5]), observed('B', [9, 0])]
    expect([firstDifference(runs)?.t, firstDifference(runs, 1)]).toEqual([3, null])
  })

  test('ignores the correctness of a run whose layers have no judge', () => {
    const b = observed('B', [0, 0, 0, 0])
    const runs = [observed('A', [9, 0, 0, 5]), { ...b, curves: { ...b.curves, wrong: [] } }]
    expect([firstDifference(runs), sameSoFar(runs)]).toEqual([null, 'There is nothing to compare yet.'])
  })

  test('is not a subscription that is merely spreading', () => {
    const subscribes = { t: 2.5, spreads: 'Subscription' as const }
    const flooding = observed('B', [9, 0, 0, 0, 0, 0, 0])
    const found = (wrong: number[], more: Partial<Observed>) =>
      firstDifference([{ ...observed('A', wrong), ...more }, flooding])?.t
    const [arrives, goesOn] = [
      [9, 0, 0, 5, 5, 0, 0],
      [9, 0, 0, 5, 5, 5, 5],
    ]
    expect(found(arrives, { causes: [subscribes] })).toBeUndefined()
    expect(found(goesOn, { causes: [subscribes] })).toBeUndefined()
    expect(found(goesOn, { causes: [subscribes], stuck: true })).toBe(3)
    expect(found(arrives, { causes: [subscribes, { t: 2.6 }] })).toBe(3)
    expect(found(arrives, { causes: [subscribes, { t: 3.5 }] })).toBe(4)
    expect(found([9, 0, 0, 5, 0, 0, 5], { causes: [subscribes] })).toBe(6)
    expect(sameSoFar([{ ...observed('A', goesOn), spreading: true }, flooding])).toBe(
      'The routes of A are not up to date yet.',
    )
  })

  test('waits for a run that is behind the main run', () => {
    const main = { t: 60, replaying: null, playing: false, speed: 100, hurrying: null }
    const tracks = [null, { ...main, replaying: 60 }, { ...main, t: 57 }, main]
    expect(tracks.map((track) => isBehind(track, main))).toEqual([true, true, true, false])
    expect(isBehind({ ...main, t: 57 }, { ...main, playing: true })).toBe(false)
    expect(isBehind({ ...main, t: 40 }, { ...main, playing: true, speed: 1, hurrying: 25 })).toBe(false)
  })

  test('is the first publication that reached different numbers of subscribers', () => {
    const runs = [observed('A', [0, 0, 0], [14, 12]), observed('B', [0, 0, 0], [14, 14, 3])]
    expect(firstDifference(runs)?.t).toBe(6)
    expect(firstDifference(runs)?.text).toBe(
      'The publication at 6.0 s reached 12 of 14 with A and 14 of 14 with B.',
    )
  })
})
