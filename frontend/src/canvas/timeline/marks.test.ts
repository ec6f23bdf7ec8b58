/** Tests how marks on the timeline avoid hiding each other. */
import { expect, it } from 'vitest'
import { marks as marksOf } from '../../run/commands'
import type { Mark } from '../../run/model'
import { cluster, inPaintOrder, labelOf, stepAside } from './marks'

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

it.each([0, 1])('counts a node with two subscriptions once, %d s apart', (gap) => {
  const labels = (...nodes: string[]): string[] => {
    const events = nodes.map((node, k) => ({ do: 'subscribe' as const, t: k * gap, node, channel: `c${k}` }))
    return cluster(marksOf(events, String, Number), (t) => t, 100).map(labelOf)
  }
  expect(labels('4', '5', '7', '7', '9')).toEqual(['4 nodes subscribe'])
  expect(labels('7', '7')).toEqual(['2 events'])
})
