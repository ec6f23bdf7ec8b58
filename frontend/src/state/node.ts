/** How panels show a node: symbol, role, title. */
import type { Glyph } from '../run/symbols'
import type { Hit } from '../canvas/types'
import { plural } from '../util/format'
import { FLAG, LINK } from '../run/model'
import { drawnRoots } from '../run/roots'
import { run } from '../run/run.svelte'
import type { Run } from '../run/run.svelte'

const has = (shown: Run, v: number, flag: number): boolean => ((shown.model.state.flags[v] ?? 0) & flag) !== 0

export function glyphOf(v: number, shown = run): Glyph {
  if (!has(shown, v, FLAG.alive)) return 'failed'
  const wrong = has(shown, v, FLAG.anyWrong)
  if (has(shown, v, FLAG.root) && drawnRoots(shown.model).has(v))
    return wrong ? 'wrong-root' : has(shown, v, FLAG.subscriber) ? 'root-subscriber' : 'root'
  if (has(shown, v, FLAG.corrupted)) return 'corrupted'
  if (wrong) return has(shown, v, FLAG.subscriber) ? 'wrong-subscriber' : 'wrong'
  if (has(shown, v, FLAG.subscriber)) return 'subscriber'
  return 'forwards'
}

export function roleOf(v: number, shown = run): string {
  if (!has(shown, v, FLAG.alive)) return 'failed'
  const { state } = shown.model
  if (shown.protocol?.by_content && !shown.builds('brokers')) {
    const home = state.home[v] ?? v
    const place = home === v ? 'router' : `client of ${shown.world.names[home] ?? ''}`
    return `${place}${has(shown, v, FLAG.subscriber) ? ', subscribes' : ''}`
  }
  const joined = (state.parent[v] ?? -1) >= 0
  const inTree = has(shown, v, FLAG.root)
    ? 'root'
    : joined
      ? `depth ${state.depth[v] ?? 0}`
      : 'not connected yet'
  const place = shown.builds('tree') ? inTree : 'works'
  if (!shown.offers('subscribe')) return place
  if (shown.protocol?.by_content)
    return `${place}, ${has(shown, v, FLAG.subscriber) ? 'subscribes' : 'forwards only'}`
  const channels = shown.world.channels.filter((_, c) => (((state.wants[v] ?? 0) >> c) & 1) === 1)
  return `${place}, ${channels.length ? `subscribes to ${channels.join(', ')}` : 'forwards only'}`
}

/** "R202, 11 neighbours, all correct", for screen readers. */
export function describeNode(v: number, shown: Run): string {
  const { world, state } = shown.model
  const name = world.names[v] ?? ''
  if (!has(shown, v, FLAG.alive)) return `${name}, failed`
  let neighbours = 0
  for (let k = 0; k < world.m; k++) {
    const byte = state.link[k] ?? 0
    const touches = world.from[k] === v || world.to[k] === v
    if (touches && byte & (LINK.forth | LINK.back) && !(byte & LINK.away)) neighbours++
  }
  return `${name}, ${plural(neighbours, 'neighbour')}${run.hunting ? '' : `, ${verdictOn(v, shown)}`}`
}

/** It says nothing in favour of layers that have no judge. */
function verdictOn(v: number, shown: Run): string {
  if (has(shown, v, FLAG.anyWrong)) return 'not correct yet'
  const { summary } = shown
  if (!summary?.checked || !summary.layers.length) return 'not checked'
  return summary.judgedUpTo
    ? `correct up to the layer ${summary.judgedUpTo}, higher layers not checked`
    : 'all correct'
}

/** "Node a", "Link a–b" */
export function titleOf(target: Hit, shown: Run): string {
  const { names, from, to } = shown.world
  if ('node' in target) return `Node ${names[target.node] ?? ''}`
  return `Link ${[from[target.link], to[target.link]].map((v) => names[v ?? -1] ?? '').join('–')}`
}
