/** Builds the count of a fault's misses for tests, as the engine would send it while the network heals. */
import { DeliveryRatio } from '../run/measures/deliveryRatio'
import type { Publication, DeliveryTally } from '../wire/messages.gen'
import type { PeriodDeliveries } from './misses'

export function deliveriesFrom(published: readonly Publication[], from_s: number): PeriodDeliveries {
  const ratio = new DeliveryRatio()
  for (const p of published) ratio.note(p)
  const publications = ratio.between(from_s, Infinity)
  const sum = (part: keyof DeliveryTally): number => publications.reduce((all, p) => all + p[part], 0)
  return {
    publications,
    total: {
      expected: sum('expected'),
      arrived: sum('arrived'),
      missed: sum('missed'),
      pending: sum('pending'),
    },
    later: 0,
    lastMissed: publications.findLast(({ missed }) => missed > 0) ?? null,
  }
}
