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
import type { Cell } from './results'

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
}

/** A headline has room for so many outcomes. */
const MOST_CLAUSES = 3

/** Splits the unbiased cells into leaders and clearly worse cells, according to their confidence intervals. */
export function ranked(cells: readonly Cell[], measure: Measure, relate: Relate): Ranking {
  const at = cells[0]?.xi ?? 0
  const sign = measure.better === 'less' ? 1 : -1
  const fair = cells.filter(({ biased }) => !biased)
  const sorted = sortBy(fair, (cell) => sign * mean(cell))
  const [top] = sorted
  if (!top || fair.length < 2) return { at, kind: top ? 'alone' : 'none', leaders: fair, beaten: [] }
  const tops = fair.filter((c) => equal(mean(c), mean(top)))
  const beaten = sorted.filter((c) => !tops.includes(c) && tops.some((t) => relate(t, c) === 'apart'))
  const leaders = fair.filter((c) => !beaten.includes(c))
  const tied = leaders.every((c) => c === top || relate(top, c) === 'same')
  const ahead = tops.length === 1 && !leaders.some(few) ? top : undefined
  return { at, kind: leaders.length === 1 ? 'winner' : tied ? 'tie' : 'open', leaders, beaten, ahead }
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
    if (kind === 'winner' && topic) return `${who(leaders)} ${excels(measure, compared)}${there(group)}`
    if (kind === 'winner') return `${who(leaders)} is ${best}${there(group)}`
    if (kind === 'alone') return `only ${who(leaders)} can be compared${topic}${there(group)}`
    if (kind === 'none') return `too few subscribers are reached to tell${there(group)}`
    if (kind === 'open' && ahead && measure.better && group.every((r) => r.ahead?.si === ahead.si)) {
      if (!topic) return `${who([ahead])} leads${there(group)}, but not yet clearly`
      const others = group.flatMap((r) => r.leaders).filter(({ si }) => si !== ahead.si)
      const rivals = linesOf(others, 'si').map(([cell]) => cell)
      const over = rivals.length === 1 && compared.values.length > 2 ? ` over ${who(rivals)}` : ''
      return `${who([ahead])} leads${topic}${there(group)}, but its lead${over} is not yet clear`
    }
    if (kind === 'open')
      return topic
        ? `${NOT_YET} which ${compared.title.toLowerCase()} is ${best}${topic}`
        : `${there(group).trim()} ${NOT_YET}`
    if (!everybody(leaders))
      return `${who(leaders)} tie for ${topic ? superlative(measure) : best}${there(group)}`
    const all = leaders.length > 2 ? `all ${leaders.length} ${kinds(compared)}` : who(leaders)
    return `${all} tie${topic}${there(group)}`
  }

  const groups = groupsOf(rankings, (r) => (r.kind === 'open' ? 'open' : outcome(r)))
  const clauses = groups.map((group) => clause(group)).join('; ')
  const details: string[] = []
  let headline = `${measure.title}: ${clauses}`
  if (groups[0] && groups.length === 1) headline = clause(groups[0], ` in ${measure.title}`)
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
    details.push('values with * are left out')
  if (open.length === rankings.length && cells.some(few))
    headline = `${measure.title}: too few runs to tell yet`
  return {
    headline: capitalise(headline),
    details: details.map((text) => `${capitalise(text)}.`),
    open: open.length > 0,
  }
}

/** Phrases the best value of a metric, as in "the fewest messages" or "the shortest delay". */
function superlative({ better, counted, unit, title }: Measure): string {
  const [least, most] = counted
    ? ['fewest', 'most']
    : unit === 's'
      ? ['shortest', 'longest']
      : ['lowest', 'highest']
  return `the ${better === 'less' ? least : most} ${title}`
}

/** Phrases a win, as in "sends the fewest messages" or "has the highest delivery ratio". */
function excels(measure: Measure, { key }: Dimension): string {
  const best = superlative(measure)
  const sends = key === 'protocol' && measure.counted && / (messages|bytes sent)$/.test(best)
  return sends ? `sends ${best.replace(/ sent$/, '')}` : `has ${best}`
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
  if (measure.counted) return `${value} ${title.replace(/^bytes /, '')}`
  return `${/^[aeiou]/.test(title) ? 'an' : 'a'} ${title} of ${value}`
}
