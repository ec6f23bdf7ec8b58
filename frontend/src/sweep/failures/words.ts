/** Words the failure map: its headline, the sentences below it, the result of a node, and the chosen run. */
import { andList, called, count, percentOf, plural } from '../../util/format'
import { groupsOf } from '../../util/lists'
import type { Answer } from '../answer'
import { provisional } from '../finding'
import type { Progress } from '../finding'
import { equal } from '../intervals'
import { LOSSY_SEEDS, NOTABLE, isIncomplete, ranked } from './losses'
import type { Counts, FailureMap, Gap, NodeLoss } from './losses'

type Name = (id: string) => string

/** Formats a share, and never rounds it to 0 % or 100 %. */
export function shareText(share: number): string {
  if (share > 0 && share < 0.01) return `${Math.max(0.1, 100 * share).toFixed(1)} %`
  return percentOf(equal(share, 1) ? 1 : share, 1)
}

export const harmlessText = ({ is_lossy }: FailureMap): string => (is_lossy ? 'no clear loss' : 'no loss')

const GAPS: Record<Gap, string> = {
  pending: 'runs are missing',
  failed: 'a run failed',
  'nothing expected': 'no delivery is expected without the only publisher or subscriber',
  'too few seeds': `fewer than ${LOSSY_SEEDS} seeds cannot tell loss from chance`,
}

/** Returns a node's loss, or why it has none: "88 %", "no loss" or "not measured". */
export function lossText({ state, total, gap }: NodeLoss, map: FailureMap): string {
  if (state === 'painted') return shareText(total) + (gap === 'pending' ? ' so far' : '')
  if (state === 'harmless') return harmlessText(map)
  return gap === 'pending' ? 'not yet measured' : 'not measured'
}

/** Says why a result is incomplete, unless `lossText` does. */
export const gapText = ({ gap }: NodeLoss): string => (gap && gap !== 'pending' ? GAPS[gap] : '')

/** Losses above this share of the largest loss are named together with it. */
const NEARLY = 0.9
const NUMBERS = ['Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine']

/** Returns the worst of these ranked nodes, with the nodes that are nearly as bad or whose intervals overlap its own. */
function worstOf(painted: readonly NodeLoss[]): NodeLoss[] {
  const blur = ({ lost, margin }: NodeLoss): number => (lost && margin) || 0
  const [top] = painted
  if (!top) return []
  return painted.filter(
    (one) => one.total >= NEARLY * top.total || one.total + blur(one) >= top.total - blur(top),
  )
}

const lacksSeeds = ({ nodes }: FailureMap): boolean => nodes.some(({ gap }) => gap === 'too few seeds')

function headlineOf(map: FailureMap, worst: readonly NodeLoss[], subject: string, name: Name): string {
  const [top, last] = [worst[0], worst.at(-1)]
  if (!top || !last) {
    if (lacksSeeds(map)) return 'Too few seeds to tell which failure hurts most'
    return map.nodes.some(({ state }) => state === 'harmless')
      ? 'No single failure stands out'
      : 'No failure has been measured'
  }
  const [low, high] = [shareText(last.total), shareText(top.total)]
  const amount = low === high ? high : `${low.replace(' %', '')} to ${high}`
  const period = map.period_s ? ` in the next ${count(map.period_s)} s` : ''
  // The baseline may lose deliveries that a failure cuts off, so the part that is cut off is not all further loss.
  const loses =
    map.baseline && worst.some(({ cut_off }) => cut_off)
      ? `with ${subject}, ${amount} of the deliveries${period} are newly cut off${worst.some(({ lost }) => lost) ? ' or lost' : ''}`
      : `${subject} loses ${map.baseline ? 'a further ' : ''}${amount} of the deliveries${period}`
  const names = called(...worst.map(({ node }) => name(node)))
  if (worst.length === 1) return `The failure of ${names} hurts most: ${loses}`
  if (worst.length === map.nodes.length) return `Every failure hurts about equally: ${loses}`
  if (worst.length === 2) return `The failures of ${names} hurt most: ${loses}`
  return `${NUMBERS[worst.length - 3] ?? count(worst.length)} failures hurt most: ${loses}`
}

/** Returns the answer for the runs so far. `subject` names the protocol, and `setting` the values of other axes. */
export function answerOf(map: FailureMap, subject: string, name: Name, setting = ''): Answer {
  const painted = ranked(map).filter(({ state }) => state === 'painted')
  const avoidable = painted.find(({ cut_off, total }) => !cut_off && total >= NOTABLE)
  const gaps = groupsOf(map.nodes.filter(gapText), gapText)
  const details = [
    avoidable &&
      `The failure of ${called(name(avoidable.node))} cuts off no subscriber, but costs ${shareText(avoidable.total)}.`,
    painted.length > 0 &&
      painted.every(({ lost }) => !lost) &&
      !map.nodes.some(isIncomplete) &&
      `Only deliveries that are cut off are ${map.is_lossy ? 'clearly ' : ''}lost.`,
    map.baseline === 0 && 'Without a failure, nothing is lost.',
    map.baseline &&
      `Without a failure, ${shareText(map.baseline)} are lost` +
        (painted.some(({ cut_off }) => cut_off)
          ? '. The part that is cut off may include deliveries that would have been lost anyway.'
          : ', which the map subtracts.'),
    map.redrawn.length > 0 &&
      `Each seed draws ${andList(map.redrawn)} again, so a failure may cost more or less in your own run.`,
    map.is_lossy &&
      `Frames can be lost, so loss with a route left is painted only if it is at least ${100 * NOTABLE} percentage points and unlikely to be chance.`,
    ...gaps.map((own) => {
      const who = own.length > 2 ? plural(own.length, 'node') : called(...own.map(({ node }) => name(node)))
      return `The result is incomplete for ${who}, because ${gapText(own[0])}.`
    }),
  ]
  return {
    headline: headlineOf(map, worstOf(painted), subject, name) + (setting && ` (${setting})`),
    details: details.filter((text) => typeof text === 'string'),
    open: lacksSeeds(map),
  }
}

/** Returns the answer if the map has all runs of the sweep, and otherwise says what it lacks. The map has `of` runs. */
export function mapFinding(found: Answer, progress: Progress, of: number): Answer {
  // The last runs arrive after the last summary.
  const state = progress.state === 'final' && of < progress.runs ? 'pending' : progress.state
  const early = provisional(found, { ...progress, state, covered: of })
  if (!early) return found
  return state === 'pending' ? early : { ...early, details: [...early.details, ...found.details] }
}

/** Describes the map for its export and its details. */
export const captionOf = (seeds: number): string =>
  "Each node fails in turn. A disc's area is the share of the deliveries to working subscribers that are then newly cut off, " +
  `plus any growth of the loss although a route is left${seeds > 1 ? `, as the mean of ${plural(seeds, 'seed')}` : ''}.`

/** Names a run's seed. The map shows a mean, so the name says if the run is the worst of several runs of its node. */
export function seedText({ run, seed }: { run: number; seed: number }, map: FailureMap | null): string {
  const seeds = map?.nodes.find((loss) => loss.run === run && loss.state === 'painted')?.seeds ?? 0
  return `seed ${seed}${seeds > 1 ? `, the worst of ${plural(seeds, 'seed')}` : ''}`
}

/** Describes one run with the larger part first, without subtracting the baseline. `failed` is undefined for the baseline. */
export function runText(failed: string | undefined, { expected, delivered, cut_off }: Counts): string {
  const lead = failed === undefined ? 'Without a failure' : `After ${called(failed)} failed`
  const [lost, possible] = [expected - delivered, expected + cut_off]
  const were = (n: number): string => (n === 1 ? 'was' : 'were')
  const some = (n: number): string =>
    `${count(n)} of ${plural(possible, 'delivery', 'deliveries')} ${were(n)}`
  if (!possible) return `${lead}, no delivery was expected.`
  if (!lost) return `${lead}, ${cut_off ? `${some(cut_off)} cut off` : 'no delivery was lost'}.`
  if (cut_off > lost)
    return `${lead}, ${some(cut_off)} cut off, and ${count(lost)} ${were(lost)} lost although a route was left.`
  const rest = cut_off ? `, and ${count(cut_off)} ${were(cut_off)} cut off` : ''
  return `${lead}, ${some(lost)} lost although a route was left${rest}.`
}
