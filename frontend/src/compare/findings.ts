/** Words the conclusions from the table that compares runs. A sentence that names a winner carries its caveat. */
import { andList, count, durationText, momentText, plural, secondsText } from '../util/format'
import { groupsOf, maxBy } from '../util/lists'
import { OVERLOADED, offText } from '../radioUse/sleeping'
import { notComparable } from '../sweep/incomparable'
import { REACH, measureOf } from '../sweep/measures'
import { butOf, caveatOf, keeping, shareText, starNote } from '../sweep/standing'
import type { Figures } from '../wire/messages.gen'
import { BATTERY, differInReachability, hasStopped, isLeftOut, lifeMetricOf, metricRow } from './figures'
import type { Cell, ComparedFigures, Row } from './figures'

const PARTS = [
  '',
  '',
  'half',
  'a third',
  'a quarter',
  'a fifth',
  'a sixth',
  'a seventh',
  'an eighth',
  'a ninth',
]

interface Valued extends Cell {
  name: string
  value: number
}

/** Returns the cells of a row with their runs, or null unless all are final. Every conclusion gets its values here. */
function finalRow(key: string, runs: readonly ComparedFigures[]): Valued[] | null {
  const { cells } = metricRow(key, runs)
  if (cells.length < 2 || cells.some(({ state }) => state !== 'final')) return null
  return cells.map((cell, i) => ({
    ...cell,
    name: runs[i]?.title ?? '',
    value: Number(cell.value),
  }))
}

/**
 * Returns the main conclusion, such as "Both reach every connected subscriber. PSVR sends a fifth as much per
 * publication." It is empty while the metrics are not final.
 */
export function findingOf(runs: readonly ComparedFigures[]): string {
  // The reach has no caveats as a metric, but this conclusion is about the runs as a whole.
  const shares = finalRow(REACH, runs)?.map((cell, i) => ({ ...cell, standing: runs[i]!.figures.standing }))
  if (!shares) return ''
  const differ = shares.some(({ standing }) => standing.caveats.includes('behind'))
  if (differ && shares.some(({ best }) => best)) return leadOf(shares)
  const missesNobody = ({ figures: f }: ComparedFigures): boolean =>
    f.settled.delivered === f.settled.expected && f.delivered + f.awaited === f.expected
  const all = runs.length === 2 ? 'Both' : `All ${runs.length}`
  if (shares.every(({ value }) => !value)) return `${all} reach nobody.`
  // The reach covers only the settled publications, so it does not show a run that has begun to hold them back.
  const behind = runs.map(({ title, figures }) => ({
    name: title,
    standing: keeping(figures.standing, (caveat) => caveat === 'postponed'),
  }))
  const but = butOf(behind)
  const whom =
    !but && runs.every(missesNobody) ? 'every connected subscriber' : 'about equally many subscribers'
  return `${all} reach ${whom}${but}.${lifeMetricOf(runs) ? '' : savingOf(runs)}`
}

/** Below this ratio, two batteries last about equally long. */
const CLEAR_RATIO = 1.05

/** With fewer publications or less measured time, the ratio of two battery lives still changes much. */
const [ENOUGH_PUBLICATIONS, ENOUGH_S] = [30, 600]

/** Says what an early result is based on; '' later. */
function basisOf({ t, warmup_s, publications }: Figures): string {
  const measured_s = t - (warmup_s ?? 0)
  if (publications >= ENOUGH_PUBLICATIONS && measured_s >= ENOUGH_S) return ''
  return `Early result: ${plural(publications, 'publication')} in ${durationText(measured_s)}.`
}

/** Names each node that decides the value of a run although it is switched off. */
const offSentences = (runs: readonly ComparedFigures[]): string[] =>
  groupsOf(runs, ({ figures }) => figures.off_node ?? '').flatMap((group) => {
    const node = group[0].figures.off_node
    return node ? `With ${andList(group.map(({ title }) => title))}, ${offText(node)}.` : []
  })

/** Compares the run whose sleeping radios last longest with the next run. */
function lifeClause(isBattery: boolean, first: Valued, next: Valued): string {
  const subject = isBattery ? 'The first battery lasts' : 'The busiest radio is on'
  const [more, less] = isBattery ? [first, next] : [next, first]
  const ratio = more.value / less.value
  if (!first.best || ratio < CLEAR_RATIO)
    return `${subject} about as long with ${first.name} as with ${next.name}${butOf([first, next])}.`
  const times = ratio < 10 ? ratio.toFixed(1) : count(ratio)
  // The winner's caveat alone would suggest that the other run does better in that respect.
  const but = butOf([first]) && butOf([first, next], false)
  return `${subject} ${times} times as long with ${more.name} as with ${less.name}${but}.`
}

/**
 * Says with which run the first battery lasts longest, or without batteries how long the busiest radio is on. It is empty
 * unless radios sleep and the metrics are final.
 */
export function lifeOf(runs: readonly ComparedFigures[]): string {
  const key = lifeMetricOf(runs)
  if (!key || !finalRow(REACH, runs)?.some(({ value }) => value)) return ''
  const isBattery = key === BATTERY
  const gap = runs.find(({ figures }) => figures.traffic_gap)?.figures.traffic_gap
  if (gap) {
    const [verb, remedy] =
      gap.edge === 'start'
        ? ['starts only', 'End the warm-up then']
        : [gap.edge === 'end' ? 'ended' : 'paused', 'Go back to that moment']
    return `The traffic ${verb} at ${momentText(gap.t)}, so idle time distorts the ${isBattery ? 'battery lives' : 'radio times'}. ${remedy} to compare them.`
  }
  const ranked = finalRow(key, runs)?.toSorted((a, b) => (isBattery ? -1 : 1) * (a.value - b.value)) ?? []
  const k = ranked.findIndex(({ starred }) => !starred)
  const [first, next] = [ranked[k], ranked[k + 1]]
  if (!first) return ''
  const barred = `${andList(ranked.slice(0, k).map(({ name }) => name))} ${k > 1 ? 'reach' : 'reaches'}`
  const sentences = [
    next && lifeClause(isBattery, first, next),
    k && `${barred} too few subscribers to win on ${isBattery ? 'battery life' : 'time with the radio on'}.`,
    runs.some(({ figures }) => figures.is_overloaded) && OVERLOADED,
    ...offSentences(runs),
    next && runs[0] && basisOf(runs[0].figures),
  ]
  return sentences.filter(Boolean).join(' ')
}

/** Names the runs with the highest reach, and gives the share of all subscribers for each run. */
function leadOf(shares: readonly Valued[]): string {
  const winners = shares.filter(({ best }) => best)
  const others = shares.filter(({ best }) => !best).map(({ value }) => shareText(value))
  // The sentence itself shows a low reach.
  const but = butOf(
    winners.map(({ name, standing }) => ({
      name,
      standing: keeping(standing, (caveat) => caveat !== 'low' && caveat !== 'postponed'),
    })),
  )
  const who = `${andList(winners.map(({ name }) => name))} ${winners.length > 1 ? 'reach' : 'reaches'}`
  return `${who} the most subscribers: ${winners[0]?.text} of all, against ${andList(others)}${but}.`
}

/** Returns a sentence about the run that needs at most about half the transmissions of the next best, or ''. */
function savingOf(runs: readonly ComparedFigures[]): string {
  const [least, next] =
    finalRow('transmissions_per_publication', runs)?.toSorted((a, b) => a.value - b.value) ?? []
  const times = least?.value && next ? Math.floor(next.value / least.value + 0.25) : 0
  if (!least?.best || times < 2) return ''
  const part = PARTS[times] ?? (times === 10 ? 'a tenth' : 'less than a tenth')
  return ` ${least.name} sends ${part} as much${runs.length > 2 ? ' as the next' : ''} per publication${butOf([least])}.`
}

/** Says which run sends the fewest bytes, including control overhead, in total and at the busiest node; '' if unclear. */
export function totalsOf(runs: readonly ComparedFigures[]): string {
  if (lifeMetricOf(runs)) return '' // the load of a sleeping radio is its time awake, which bytes do not tell
  const rows = ['bytes', 'most_bytes'].map((key) => finalRow(key, runs) ?? [])
  const [total, busiest] = rows.map((row) => {
    const best = row.filter((cell) => cell.best)
    return best.length === 1 ? best[0] : undefined
  })
  const isOutdone = rows.some((row) =>
    row.some((winner) => winner.best && row.some(({ starred, value }) => starred && value <= winner.value)),
  )
  const among = isOutdone ? 'Among the runs without a star, ' : ''
  const spares = `${busiest?.name} puts the least load on its busiest node`
  if (!total) return busiest ? `${among}${spares}${butOf([busiest])}.` : ''
  const fewest = `${among ? `${among}and including` : 'Including'} control overhead, ${total.name} has sent the fewest bytes`
  if (!busiest) return `${fewest}${butOf([total])}.`
  if (busiest.name === total.name) return `${fewest}, in all and at the busiest node${butOf([total])}.`
  const but = butOf([total, busiest])
  return `${fewest}, ${but ? 'and' : 'but'} ${spares}${but}.`
}

interface Worth {
  title: string
  rate: number
  /** The caveats of both runs, because the other run wins below the rate. */
  but: string
}

/**
 * Returns the publications per second above which one of two runs saves more messages than its control overhead costs.
 * Returns null if the run always or never saves messages, if a run has a star, or if the metrics are not final.
 */
export function worthFrom(runs: readonly ComparedFigures[]): Worth | null {
  const [a, b, third] = finalRow('transmissions_per_publication', runs) ?? []
  const [upkeepA, upkeepB] = finalRow('upkeep_per_s', runs) ?? []
  if (!a || !b || third || !upkeepA || !upkeepB || a.starred || b.starred) return null
  const saved = b.value - a.value
  const rate = (upkeepA.value - upkeepB.value) / saved
  // Less than one message is chance, and the table does not show it.
  return Math.abs(saved) >= 1 && rate > 0
    ? { title: (saved > 0 ? a : b).name, rate, but: butOf([a, b]) }
    : null
}

/** Explains the stars of the table, and gives the caveat of each run that has a value in bold. */
export function marksOf(runs: readonly ComparedFigures[], rows: readonly Row[]): string[] {
  const having = (mark: 'starred' | 'best') =>
    runs.flatMap(({ title }, i) => {
      const marked = rows.flatMap(({ cells }) => (cells[i]?.[mark] ? cells[i].standing : []))
      // Rows of recovery may count the connected nodes instead of the reach. Each count is explained once.
      return groupsOf(marked, ({ reachability }) => reachability).map((same) => ({
        name: title,
        standing: maxBy(same, ({ caveats }) => caveats.length)!,
      }))
    })
  const [starred, bold] = [having('starred'), having('best')]
  return [
    ...starred.map(({ name, standing }) => {
      const caveat = caveatOf(keeping(standing, (kind) => kind !== 'postponed' && kind !== 'low'))
      return `* ${name} ${starNote([{ standings: { '': standing } }])}.${caveat && ` It ${caveat}.`}`
    }),
    ...(starred.length && bold.length ? ['A value in bold is the best of the values without a star.'] : []),
    ...bold.flatMap((run) => {
      const but = butOf([run])
      return but ? [`${run.name} has values in bold${but}.`] : []
    }),
  ]
}

/** Returns a note for each reason why the metrics in the table do not rank the runs. */
function obstacleNotes(runs: readonly ComparedFigures[]): string[] {
  const all = Object.entries(runs.find(({ figures }) => figures.incomparable)?.figures.incomparable ?? {})
  const noted = all.filter(([key, why]) => !isLeftOut(key, why))
  return groupsOf(noted, ([, { reason }]) => reason).map((group) => {
    const [measures, whys] = [group.map(([key]) => measureOf(key)), group.map(([, why]) => why)]
    return `${notComparable(measures, whys)}.`
  })
}

/** Says from when the metrics count, and whether the runs have different publications; '' if there is nothing to say. */
export function measuredTimeOf(runs: readonly ComparedFigures[]): string {
  const each = (time: (figures: Figures) => number | null | undefined): string =>
    andList(runs.map(({ title, figures }) => `${secondsText(time(figures) ?? 0)} with ${title}`))
  if (runs.some(({ figures }) => figures.own_start_s))
    return `The traffic starts at ${each((f) => f.own_start_s)}, so the runs have different publications. To compare the same publications, remove the compared runs and add them again.`
  const [warmup, ...others] = new Set(runs.map(({ figures }) => figures.warmup_s ?? 0))
  if (others.length) return `Deliveries and costs count from ${each((f) => f.warmup_s)}.`
  if (!warmup) return ''
  return isWarmingUp(runs)
    ? `The warm-up lasts until ${secondsText(warmup)}. Deliveries and costs count from then on.`
    : `Deliveries and costs leave out the warm-up, which ended at ${secondsText(warmup)}.`
}

/** Returns whether any run is still in its warm-up. */
export const isWarmingUp = (runs: readonly ComparedFigures[]): boolean =>
  runs.some(({ figures }) => figures.warmup_s && !hasStopped(figures, runs) && figures.t <= figures.warmup_s)

/** Returns notes about what the metrics leave out, and why. */
export function notesOf(runs: readonly ComparedFigures[]): string[] {
  const stopped = runs.filter(({ figures }) => hasStopped(figures, runs))
  const others = runs.filter((run) => !stopped.includes(run))
  const pending = Math.max(0, ...others.map(({ figures }) => figures.pending))
  const mayRise = others.some(({ figures }) => figures.awaited) ? ' The delivery ratio may still rise.' : ''
  const unsettled = Math.max(0, ...others.map(({ figures: f }) => f.publications - f.settled.publications))
  const latest = unsettled > 1 ? plural(unsettled, 'publication') : 'publication'
  // The list of healings begins with the start-up, unless it was cut.
  const listed = runs.find(({ figures }) => figures.healings[0]?.t)?.figures.healings.length
  return [
    ...(listed ? [`The table has rows only for the latest ${listed} faults and repairs.`] : []),
    ...(differInReachability(runs)
      ? ['The runs differ in who is reachable, so rows that count only reachable subscribers are not ranked.']
      : []),
    ...obstacleNotes(runs),
    ...runs
      .filter(({ figures }) => figures.is_overloaded)
      .map(({ title }) => `${title} overloads the channel, so its radio times and delays are not validated.`),
    ...stopped.map(
      ({ title, figures }) => `${title} has stopped at ${momentText(figures.t)}, and is not compared.`,
    ),
    ...(pending ? [`Still on the way or kept: ${plural(pending, 'publication')}.${mayRise}`] : []),
    ...(unsettled ? [`The share of all subscribers leaves out the latest ${latest}.`] : []),
    ...others
      .filter(({ figures }) => figures.preliminary)
      .map(({ title }) => `The cost and delays of ${title} cover the publications that it has finished.`),
    ...others
      .filter(({ figures }) => figures.kept)
      .map(
        ({ title, figures }) =>
          `${title} keeps ${count(figures.kept)} for later delivery, so the result is not final.`,
      ),
  ]
}

/** Words the result of `worthFrom` as two strings: the beginning of the sentence, and the rate. */
export const inWords = ({ title, rate }: Worth): [string, string] => [
  `Counted in messages, ${title} is worth its control overhead above about `,
  rate < 1
    ? `${plural(Math.ceil(rate * 60), 'publication')} a minute`
    : `${plural(Math.ceil(rate), 'publication')} a second`,
]
