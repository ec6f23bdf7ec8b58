/** Words a value's standing, which the engine derives from its reach, for the sweeps and the compared runs. */
import { andList, count, percentOf } from '../util/format'
import type { Figures, Standing, SweepPoint } from '../wire/messages.gen'

/** A sentence has room for so many different caveats. */
const MOST_CLAUSES = 2

const OF_SUBSCRIBERS = { does: 'reaches', whom: 'subscribers' }
const OF_NODES = { does: 'connects', whom: 'nodes' }

/** Returns whether the connected pairs of nodes take the place of the reach. */
const countsNodes = (standing: Standing | undefined): boolean => standing?.reachability === 'nodes'

/** Returns the words for what the reach of these cells or points counts. */
export const reachWords = (cells: readonly { standings?: Record<string, Standing> }[]) =>
  cells.some(({ standings }) => Object.values(standings ?? {}).some(countsNodes)) ? OF_NODES : OF_SUBSCRIBERS

export const connectsNoNodes = (standing: Standing): boolean => countsNodes(standing) && standing.reach === 0

/** Explains the star of these cells. */
export function starNote(cells: Parameters<typeof reachWords>[0]): string {
  const ofNodes = cells.flatMap(({ standings }) => Object.values(standings ?? {})).filter(countsNodes)
  if (ofNodes.length && ofNodes.every(({ best_reach }) => !best_reach))
    return 'connects no nodes, so it has nothing to heal, and cannot win'
  const { does, whom } = reachWords(cells)
  return `${does} clearly fewer ${whom} than its best rival, so it can lose, but cannot win`
}

/** Returns a point's standings by axis for this metric. */
export const standingsFor = (
  point: Pick<SweepPoint, 'standings' | 'metric_standings'>,
  metric: string,
): Record<string, Standing> => ({ ...point.standings, ...point.metric_standings?.[metric] })

/** Returns a compared run's standing for this metric. */
export const standingIn = (figures: Figures, metric: string): Standing =>
  figures.metric_standings?.[metric] ?? figures.standing

/** Returns the standing with only those caveats that pass the test. */
export const keeping = (
  standing: Standing,
  test: (caveat: Standing['caveats'][number]) => boolean,
): Standing => ({
  ...standing,
  caveats: standing.caveats.filter(test),
})

/** Formats a reach. Just below 90 %, it keeps a decimal, because a rounded "90 %" would seem to be enough. */
export const shareText = (share: number | null): string =>
  share !== null && share >= 0.895 && share < 0.9
    ? `${Math.floor(1000 * share) / 10} %`
    : percentOf(share ?? 0, 1)

/** Says whom the reach counts. Old results may count only the subscribers that were reachable. */
export const ofWhom = (standing: Standing): string =>
  countsNodes(standing)
    ? 'of the pairs of nodes'
    : `of ${standing.reachability === 'unknown' ? 'the' : 'all'} subscribers`

/** Formats a mean count and a higher count. If both round to the same number, they keep the decimals that differ. */
function apart(own: number | null, most: number | null): [string, string] {
  const texts = (decimals: number): [string, string] => {
    const text = (x: number | null) => (x ?? 0).toLocaleString('en-GB', { maximumFractionDigits: decimals })
    return [text(own), text(most)]
  }
  return [0, 1, 2, 3].map(texts).find(([a, b]) => a !== b) ?? texts(0)
}

/** Continues a sentence about the value, as in "reaches 93 % of all subscribers, against 100 %"; '' without a caveat. */
export function caveatOf(standing: Standing | undefined): string {
  if (!standing) return ''
  const { reach, best_reach, deliveries, most_deliveries, in_time, most_in_time } = standing
  const share = `${shareText(reach)} ${ofWhom(standing)}`
  const { does } = countsNodes(standing) ? OF_NODES : OF_SUBSCRIBERS
  const [due, mostDue] = apart(deliveries, most_deliveries)
  const [made, mostMade] = apart(in_time, most_in_time)
  const texts: Record<Standing['caveats'][number], string> = {
    behind: `${does} ${share}, against ${shareText(best_reach)}`,
    low: `${does} only ${share}`,
    'fewer-deliveries': `has ${due} deliveries to make, against ${mostDue}`,
    postponed: `makes ${made} deliveries in the measured time, against ${mostMade}`,
    unknown: 'reaches an unknown share of the subscribers',
  }
  return standing.caveats.map((caveat) => texts[caveat]).join(', and ')
}

/**
 * Returns what a sentence about these winners must add, such as ", but it reaches only 80 % of all subscribers", or ''.
 * The winners are named unless the sentence is about a single winner (`isSole`).
 */
export function butOf(
  winners: readonly { name: string; standing: Standing | undefined }[],
  isSole = winners.length === 1,
  conjunction = 'but',
): string {
  const caveats = winners.map(({ standing }) => caveatOf(standing))
  const distinct = [...new Set(caveats)]
  const clauses = distinct.filter(Boolean).map((caveat) => {
    const names = winners.filter((_, i) => caveats[i] === caveat).map(({ name }) => name)
    if (isSole) return caveat
    if (names.length === 1) return `${names[0]} ${caveat}`
    return `each${distinct.length === 1 ? '' : ` of ${andList(names)}`} ${caveat}`
  })
  const rest = caveats.filter((caveat) => distinct.filter(Boolean).indexOf(caveat) >= MOST_CLAUSES).length
  const more = rest ? `, and ${count(rest)} more of them ${rest === 1 ? 'does' : 'do'} less too` : ''
  return clauses.length ? `, ${conjunction} ${clauses.slice(0, MOST_CLAUSES).join(', and ')}${more}` : ''
}
