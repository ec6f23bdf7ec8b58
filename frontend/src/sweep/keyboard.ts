/** Moves between the runs of a chart with the keyboard. */

export interface RunPosition {
  run: number
  x: number
  y: number
  /** Series and facet, by index. */
  s: number
  f: number
}

const KEYS = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'PageUp', 'PageDown', 'Home', 'End'] as const
export type NavigationKey = (typeof KEYS)[number]
export const isNavigationKey = (key: string): key is NavigationKey =>
  (KEYS as readonly string[]).includes(key)

/** The next run in the direction of a key; null: none. */
export function nextRun(
  stops: readonly RunPosition[],
  selected: number | null,
  key: NavigationKey,
): number | null {
  const from = stops.find((stop) => stop.run === selected)
  if (!from) return first(stops)
  switch (key) {
    case 'ArrowUp':
    case 'ArrowDown':
      return beside(stops, from, key === 'ArrowUp' ? 1 : -1)
    case 'ArrowLeft':
    case 'ArrowRight': {
      const series = stops.filter((a) => a.s === from.s && a.f === from.f)
      return across(series, from, 'x', key === 'ArrowRight' ? 1 : -1)
    }
    case 'PageUp':
    case 'PageDown': {
      const way = key === 'PageDown' ? 1 : -1
      const column = stops.filter((a) => a.x === from.x && a.f === from.f)
      return across(column, from, 's', way) ?? across(stops, from, 'f', way)
    }
    case 'Home':
    case 'End': {
      const own = stops.filter((a) => together(a, from)).toSorted(byValue)
      return (key === 'Home' ? own[0] : own.at(-1))?.run ?? null
    }
  }
}

const together = (a: RunPosition, b: RunPosition): boolean => a.x === b.x && a.s === b.s && a.f === b.f
/** Equal values by run number, so that none is skipped. */
const byValue = (a: RunPosition, b: RunPosition): number => a.y - b.y || a.run - b.run

const first = (stops: readonly RunPosition[]): number | null =>
  stops.toSorted((a, b) => a.f - b.f || a.s - b.s || a.x - b.x || byValue(b, a))[0]?.run ?? null

function beside(stops: readonly RunPosition[], from: RunPosition, way: 1 | -1): number | null {
  const own = stops.filter((a) => together(a, from)).toSorted(byValue)
  return own[own.findIndex((a) => a.run === from.run) + way]?.run ?? from.run
}

/** The next column, series or facet in a direction, and there the run with the nearest value. */
function across(
  stops: readonly RunPosition[],
  from: RunPosition,
  along: 'x' | 's' | 'f',
  way: 1 | -1,
): number | null {
  const distance = (a: RunPosition): number => (a[along] - from[along]) * way
  const ahead = stops.filter((a) => distance(a) > 0)
  if (!ahead.length) return null
  const nearest = ahead.reduce((a, b) => (distance(b) < distance(a) ? b : a))
  return ahead
    .filter((a) => a[along] === nearest[along])
    .reduce((a, b) => (Math.abs(b.y - from.y) < Math.abs(a.y - from.y) ? b : a)).run
}
