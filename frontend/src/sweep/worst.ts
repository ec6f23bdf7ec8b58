/** Finds the run that is chosen until the user chooses another. */
import { maxBy } from '../util/lists'
import type { SweepDots } from '../wire/messages.gen'
import type { Measure } from './measures'
import type { Cell } from './results'

/** Returns the worst run in these cells, or null. A run that did not heal is worse than any run with a value. */
export function worstRun(
  cells: readonly Cell[],
  dots: SweepDots | null,
  better: Measure['better'],
): number | null {
  const badness = (value: number | null): number =>
    value === null ? -Infinity : better === 'more' ? -value : value
  const worst = maxBy(cells, ({ spread }) =>
    spread.unhealed ? Infinity : badness(better === 'more' ? spread.min : spread.max),
  )
  if (!worst) return null
  // The first summary, which is made from the dots, names no worst run.
  const own = dots?.run.flatMap((run, i) => (dots.point[i] === worst.point ? { run, i } : [])) ?? []
  return worst.spread.worst_run ?? maxBy(own, ({ i }) => badness(dots?.value[i] ?? null))?.run ?? null
}
