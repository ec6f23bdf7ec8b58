/** Lists the symbols of a structure. */
import { FLAG } from '../../run/model'
import type { LegendEntry } from '../glyphs'
import { entriesOf, linkSymbol } from '../legend'
import { waits } from '../named'
import type { Paths } from '../paths'
import { linkKind } from '../tree'
import type { Figure } from './figure'
import { sheetOf } from './painter'
import { routeOf, type Moment } from './traffic'

/** A ring without names has amber bands where its nodes are wrong. */
const BANDS: [LegendEntry, LegendEntry] = [
  [[{ d: 'M-6 0H6', stroke: 'wrong', width: 7 }], 'wrong nodes'],
  [[{ d: 'M-6 0H6', stroke: 'wrong-soft', width: 7 }], 'nodes wrong in an upper layer'],
]

export function legendOfFigure(figure: Figure, paths: Paths, moment: Moment): LegendEntry[] {
  const { scene, drawing, links, loose, failed } = figure
  const { world, state } = scene
  const drawn = new Set<string>()
  const sketched = paths.sketch?.legend(sheetOf(figure, paths.sketch)) ?? []
  // A sketch of another moment draws nothing on a structure.
  figure.marks.addSymbols(drawn, sketched.length ? paths.sketch?.haloed : undefined)
  for (const { link } of [...links, ...loose, ...failed])
    drawn.add(linkSymbol(scene, link, linkKind(world, state, link)))
  const { ways, steps } = routeOf(figure, paths, moment)
  if (ways.length) drawn.add('route')
  if (steps.length) drawn.add('step')
  const wrong =
    drawing.laps && drawing.showsWrong ? scene.nodes.filter((v) => state.flags[v]! & FLAG.anyWrong) : []
  return [
    ...entriesOf(drawn),
    ...BANDS.filter((_, k) => wrong.some((v) => +waits(state, v) === k)),
    ...sketched,
  ]
}
