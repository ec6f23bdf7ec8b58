/** Lists the symbols that the pictures draw, for the row below the stage and for saved pictures. */
import { hasGreen } from '../canvas/map/wave'
import { Picture } from '../canvas/picture'
import { outcomeOf } from '../run/measures/outcome'
import { FLAG, nodeCount } from '../run/model'
import type { Run } from '../run/run.svelte'
import type { Glyph } from '../run/symbols'
import { bands } from './bands.svelte'
import { pictures } from './hook'
import { ui } from './openPanels.svelte'
import { showsTree } from './picture.svelte'
import { shownRoutes } from './shownRoutes.svelte'
import { sketches, type LegendEntry } from './sketches.svelte'

/** The pictures show the route of a real publication. */
const hasRoute = (shown: Run): boolean =>
  Boolean(shown.summary) &&
  !sketches.of(shown) &&
  [...pictures].some(
    ([picture, of]) => of === shown && picture instanceof Picture && picture.paths.strength > 0,
  )
const hasDelivered = (shown: Run): boolean =>
  hasRoute(shown) && shown.publications.slice(-1).some((latest) => outcomeOf(latest).arrived > 0)
/** The model is not reactive, but the summary changes with it. */
const hasCorrupted = ({ summary, model }: Run): boolean =>
  Boolean(summary) && model.state.flags.some((flags) => flags & FLAG.alive && flags & FLAG.corrupted)

const hasSubscriptions = ({ protocol, state }: Run): boolean =>
  Boolean(protocol?.messages.some(({ name, shape }) => shape === 'subscription' && state?.counts[name]))

const marksWrong = ({ hunting }: Run): boolean => !hunting && ui.shows('control')

/** Returns the legend of these pictures, the most important entry first. */
export function legendOf(drawn: Iterable<readonly [object, Run]>): LegendEntry[] {
  const views = [...drawn]
  const runs = [...new Set(views.map(([, shown]) => shown))]
  const hasMap = views.some(([view]) => 'scene' in view)
  const hasStructure = views.some(([view]) => 'figure' in view)
  const hasTree = (shown: Run): boolean => shown.builds('tree') && (hasStructure || showsTree())
  const floods = hasMap ? runs.flatMap((shown) => sketches.floodOf(shown)?.legend ?? []) : []
  /** In the order in which they stay when the row is too short. */
  const SYMBOLS: [Glyph, string, isUsed: (shown: Run) => unknown][] = [
    ['subscriber', 'subscriber', ({ summary }) => summary?.subscribers],
    ['delivered', 'got the publication', hasDelivered],
    ['corrupted', 'corrupted', hasCorrupted],
    ['wrong', 'wrong state', (shown) => marksWrong(shown) && shown.summary?.lost],
    [
      'learning',
      'wrong in an upper layer',
      (shown) => marksWrong(shown) && shown.summary && shown.summary.wrong > shown.summary.lost,
    ],
    [
      'learned',
      'just updated',
      (shown) =>
        marksWrong(shown) &&
        hasMap &&
        shown.summary &&
        !shown.world.corners?.length &&
        hasGreen(shown.model.state),
    ],
    ['failed', 'switched off', ({ summary, world }) => summary && summary.alive < nodeCount(world)],
    ['broker', 'broker', (shown) => shown.builds('brokers') && showsTree()],
    ['root', 'root', hasTree],
    [
      'step',
      'a step between two positions of one node',
      (shown) =>
        shown.builds('ring') &&
        hasStructure &&
        shown.publications.length &&
        hasRoute(shown) &&
        !bands.of(shown),
    ],
    ['tree', 'tree link', hasTree],
    ['sub', 'subscription', hasSubscriptions],
    ['quality', 'link quality', ({ world }) => hasMap && !floods.length && world.quality],
  ]

  const own = SYMBOLS.filter(([, , isUsed]) => runs.some(isUsed))
  const all = [
    ...own.slice(0, 1),
    ...runs.flatMap((shown) => bands.of(shown)?.legend ?? []),
    ...runs.flatMap((shown) => shownRoutes.of(shown)?.legend ?? []),
    ...(sketches.current?.legend ?? []),
    ...floods,
    ...own.slice(1),
  ]
  return [...new Map(all.map(([glyph, label]) => [label, glyph]))].map(([label, glyph]) => [glyph, label])
}
