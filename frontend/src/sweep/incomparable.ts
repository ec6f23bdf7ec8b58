/** Words why a metric cannot compare some values. The engine decides that, for sweeps and for compared runs. */
import { andList, capitalise } from '../util/format'
import type { Incomparable } from '../wire/messages.gen'
import { measureOf, type Measure } from './measures'

/** Returns a sentence, without its full stop, that says why the metrics are not compared, and which metrics can be. */
export function notComparable(
  measures: readonly Pick<Measure, 'title' | 'counted'>[],
  whys: readonly Incomparable[],
): string {
  const verb = measures.length > 1 || measures[0]?.counted ? 'are' : 'is'
  const others = [...new Set(whys.flatMap(({ instead }) => (instead ? measureOf(instead).title : [])))]
  const advice = others.length ? `; compare the ${andList(others)} instead` : ''
  const subject = capitalise(andList(measures.map(({ title }) => title)))
  return `${subject} ${verb} not comparable, because ${whys[0]?.reason}${advice}`
}
