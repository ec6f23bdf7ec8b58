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

it('paints an unsubscription above the publication just after it', () => {
  const leaves: Mark = { t: 5, symbol: 'unsub', effect: 'change', label: 'e unsubscribes', node: 0 }
  const publication: Mark = { t: 6, symbol: 'pub', effect: 'none', label: 'd publishes', node: 1 }
  expect(inPaintOrder(cluster([leaves, publication], (t) => t, 100)).at(-1)?.marks).toEqual([leaves])
})

it('shows a fault and the first difference just after it side by side', () => {
  const fault: Mark = { t: 50, symbol: 'cross', effect: 'fault', label: 'e fails', node: 0 }
  const differs: Mark = { t: 51, symbol: 'differs', effect: 'none', label: 'first difference', node: 1 }
  const clusters = cluster([fault, differs], (t) => t, 100)
  stepAside(clusters)
  expect(clusters.map(({ x }) => x)).toEqual([50, 65])
})
