/** Renders the map as PNG or SVG, with a title line that says what it shows. */
import { SvgContext } from '../canvas/svg'
import { readTheme } from '../canvas/theme'
import { comparison } from '../state/comparison.svelte'
import { clock } from '../util/format'
import { shownMaps, tinting } from '../state/picture.svelte'
import { run } from '../run/run.svelte'

const TITLE_PX = 44
/** Sharp also in print. */
const RATIO = 2

/** Size of a picture, px. */
export function size(): { width: number; height: number } {
  const sizes = [...shownMaps.keys()].map((map) => map.size)
  return {
    width: sizes.reduce((sum, { width }) => sum + width, 0),
    height: Math.max(0, ...sizes.map(({ height }) => height)) + TITLE_PX,
  }
}

/** Draws the maps, side by side, below a title line: the question, or the run's name; then the protocol and the moment. */
export function draw(ctx: CanvasRenderingContext2D, question: string): void {
  const { width } = size()
  const { color, sans } = readTheme(document.body)
  const compares = shownMaps.size > 1
  let left = 0
  for (const [map, shown] of shownMaps) {
    ctx.save()
    ctx.translate(left, TITLE_PX)
    ctx.beginPath()
    ctx.rect(0, 0, map.size.width, map.size.height)
    ctx.clip()
    map.draw(ctx)
    if (compares) {
      ctx.font = `650 15px ${sans}`
      ctx.textAlign = 'left'
      ctx.textBaseline = 'top'
      ctx.fillStyle = color.ink
      ctx.fillText(comparison.titleOf(shown), 16, 12)
    }
    ctx.restore()
    left += map.size.width
  }
  ctx.fillStyle = color.panel
  ctx.fillRect(0, 0, width, TITLE_PX)
  ctx.textBaseline = 'middle'
  ctx.font = `400 13px ${sans}`
  ctx.fillStyle = color['ink-2']
  ctx.textAlign = 'right'
  const protocol = compares ? [] : [run.protocol?.title]
  const facts = [tinting.now?.caption, ...protocol, clock(run.model.state.t, 1), 'Ringcast']
    .filter(Boolean)
    .join(' · ')
  ctx.fillText(facts, width - 16, TITLE_PX / 2)
  const room = width - 48 - ctx.measureText(facts).width
  ctx.font = `650 15px ${sans}`
  ctx.fillStyle = color.ink
  ctx.textAlign = 'left'
  ctx.fillText(shortened(ctx, question || run.scenario?.name || 'A run', room), 16, TITLE_PX / 2)
}

/** Truncates a text with an ellipsis so that it is at most `room` pixels wide. */
function shortened(ctx: CanvasRenderingContext2D, text: string, room: number): string {
  if (ctx.measureText(text).width <= room) return text
  let end = text.length
  while (end > 0 && ctx.measureText(`${text.slice(0, end)}…`).width > room) end--
  return `${text.slice(0, end)}…`
}

export function asPng(question: string): Promise<Blob> {
  const { width, height } = size()
  const canvas = new OffscreenCanvas(width * RATIO, height * RATIO)
  const ctx = canvas.getContext('2d')!
  ctx.scale(RATIO, RATIO)
  draw(ctx as unknown as CanvasRenderingContext2D, question)
  return canvas.convertToBlob({ type: 'image/png' })
}

export function asSvg(question: string): Blob {
  const { width, height } = size()
  const ctx = new SvgContext(width, height)
  draw(ctx as unknown as CanvasRenderingContext2D, question)
  return new Blob([ctx.finish(question || run.scenario?.name || 'Ringcast')], { type: 'image/svg+xml' })
}
