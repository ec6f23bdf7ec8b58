/** Tests how marks on the timeline avoid hiding each other. */
import { expect, it } from 'vitest'
import type { Mark } from '../../run/model'
import { cluster, inPaintOrder, stepAside } from './marks'

it('paints a fault above a publication of the same moment', () => {
  const fault: Mark = { t: 5, symbol: 'cross', effect: 'fault', label: 'e fails', node: 0 }
  const publication: Mark = { t: 5, symbol: 'pub', effect: 'none', label: 'd publishes', node: 1 }
  for (const marks of [
    [fault, publication],
    [publication, fault],
  ])
    expect(inPaintOrder(cluster(marks, (t) => t, 100)).flatMap((c) => c.marks)).toEqual([publication, fault])
})

it('shows a fault and a missed publication just after it side by side', () => {
  const fault: Mark = { t: 50, symbol: 'cross', effect: 'fault', label: 'e fails', node: 0 }
  const missed: Mark = { t: 51, symbol: 'missed', effect: 'none', label: 'missed by 1', node: 1 }
  const clusters = cluster([fault, missed], (t) => t, 100)
  stepAside(clusters)
  expect(clusters[0]!.x).toBe(50)
  expect(clusters[1]!.x).toBeGreaterThan(62)
})
