/** Presents the server's losses of a sweep in which each node fails in turn. `engine/sweeps/failure_losses.py` defines them. */
import { LOSSES } from '../../wire/losses.gen'
import type { SweepLoss, SweepLosses, SweepLossMap } from '../../wire/messages.gen'
import type { SweepDocument } from '../document'
import { equal } from '../intervals'
import { periodOf, pointAt, scenarioAt } from './axis'
import type { FailureAxis } from './axis'
import { redrawnIn } from './redrawn'

export const { notable: NOTABLE, lossy_seeds: LOSSY_SEEDS } = LOSSES

export interface Counts {
  expected: number
  delivered: number
  cut_off: number
}

/** Returns the counts among a run's metrics, or null if any is missing. */
export function countsOf({
  expected,
  delivered,
  cut_off,
}: Partial<Record<string, number | null>>): Counts | null {
  const has = typeof expected === 'number' && typeof delivered === 'number' && typeof cut_off === 'number'
  return has ? { expected, delivered, cut_off } : null
}

export type NodeLoss = SweepLoss & { node: string }
export type Gap = NonNullable<SweepLoss['gap']>

export interface FailureMap extends Pick<SweepLossMap, 'is_lossy' | 'baseline'> {
  /** In the order of the axis. */
  nodes: NodeLoss[]
  /** For how long after the failure publications are made, if that is known. */
  period_s: number | null
  /** The parts of the network and its traffic that each seed draws again. */
  redrawn: string[]
}

export const isNotable = (share: number): boolean => share > NOTABLE || equal(share, NOTABLE)

/** Whether a node's loss may be larger than is painted. A failure that leaves nothing to deliver has no loss to find. */
export const isIncomplete = ({ gap, seeds }: NodeLoss): boolean =>
  gap === 'nothing expected' ? seeds > 0 : gap !== null

const STATES = ['painted', 'unmeasured', 'harmless']

/** Returns the painted nodes from the largest loss on, then the unmeasured nodes, and then the harmless nodes. */
export const ranked = ({ nodes }: FailureMap): NodeLoss[] =>
  nodes.toSorted((a, b) => b.total - a.total || STATES.indexOf(a.state) - STATES.indexOf(b.state))

const NOTHING = { cut_off: 0, lost: 0, total: 0, seeds: 0, measured: null, margin: null, run: null }
const PENDING: SweepLoss = { state: 'unmeasured', gap: 'pending', ...NOTHING }

/** Returns the map of the points that have the indices `at` along the other axes. `losses` is null while it loads. */
export function failureMapOf(
  document: SweepDocument,
  axis: FailureAxis,
  losses: SweepLosses | null,
  at: readonly number[] = [],
): FailureMap {
  const indices = document.axes.map((_, k) => (k === axis.index ? 0 : (at[k] ?? 0)))
  const [first, scenario] = [pointAt(document, indices), scenarioAt(document, indices)]
  const { nodes, is_lossy = false, baseline = null } = losses?.maps.find(({ point }) => point === first) ?? {}
  return {
    nodes: axis.nodes.map((node, k) => ({ node, ...(nodes?.[k] ?? PENDING) })),
    is_lossy,
    baseline,
    period_s: periodOf(scenario, axis),
    redrawn: redrawnIn(scenario),
  }
}
