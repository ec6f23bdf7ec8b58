/** Lists the faults that the sentence of a sweep offers. */
import { valueOf } from '../run/commands'
import type { ScenarioEvent } from '../run/scenario'
import { capitalise } from '../util/format'
import { isSameValue } from './compositeAxes'
import { eventText, RANDOM_NODE } from './questions/fault'
import type { WrittenNetwork } from './writtenNetwork.svelte'

export interface FaultKind {
  title: string
  /** The nodes or links that the fault can strike. */
  targets: { label: string; fault: ScenarioEvent }[]
}

/** A longer menu would be slow. The JSON document can name any node or link. */
const MOST_TARGETS = 5000
const BY_ROLE = [{ nodes: RANDOM_NODE.nodes }, { nodes: { role: 'centre' } }] as const

/**
 * Returns the kinds of faults, and the indices of the kind and the target of `event`, which is always among them.
 * `network` is null if the runs have no network in common.
 */
export function faultChoices(
  event: ScenarioEvent,
  network: WrittenNetwork | null,
): { kinds: FaultKind[]; kind: number; target: number } {
  const { t: _, oneway, ...rest } = event
  const current = oneway ? { ...rest, oneway } : rest
  const nodes = (network?.topology['nodes'] ?? []) as { id: string; name?: string }[]
  const ends = (network?.links ?? []).slice(0, 2 * MOST_TARGETS).map((v) => nodes[v]?.id)
  const links = ends.flatMap((id, k) => (k % 2 ? [] : { link: [id, ends[k + 1]] }))
  const names = new Map(nodes.map(({ id, name }) => [id, name ?? id]))
  const nameOf = (id: string): string => names.get(id) ?? id
  const targetOf = (fault: ScenarioEvent): FaultKind['targets'][number] => ({
    fault,
    label: fault.link
      ? `link ${valueOf(fault, 'link', nameOf)}`
      : isSameValue(fault.nodes, RANDOM_NODE.nodes)
        ? RANDOM_NODE.title
        : (valueOf(fault, fault.nodes ? 'nodes' : 'node', (id) => `node ${nameOf(id)}`) ?? ''),
  })
  const kindOf = (title: string, fault: ScenarioEvent, places: readonly object[]): FaultKind => ({
    title,
    targets: places.slice(0, MOST_TARGETS).map((place) => targetOf({ ...fault, ...place })),
  })
  const named = nodes.map(({ id }) => ({ node: id }))
  const kinds = [
    kindOf('A node fails', { do: 'fail-node' }, [...BY_ROLE, ...named]),
    kindOf('A link fails', { do: 'fail-link' }, links),
    kindOf('Memory is corrupted', { do: 'corrupt', layer: '*' }, [...BY_ROLE, { node: '*' }, ...named]),
  ].filter(({ targets }) => targets.length)

  // The order of a link's ends means nothing, unless only one direction fails.
  const reversed = current.link && !oneway && { ...current, link: [current.link[1], current.link[0]] }
  // `nodes` can select one node or every node, as `node` does.
  const { nodes: chosen, ...others } = current
  const [node, second] = [chosen].flat()
  const single = typeof node === 'string' && !second && { ...others, node }
  for (const [kind, { targets }] of kinds.entries()) {
    const target = targets.findIndex(({ fault }) =>
      [current, reversed, single].some((one) => isSameValue(fault, one)),
    )
    if (target < 0) continue
    targets[target] = targetOf(current)
    return { kinds, kind, target }
  }
  const title = capitalise(eventText(current, nameOf))
  return { kinds: [{ title, targets: [targetOf(current)] }, ...kinds], kind: 0, target: 0 }
}
