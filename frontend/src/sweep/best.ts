/** Answers "Which is best?". In these cells, `si` indexes the compared axis and `xi` the other axis. */
import { groupsOf, maxBy, sortBy, type Group } from '../util/lists'
import { andList, capitalise } from '../util/format'
import { NOT_YET, kinds, named, where } from './answer'
import type { Answer } from './answer'
import { valueName } from './dimensions'
import type { Dimension } from './dimensions'
import { equal, few, linesOf, mean } from './intervals'
import type { Relate } from './intervals'
import { formatMeasure } from './measures'
import type { Measure } from './measures'
import { ifEased, standingOf, whyStarred, winnersOf } from './reach'
import type { Cell } from './results'
import { butOf, caveatOf, reachWords, tooFewReached } from './standing'

/** The ranking of the compared values at one value of the other axis. */
interface Ranking {
  at: number
  /** `alone`: only one value can be compared; `none`: not even one. */
  kind: 'winner' | 'tie' | 'open' | 'alone' | 'none'
  /** Those with the best mean, and those that are not clearly worse. */
  leaders: Cell[]
  /** The only cell with the best mean, if there are enough runs to name it. */
  ahead?: Cell | undefined
  /** The others, the best first. */
  beaten: Cell[]
  /** The starred cells that a statement about the leaders must exclude, because they are not worse. */
  unranked: Cell[]
}

/** A headline has room for so many outcomes. */
const MOST_CLAUSES = 3

/** Splits the cells into leaders and clearly worse cells by their intervals. A starred cell can lose, but cannot lead. */
export function ranked(cells: readonly Cell[], measure: Measure, relate: Relate): Ranking {
  const at = cells[0]?.xi ?? 0
  const sign = measure.better === 'less' ? 1 : -1
  const fair = cells.filter(({ biased }) => !biased)
  const sorted = sortBy(fair, (cell) => sign * mean(cell))
  const [top] = sorted
  const starred = sortBy(
    cells.filter(({ biased }) => biased),
    (cell) => sign * mean(cell),
  )
  if (!top) return { at, kind: 'none', leaders: [], beaten: [], unranked: starred }
  const worse = starred.filter((c) => sign * mean(c) > sign * mean(top) && !equal(mean(c), mean(top)))
  const losers = worse.filter((c) => relate(top, c) === 'apart')
  const unranked = starred.filter((c) => !losers.includes(c))
  if (fair.length < 2) {
    if (!worse.length || worse.length < starred.length)
      return { at, kind: 'alone', leaders: fair, beaten: [], unranked: starred }
    const ahead = cells.some(few) ? undefined : top
    return {
      at,
      kind: unranked.length ? 'open' : 'winner',
      leaders: fair,
      beaten: losers,
      ahead,
      unranked: [],
    }
  }
  const tops = fair.filter((c) => equal(mean(c), mean(top)))
  const beaten = sorted.filter((c) => !tops.includes(c) && tops.some((t) => relate(t, c) === 'apart'))
  const leaders = fair.filter((c) => !beaten.includes(c))
  const tied = leaders.every((c) => c === top || relate(top, c) === 'same')
  const ahead = tops.length === 1 && !leaders.some(few) ? top : undefined
  return {
    at,
    kind: leaders.length === 1 ? 'winner' : tied ? 'tie' : 'open',
    leaders,
    beaten,
    ahead,
    unranked,
  }
}

/** Returns the words that restrict a statement about a winner to the values without a star, if that is necessary. */
export function amongRanked(rankings: readonly Ranking[], compared: Dimension): string {
  const starred = rankings.flatMap(({ kind, unranked }) =>
    kind === 'alone' || kind === 'none' ? [] : unranked,
  )
  const { verb, whom } = reachWords(starred)
  return starred.length ? `of the ${kinds(compared)} that ${verb} enough ${whom}` : ''
}

/** Returns the caveat of the values that a clause about these rankings names. Of several places, it names the worst. */
function caveatIn(
  group: readonly Ranking[],
  winners: (ranking: Ranking) => Cell[],
  compared: Dimension,
  along: Dimension | null,
  isSole: boolean,
  conjunction?: string,
): string {
  const standings = (ranking: Ranking) => winners(ranking).flatMap((cell) => standingOf(cell, compared) ?? [])
  const affected = group.filter((ranking) => standings(ranking).some(caveatOf))
  const worst = maxBy(affected, (ranking) => -Math.min(...standings(ranking).map(({ reach }) => reach ?? 1)))
  if (!worst) return ''
  const place = along && group.length > 1 ? where(along, [worst.at]) : ''
  const note = place && ` (${affected.length > 1 ? 'for example ' : ''}${place})`
  return butOf(winnersOf(winners(worst), compared), isSole, conjunction) + note
}

/** Writes the answer that says which value of `compared` is best at each value of `along`. */
export function whichIsBest(
  cells: readonly Cell[],
  measure: Measure,
  compared: Dimension,
  along: Dimension | null,
  relate: Relate,
): Answer {
  const rankings = linesOf(cells, 'xi').map((here) => ranked(here, measure, relate))
  const best = measure.better ? 'best' : 'highest'
  const who = (of: readonly Cell[]): string => andList(of.map((c) => valueName(compared, c.si)))
  const there = (group: readonly Ranking[]): string =>
    along
      ? ` ${where(
          along,
          group.map((r) => r.at),
        )}`
      : ''
  const everybody = (of: readonly Cell[]): boolean => of.length === compared.values.length

  /**
   * Describes one outcome in words. `topic` is a phrase such as " in delivery ratio", or empty if the metric was named
   * before.
   */
  function clause(group: Group<Ranking>, topic = ''): string {
    const [{ kind, leaders, ahead }] = group
    const but = caveatIn(group, (r) => r.leaders, compared, along, leaders.length === 1)
    if (kind === 'winner')
      return `${who(leaders)} ${topic ? excels(measure, compared) : `is ${best}`}${there(group)}${but}`
    if (kind === 'alone') {
      const starred = group.flatMap((r) => r.unranked)
      const why = starred.length
        ? `, because ${whyStarred(starred, compared)}${ifEased(leaders, compared)}`
        : but
      return `only ${who(leaders)} can be compared${topic}${there(group)}${why}`
    }
    if (kind === 'none') return `${tooFewReached(cells)}${there(group)}`
    if (kind === 'open' && ahead && measure.better && group.every((r) => r.ahead?.si === ahead.si)) {
      const and = caveatIn(group, (r) => [r.ahead!], compared, along, true, 'and it')
      if (!topic) return `${who([ahead])} leads${there(group)}, but not yet clearly${and}`
      const others = group.flatMap((r) => r.leaders).filter(({ si }) => si !== ahead.si)
      const rivals = linesOf(others, 'si').map(([cell]) => cell)
      const over = rivals.length === 1 && compared.values.length > 2 ? ` over ${who(rivals)}` : ''
      return `${who([ahead])} leads${topic}${there(group)}, but its lead${over} is not yet clear${and}`
    }
    if (kind === 'open')
      return topic
        ? `${NOT_YET} which ${compared.title.toLowerCase()} is ${best}${topic}`
        : `${there(group).trim()} ${NOT_YET}`
    if (!everybody(leaders))
      return `${who(leaders)} tie for ${topic ? superlative(measure) : best}${there(group)}${but}`
    const all = leaders.length > 2 ? `all ${leaders.length} ${kinds(compared)}` : who(leaders)
    return `${all} tie${topic}${there(group)}${but}`
  }

  const groups = groupsOf(rankings, (r) => (r.kind === 'open' ? 'open' : outcome(r)))
  const clauses = groups.map((group) => clause(group)).join('; ')
  const details: string[] = []
  const among = amongRanked(rankings, compared)
  let headline = `${measure.title}${among && ` ${among}`}: ${clauses}`
  if (groups[0] && groups.length === 1)
    headline = (among && `${among}, `) + clause(groups[0], ` in ${measure.title}`)
  else if (along && groups.length > MOST_CLAUSES) {
    headline = changes(rankings)
      ? `the ${best} ${compared.title.toLowerCase()} in ${measure.title} depends on ${named(along)}`
      : `no ${compared.title.toLowerCase()} is clearly ${best} in ${measure.title} everywhere`
    details.push(clauses)
  }

  const open = rankings.filter(({ kind }) => kind === 'open')
  const narrowed = groupsOf(
    open.filter(({ beaten }) => beaten.length),
    outcome,
  )
  if (narrowed.length <= MOST_CLAUSES)
    for (const group of narrowed) details.push(`${who(group[0].leaders)} may be ${best}${there(group)}`)
  const lead = widestLead(rankings)
  if (lead) {
    const [a, b] = [who([lead.first]), who([lead.second])]
    const place = along ? `${where(along, [lead.first.xi])}, ` : ''
    details.push(place + leadText(lead, a, b, measure))
  }
  if (cells.some(({ biased }) => biased) && rankings.some(({ kind }) => kind !== 'none'))
    details.push('values with * cannot win')
  if (open.length === rankings.length && cells.some(few))
    headline = `${measure.title}: too few runs to tell yet`
  return {
    headline: capitalise(headline),
    details: details.map((text) => `${capitalise(text)}.`),
    open: open.length > 0,
  }
}

/** Phrases the best value of a metric, as in "the fewest messages" or "the shortest delay". */
function superlative({ name, better, counted, unit, title }: Measure): string {
  // This title is a superlative itself.
  if (name === 'least_battery_days') return 'the longest time until the first battery is empty'
  const [least, most] = counted
    ? ['fewest', 'most']
    : unit === 's'
      ? ['shortest', 'longest']
      : ['lowest', 'highest']
  return `the ${better === 'less' ? least : most} ${title}`
}

/** Phrases a win, as in "sends the fewest messages" or "has the highest delivery ratio". */
function excels(measure: Measure, { key }: Dimension): string {
  const sent = key === 'protocol' && measure.what_is_sent
  return sent ? `sends ${superlative({ ...measure, title: sent })}` : `has ${superlative(measure)}`
}

/** Returns a key that is equal for rankings of the same kind with the same leaders. */
const outcome = ({ kind, leaders }: Ranking): string => `${kind} ${leaders.map((c) => c.si).join()}`

/** Returns whether two of the rankings have no leader in common. */
function changes(rankings: readonly Ranking[]): boolean {
  const sets = rankings.filter(({ beaten }) => beaten.length).map((r) => r.leaders.map((c) => c.si))
  return sets.some((a) => sets.some((b) => !a.some((si) => b.includes(si))))
}

interface Lead {
  first: Cell
  second: Cell
  relative: number
}

/** Returns the winner and runner-up with the largest relative difference, if any ranking has a winner. */
function widestLead(rankings: readonly Ranking[]): Lead | undefined {
  const leads = rankings.flatMap(({ kind, leaders: [first], beaten: [second] }) => {
    if (kind !== 'winner' || !first || !second) return []
    return {
      first,
      second,
      relative: Math.abs(mean(first) - mean(second)) / (Math.abs(mean(second)) || Infinity),
    }
  })
  return maxBy(leads, ({ relative }) => relative)
}

/** Describes the lead of `a` over `b`, as a percentage where that is clear and otherwise by both values. */
function leadText({ first, second, relative }: Lead, a: string, b: string, measure: Measure): string {
  const percent = Math.round(relative * 100)
  // Avoid "100 % fewer" when something is left.
  const little = percent === 100 && mean(first) > 0 && mean(first) < mean(second)
  if (measure.unit === '%' || percent < 1 || little || percent > 500)
    return `${a} has ${amount(first, measure)}, ${b} ${formatMeasure(mean(second), measure)}`
  return `${a} has ${bySo(percent, measure)} than ${b}`
}

/** Phrases a relative advantage, as in "31 % fewer messages" or "a 31 % shorter delay". */
function bySo(percent: number, { better, counted, unit, title }: Measure): string {
  const more = better !== 'less'
  if (counted) return `${percent} % ${more ? 'more' : 'fewer'} ${title}`
  const word = unit === 's' ? (more ? 'longer' : 'shorter') : more ? 'higher' : 'lower'
  return `a ${percent} % ${word} ${title}`
}

/** Phrases the mean of a cell, as in "12 messages", "12.3 kB sent" or "an air time of 4.00 s". */
function amount(cell: Cell, measure: Measure): string {
  const [value, { title }] = [formatMeasure(mean(cell), measure), measure]
  if (measure.counted) return `${value} ${measure.after_unit || title}`
  return `${/^[aeiou]/.test(title) ? 'an' : 'a'} ${title} of ${value}`
}
