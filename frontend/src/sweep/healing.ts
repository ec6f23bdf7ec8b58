/** Answers "Which heals fastest?". In these cells `si` is the compared value. Only a value that always heals can win. */
import { andList, capitalise, count, plural } from '../util/format'
import { answer } from './answer'
import type { Answer } from './answer'
import { ranked } from './best'
import { valueName } from './dimensions'
import type { Dimension } from './dimensions'
import { mean, withInterval } from './intervals'
import type { Relate } from './intervals'
import type { Measure } from './measures'
import type { Cell } from './results'

export const HEALING_TIME = 'healed_s'

export function whichHealsFastest(
  cells: readonly Cell[],
  measure: Measure,
  compared: Dimension,
  relate: Relate,
): Answer {
  const who = (some: readonly Cell[]): string => andList(some.map(({ si }) => valueName(compared, si)))
  const failing = cells.filter(({ spread }) => spread.unhealed)
  const unjudged = cells.filter(({ spread }) => !spread.unhealed && !spread.n)
  const healing = cells
    .filter(({ spread }) => !spread.unhealed && spread.n)
    .toSorted((a, b) => mean(a) - mean(b))
  const details = [
    ...failing.map((cell) => {
      const { n, unhealed } = cell.spread
      return `${who([cell])} had not healed at the end of ${count(unhealed ?? 0)} of ${plural(n + (unhealed ?? 0), 'run')}.`
    }),
    ...unjudged.map((cell) => `${who([cell])} has no judge that could tell when it has healed.`),
  ].map(capitalise)
  const [fastest] = healing
  if (!fastest)
    return {
      ...answer(failing.length ? 'None healed in every run' : 'The time to heal was not measured'),
      details,
    }

  const { kind, leaders, beaten } = ranked(healing, measure, relate)
  const among = failing.length ? `of the ${healing.length} that always healed, ` : ''
  const time = withInterval(fastest, measure)
  const ahead = beaten.length > 0 && leaders.every((a) => beaten.every((b) => relate(a, b) === 'apart'))
  const headline = {
    winner: `${among}${who(leaders)} heals fastest, in ${time}`,
    tie: `${among}${who(leaders)} heal equally fast, in ${time}`,
    open: ahead
      ? `${among}${who(leaders)} heal fastest, with no clear difference between them`
      : `no clear difference in the time to heal between ${who(leaders)}`,
    alone: `${failing.length ? 'only ' : ''}${who(leaders)} healed in every run, in ${time}`,
    none: '',
  }[kind]
  const times = healing.map((cell) => `${withInterval(cell, measure)} for ${who([cell])}`)
  const uncertainty = `Means with 95 % confidence intervals: ${times.join(', ')}.`
  return { headline: capitalise(headline), details, open: kind === 'open', uncertainty }
}
