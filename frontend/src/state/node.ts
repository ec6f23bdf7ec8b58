/** Provides the symbol, description and title with which panels show a node. */
import type { Glyph } from '../run/symbols'
import type { Hit } from '../canvas/types'
import { lowestWrongBit } from '../canvas/wrong'
import { called, plural } from '../util/format'
import { hasFlag, namesAt, FLAG, LINK } from '../run/model'
import { drawnRoots } from '../run/roots'
import { run } from '../run/run.svelte'
import type { Run } from '../run/run.svelte'

export function glyphOf(v: number, shown = run): Glyph {
  if (!hasFlag(shown.model, v, FLAG.alive)) return 'failed'
  if (hasFlag(shown.model, v, lowestWrongBit(shown.model.state))) return 'wrong'
  if (hasFlag(shown.model, v, FLAG.root) && drawnRoots(shown.model).has(v))
    return hasFlag(shown.model, v, FLAG.subscriber) ? 'root-subscriber' : 'root'
  if (hasFlag(shown.model, v, FLAG.corrupted)) return 'corrupted'
  if (hasFlag(shown.model, v, FLAG.subscriber)) return 'subscriber'
  return 'forwards'
}

/** Describes a node for screen readers, such as "R202, 11 neighbours, all correct". */
export function describeNode(v: number, shown: Run): string {
  const { world, state } = shown.model
  const name = called(world.names[v] ?? '')
  if (!hasFlag(shown.model, v, FLAG.alive)) return `${name}, failed`
  let neighbours = 0
  for (let k = 0; k < world.m; k++) {
    const byte = state.link[k] ?? 0
    const touches = world.from[k] === v || world.to[k] === v
    if (touches && byte & (LINK.forth | LINK.back) && !(byte & LINK.away)) neighbours++
  }
  return `${name}, ${plural(neighbours, 'neighbour')}${run.hunting ? '' : `, ${verdictOn(v, shown)}`}`
}

/** Says whether a node is correct. Layers that have no judge are not called correct. */
function verdictOn(v: number, shown: Run): string {
  if (hasFlag(shown.model, v, FLAG.anyWrong)) return 'not correct yet'
  const { summary } = shown
  if (!summary?.checked || !summary.layers.length) return 'not checked'
  return summary.judgedUpTo
    ? `correct up to the layer ${summary.judgedUpTo}, higher layers not checked`
    : 'all correct'
}

/** Returns a title such as "Node a" or "Link a–b". */
export const titleOf = (target: Hit, shown: Run): string =>
  `${'node' in target ? 'Node' : 'Link'} ${namesAt(shown.world, target).join('–')}`
