/** Lists the symbols that are in sight on the map. */
import { FLAG } from '../../run/model'
import { intactHops } from '../failures'
import type { LegendEntry } from '../glyphs'
import { addNode, entriesOf, linkSymbol } from '../legend'
import { waits } from '../named'
import { WRONG_BADGE } from './badges'
import type { Moment } from './painter'
import { DOTS, isInSight, LOOKS } from './scene'
import { sheetOf } from './sheet'
import { olderPaths } from './traffic'
import { hasGreen, waveState } from './wave'

const STORED: LegendEntry = [[{ d: 'M-3 0H3', stroke: 'pub', width: 11 }], 'number of stored publications']
const ACCESS: LegendEntry = [[{ d: 'M-9 0H9', stroke: 'ink-3', dash: [1.5, 2.5] }], 'client’s link']

export function legendOfMap({ scene, paths, broadcasts, now, speed }: Moment): LegendEntry[] {
  const { world, state, look, traits, badge, kind, font, walks } = scene
  const drawn = new Set<string>()
  const others = new Set<LegendEntry>()
  const { tint } = waveState(scene, now, speed)
  const hasWave = tint >= 0
  // Thousands of nodes have only a few different symbols.
  const known = new Set<number>()
  for (let v = 0; v < world.n; v++) {
    if (!isInSight(scene, v)) continue
    const isHaloed = paths.drawn?.haloed?.has(v) ?? false
    const key = 2 * (traits[v]! * LOOKS.length + look[v]!) + Number(isHaloed)
    if (!known.has(key)) addNode(drawn, look[v]!, traits[v]!, font > 0, isHaloed)
    known.add(key)
    if (badge[v]! & WRONG_BADGE && !font) drawn.add('wrong')
    if (badge[v]! > WRONG_BADGE) others.add(STORED)
    if (scene.home[v] !== v) others.add(ACCESS)
    if (hasWave && state.flags[v]! & FLAG.alive && waits(state, v)) drawn.add('learning')
    if (scene.region[v] && !font && !walks) drawn.add('region')
  }
  if (hasWave && hasGreen(state, now, speed, tint > 0 && scene.r >= DOTS)) drawn.add('learned')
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
    ...entriesOf(drawn),
    ...(paths.drawn?.legend(sheetOf(scene)) ?? []),
    ...others,
    ...(broadcasts?.legend() ?? []),
  ]
}
