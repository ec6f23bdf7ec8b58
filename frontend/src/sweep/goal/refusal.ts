/** Names what a refused goal may use as the forms do, because the engine lists the names that a document needs. */
import type { Problem } from '../../wire/messages.gen'
import type { Dimension } from '../dimensions'
import type { Measure } from '../measures'

/** Returns the problem with titles as what is allowed, if the goal names an axis or a metric that the sweep lacks. */
export function withTitles(
  problem: Problem,
  dims: readonly Pick<Dimension, 'key' | 'title'>[],
  measures: readonly Pick<Measure, 'name' | 'title'>[],
): Problem {
  const { path, value } = problem
  const offering = (known: readonly { title: string }[]): Problem => ({
    ...problem,
    allowed: known.map(({ title }) => `“${title}”`).join(', '),
  })
  if (path.startsWith('goal.choose[') && !dims.some(({ key }) => JSON.stringify(key) === value))
    return offering(dims)
  const isMetric = /^goal\.(minimise|maximise|bounds\[\d+\]\.metric)$/.test(path)
  return isMetric && !measures.some(({ name }) => JSON.stringify(name) === value)
    ? offering(measures)
    : problem
}
