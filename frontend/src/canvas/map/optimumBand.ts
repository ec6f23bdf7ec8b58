/** Paints an optimal route as a pale band below the links of the map. */
import type { Part } from '../glyphs'
import { lineBetween, stroke } from '../pen'
import { mix } from '../theme'
import type { Shade } from './painter'
import { trailWidth } from './traffic'

export const BAND_SYMBOL: Part[] = [
  {
    d: 'M-4 -4.5h8a4.5 4.5 0 0 1 0 9h-8a4.5 4.5 0 0 1 0 -9z',
    fill: 'sub-soft',
    stroke: 'sub',
    width: 1,
    dash: [2, 1.5],
  },
]

/** `links` are pairs of nodes. The dashed rim sets the band apart from a selected link, also in grey print. */
export const optimumBand = (links: readonly (readonly [number, number])[]): Shade => ({
  below(ctx, scene) {
    const { color, dark } = scene.theme
    const width = 3.2 * trailWidth(scene) + 4
    ctx.beginPath()
    for (const [a, b] of links)
      if (Number.isFinite(scene.sx[a]! + scene.sx[b]!)) lineBetween(ctx, scene, a, b)
    ctx.lineCap = 'butt'
    stroke(ctx, color.sub, width + 3, [4, 3])
    ctx.lineCap = 'round'
    stroke(ctx, mix(color.sub, color.paper, dark ? 0.72 : 0.82), width)
  },
  above: () => [],
})
