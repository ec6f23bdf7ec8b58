/** Keeps the settings of a chart in the fragment of its address, so that a link shows the same chart. */
import { chartsOf } from './results'
import { valueKey, type Dimension } from './dimensions'
import { metricOf } from './goal/goal'
import { goalParams, parseGoal } from './goal/goalUrl'
import { removalNote, successorOf } from './measures'
import type { View } from './results'

/**
 * Returns the URL fragment with the selected run and the settings that differ from the initial view `first`. `preset` is
 * as in `parseView`.
 */
export function formatView(
  view: View,
  first: View,
  dims: readonly Dimension[],
  run: number | null,
  preset = '',
): string {
  const usual = textsOf(view.goal ? { ...first, metric: metricOf(view.goal) } : first)
  const parts = new URLSearchParams(
    Object.entries(textsOf(view)).filter(([key, text]) => text !== usual[key]),
  )
  for (const { key } of dims) {
    const at = view.fixed[key] ?? 0
    if (at !== (first.fixed[key] ?? 0)) parts.set(`at.${key}`, String(at))
  }
  // The reference is named by its value, so that a preset stays right if the user changes the values of the axis.
  for (const { key, values } of dims)
    if (view.relative?.key === key) parts.set(`relative.${key}`, valueKey(values[view.relative.at]))
  for (const [key, text] of view.goal ? goalParams(view.goal) : []) parts.append(key, text)
  // The sweep may get another goal, and with it another first chart.
  if (view.goal || (preset && !parts.toString())) parts.set('chart', view.chart)
  if (run !== null) parts.set('run', String(run))
  return parts.toString()
}

/** Returns the settings of a view as URL parameters. */
const textsOf = ({ chart, metric, x, series, facet, logX, logY, dots }: View): Record<string, string> => ({
  chart,
  y: metric,
  x,
  series,
  facet,
  log: `${logX ? 'x' : ''}${logY ? 'y' : ''}`,
  dots: dots ? 'on' : 'off',
})

/** Returns the index of the value with this name, or else of the only value with this protocol, or else -1. */
function indexOfName(dim: Dimension, name: string): number {
  const [values, protocols] = [dim.values, dim.protocols ?? []]
  const at = values.findIndex((value) => valueKey(value) === name)
  return at < 0 && protocols.indexOf(name) === protocols.lastIndexOf(name) ? protocols.indexOf(name) : at
}

/**
 * Reads the fragment; missing and unknown settings have their initial values. A fragment without any setting of the chart
 * stands for the fragment `preset`. `note` says if the reference was not found, or if a removed metric was replaced.
 */
export function parseView(
  hash: string,
  first: View,
  dims: readonly Dimension[],
  metrics: readonly string[],
  preset = '',
  method?: string,
): { view: View; run: number | null; note?: string } {
  const given = new URLSearchParams(hash.replace(/^#/, ''))
  const parts = [...given.keys()].some((key) => key !== 'run') ? given : new URLSearchParams(preset)
  const among = <T extends string>(key: string, allowed: readonly T[], otherwise: T): T =>
    allowed.find((value) => value === parts.get(key)) ?? otherwise
  const keys = dims.map(({ key }) => key)
  const fixed = Object.fromEntries(
    dims.flatMap(({ key, values }): [string, number][] => {
      const at = Number(parts.get(`at.${key}`) ?? first.fixed[key] ?? 0)
      return Number.isInteger(at) && at > 0 && at < values.length ? [[key, at]] : []
    }),
  )
  const [relative] = dims.flatMap((dim) => {
    const { key, values } = dim
    const name = parts.get(`relative.${key}`)
    const at = name === null ? -1 : indexOfName(dim, name)
    return at >= 0 && values.length > 1 ? { key, at } : []
  })
  const unknown = relative ? undefined : [...parts].find(([key]) => key.startsWith('relative.'))
  const log = parts.get('log') ?? textsOf(first)['log'] ?? ''
  const run = Number(given.get('run') ?? NaN)
  const goal = parseGoal(parts)
  const named = parts.get('y') ?? (goal ? metricOf(goal) : '')
  const metric = [named, successorOf(named, method)].find((name) => metrics.includes(name))
  const note = [
    metric && metric !== named && removalNote('The address', named, metric),
    goal === null && 'The goal in the address is ignored, because a limit is not a number.',
    unknown &&
      `The address has “${unknown.join('=')}”, but this sweep has no such reference. The chart shows the recorded values.`,
  ]
    .filter(Boolean)
    .join(' ')
  const kinds = chartsOf(dims, first.chart === 'map', metrics).map(([kind]) => kind)
  const chart = among('chart', kinds, first.chart)
  return {
    view: {
      chart,
      metric: metric ?? first.metric,
      x: among('x', keys, first.x),
      series: among('series', ['', ...keys], first.series),
      facet: among('facet', ['', ...keys], first.facet),
      fixed,
      logX: log.includes('x'),
      logY: log.includes('y'),
      dots: among('dots', ['on', 'off'], first.dots ? 'on' : 'off') === 'on',
      relative: chart === 'stacks' ? undefined : relative,
      ...(goal && { goal }),
    },
    run: Number.isInteger(run) && run >= 0 ? run : null,
    ...(note && { note }),
  }
}
