/** Stands in for the server's dimensions in tests of what the page does with them. It knows only simple axes. */
import type { Dimension } from './dimensions'
import { labelOf, plainAxes, valuesOf, valueText, type Axis } from './document'

/** Adds the words that follow from a dimension's title and names. */
export function worded(dim: Omit<Dimension, 'noun' | 'amount' | 'labels'>): Dimension {
  const [title, unit] = [dim.title.toLowerCase(), dim.unit && ` ${dim.unit}`]
  const counts = dim.numeric && /[^s]s$/.test(title)
  const label = (name: string): string => (counts ? `${name} ${title}` : `${title} ${name}${unit}`)
  return {
    ...dim,
    noun: counts ? `the number of ${title}` : dim.numeric ? title : `the ${title}`,
    amount: counts ? `{} ${title}` : `a ${title} of {}${unit}`,
    labels: dim.numeric ? dim.names.map(label) : dim.names,
  }
}

/** `known` gives the titles of protocols. */
export const dimensionsOf = (
  axes: readonly Axis[],
  titleOf: (path: string) => string = String,
  known: Record<string, string> = {},
): Dimension[] =>
  axes.map((axis) => {
    const first = plainAxes(axis)[0]!
    const isLabelled = 'labels' in first && Boolean(first.labels)
    const values = valuesOf(first).map((x, i) =>
      typeof x === 'number' && !isLabelled ? x : labelOf(first, i),
    )
    const names = values.map((x) =>
      first.path.endsWith('.loss') ? `${100 * Number(x)} %` : (known[x] ?? String(x)),
    )
    const numeric = typeof values[0] === 'number'
    const title = titleOf(first.path).replaceAll('_', ' ')
    const protocols = /^protocol(\.name)?$/.test(first.path) && { protocols: valuesOf(first).map(valueText) }
    return worded({ key: first.path, title, along: [], unit: '', numeric, values, names, ...protocols })
  })
