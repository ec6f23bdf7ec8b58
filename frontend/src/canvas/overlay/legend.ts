/** Lists the symbols of a structure. */
import type { LegendEntry } from '../glyphs'
import { entriesOf, linkSymbol } from '../legend'
import type { Marked } from '../named'
import type { Paths } from '../paths'
import { linkKind } from '../tree'
import type { Figure } from './figure'
import { sheetOf } from './painter'
import { routeOf, type Moment } from './traffic'

export function legendOfFigure(figure: Figure, paths: Paths, moment: Moment, marked: Marked): LegendEntry[] {
  const { scene, links, loose, failed } = figure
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
  if (figure.marks.wrong.nodes.some((v) => figure.seatsOf(v).length)) drawn.add('wrong')
  if (figure.lossyLines(marked.lossy).length) drawn.add('lossy-link')
  return [...entriesOf(drawn, marked, paths.sketch), ...sketched]
}
