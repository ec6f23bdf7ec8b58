/** Tests the rates and descriptions of the preset fault storms. */
import { describe, expect, it } from 'vitest'
import { expected, rates } from './storm'

describe('a fault storm', () => {
  it('has rates proportional to the size of the network', () => {
    expect(rates('rough', 200, 400, true)).toEqual({
      link_flaps_per_s: 4,
      crashes_per_s: 0.6,
      corruptions_per_s: 0.2,
      joins_per_s: 0,
      churn_per_s: 0.4,
    })
    expect(rates('wild', 100, 200, false)['churn_per_s']).toBe(0)
    expect(rates('wild', 100_000, 200_000, true)['link_flaps_per_s']).toBe(1000)
  })

  it('has link flaps even at the lowest intensity in a small network', () => {
    expect(rates('gentle', 6, 6, true)['link_flaps_per_s']).toBeGreaterThan(0)
  })

  it('is described by its expected numbers of faults', () => {
    const values = { link_flaps_per_s: 4, crashes_per_s: 0.01, joins_per_s: 0, repair_s: 5 }
    expect(expected(values, 30)).toBe('about 120 link flaps, and perhaps a crash')
    expect(expected({ crashes_per_s: 0.04, churn_per_s: 0.1 }, 30)).toBe(
      'about 1 crash and 3 changes of subscriptions',
    )
    expect(expected({}, 30)).toBe('')
  })
})
