/** Answers "Which heals fastest?". In these cells `si` is the compared value. Only a value that always heals can win. */
import { andList, capitalise, count, plural } from '../util/format'
import { answer } from './answer'
import type { Answer } from './answer'
import { amongRanked, ranked } from './best'
import { valueName } from './dimensions'
import type { Dimension } from './dimensions'
import { mean, withInterval } from './intervals'
import type { Relate } from './intervals'
import type { Measure } from './measures'
import { whyStarred, winnersOf } from './reach'
import type { Cell } from './results'
import { butOf, tooFewReached } from './standing'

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
    ...unjudged.map(
      (cell) => `The time to heal of ${who([cell])} was not measured, because its top layer has no judge.`,
    ),
  ].map(capitalise)
  if (!healing.length)
    return {
      ...answer(failing.length ? 'None healed in every run' : 'The time to heal was not measured'),
      details,
    }

  const ranking = ranked(healing, measure, relate)
  const { kind, leaders, beaten, unranked } = ranking
  const reaching = amongRanked([ranking], compared)
  const always = failing.length ? `of the ${healing.length} that always healed, ` : ''
  const among = reaching ? `${reaching}${always && ' and always healed'}, ` : always
  // The time is that of the fastest value that can win.
  const time = leaders[0] ? withInterval(leaders[0], measure) : ''
  const but = butOf(winnersOf(leaders, compared), leaders.length === 1)
  const starred = unranked.length ? `; ${whyStarred(unranked, compared)}` : ''
  // The lead of the only value without a star can be unclear against starred values.
  const close = leaders.length > 1 ? leaders : healing.filter((cell) => !beaten.includes(cell))
  const ahead = beaten.length > 0 && leaders.every((a) => beaten.every((b) => relate(a, b) === 'apart'))
  const headline = {
    winner: `${among}${who(leaders)} heals fastest, in ${time}${but}`,
    tie: `${among}${who(leaders)} heal equally fast, in ${time}${but}`,
    open:
      ahead && leaders.length > 1
        ? `${among}${who(leaders)} heal fastest, with no clear difference between them${but}`
        : `no clear difference in the time to heal between ${who(close)}`,
    alone: `${failing.length && !starred ? 'only ' : ''}${who(leaders)} healed in every run, in ${time}${but}${starred}`,
    none: `${tooFewReached(cells)} which heals fastest`,
  }[kind]
  const times = healing.map((cell) => `${withInterval(cell, measure)} for ${who([cell])}`)
  const uncertainty = `Means with 95 % confidence intervals: ${times.join(', ')}.`
  return { headline: capitalise(headline), details, open: kind === 'open', uncertainty }
}
