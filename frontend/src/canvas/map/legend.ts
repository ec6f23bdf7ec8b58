/** Lists the symbols that are in sight on the map. */
import { intactHops } from '../failures'
import type { LegendEntry } from '../glyphs'
import { addNode, entriesOf, linkSymbol } from '../legend'
import type { Moment } from './painter'
import { isInSight, LOOKS } from './scene'
import { sheetOf } from './sheet'
import { olderPaths } from './traffic'

const STORED: LegendEntry = [[{ d: 'M-3 0H3', stroke: 'pub', width: 11 }], 'number of stored publications']
const ACCESS: LegendEntry = [[{ d: 'M-9 0H9', stroke: 'ink-3', width: 2 }], 'client’s link']

export function legendOfMap({ scene, paths, broadcasts, now }: Moment): LegendEntry[] {
  const { world, look, traits, badge, kind, font, walks } = scene
  const drawn = new Set<string>()
  const others = new Set<LegendEntry>()
  // Thousands of nodes have only a few different symbols.
  const known = new Set<number>()
  for (let v = 0; v < world.n; v++) {
    if (!isInSight(scene, v)) continue
    const isHaloed = paths.drawn?.haloed?.has(v) ?? false
    const key = 2 * (traits[v]! * LOOKS.length + look[v]!) + Number(isHaloed)
    if (!known.has(key)) addNode(drawn, look[v]!, traits[v]!, font > 0, isHaloed)
    known.add(key)
    if (badge[v]) others.add(STORED)
    if (scene.home[v] !== v) others.add(ACCESS)
  }
  if (scene.wrong.nodes.some((v) => isInSight(scene, v))) drawn.add('wrong')
  if (scene.lossy.some(({ a, b }) => isInSight(scene, a) || isInSight(scene, b))) drawn.add('lossy-link')
  for (let k = 0; k < world.m; k++)
    if (isInSight(scene, world.from[k]!) || isInSight(scene, world.to[k]!))
      drawn.add(linkSymbol(scene, k, kind[k]!))
  if (walks) drawn.delete('excluded')
  if (world.quality && (drawn.delete('shortcut') || drawn.has('tree'))) drawn.add('quality')
  if (!paths.drawn && !scene.quiet) {
    if (intactHops(scene, paths.path).some(({ start }) => start <= now)) drawn.add('route')
    if (olderPaths(scene, paths).some(([first]) => first && first.start <= now)) drawn.add('earlier')
  }
  return [
    ...entriesOf(drawn, scene.marked, paths.sketch),
    ...(paths.drawn?.legend(sheetOf(scene)) ?? []),
    ...others,
    ...(broadcasts?.legend() ?? []),
  ]
}
