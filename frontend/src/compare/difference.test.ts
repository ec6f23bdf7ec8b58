import { describe, expect, test } from 'vitest'
import { firstDifference } from './difference'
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
  test('is none while the networks grow, however long each takes', () => {
    expect(firstDifference([observed('A', [9, 9, 9, 0, 0]), observed('B', [1, 0, 0, 0, 0])])).toBeNull()
    expect(firstDifference([observed('A', [9, 9, 9, 9]), observed('B', [1, 0, 0, 0])])).toBeNull()
  })

  test('is where one has healed from a fault', () => {
    const runs = [observed('A', [9, 0, 0, 5, 5, 5, 0]), observed('B', [9, 0, 0, 2, 0, 0, 0])]
    expect(firstDifference(runs)).toEqual({
      t: 4,
      text: 'At 0:04 everything is correct with B, but not with A.',
    })
  })

  test('or a publication that not the same number got', () => {
    const runs = [observed('A', [0, 0, 0], [14, 12]), observed('B', [0, 0, 0], [14, 14, 3])]
    expect(firstDifference(runs)?.t).toBe(6)
    expect(firstDifference(runs)?.text).toBe(
      'The publication at 0:06 reached 12 of 14 with A, 14 of 14 with B.',
    )
  })
})
