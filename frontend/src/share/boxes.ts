/**
 * Paints the box of an element from its computed style: its opacity, its background colour, stripes, a horizontal gradient,
 * borders with one radius, an inset shadow as a border, its outline, and a polygon as its `clip-path`.
 */
import { range } from '../util/lists'

export type Rect = Pick<DOMRect, 'x' | 'y' | 'width' | 'height'>
export type Painter = (ctx: CanvasRenderingContext2D) => void

const COLORS = /(?:rgba?|color)\([^)]*\)/g
const NONE = 'rgba(0, 0, 0, 0)'

/** Rewrites the result of `color-mix`, because few programs that read SVG know the notation `color(srgb …)`. */
export function plainColor(color: string): string {
  if (!color.startsWith('color(srgb ')) return color
  const [r = 0, g = 0, b = 0, alpha = 1] = (color.match(/-?\d[\d.]*(?:e-?\d+)?/g) ?? []).map(Number)
  const channels = [r, g, b].map((share) => Math.round(255 * share)).join(', ')
  return alpha < 1 ? `rgba(${channels}, ${alpha})` : `rgb(${channels})`
}

/** Converts a length or a percentage of `whole` to px. */
const px = (length: string, whole = 0): number =>
  length.endsWith('%') ? (parseFloat(length) * whole) / 100 : parseFloat(length) || 0

/** Begins the path of a rounded box that is `grown` by so many px on each side. */
function trace(ctx: CanvasRenderingContext2D, { x, y, width, height }: Rect, r: number, grown = 0): void {
  ctx.beginPath()
  ctx.roundRect(x - grown, y - grown, width + 2 * grown, height + 2 * grown, Math.max(0, r + grown))
}

/** Paints a `repeating-linear-gradient` of two colours, or a `linear-gradient` as a band for each of its colours. */
function paintImage(ctx: CanvasRenderingContext2D, image: string, { x, y, width, height }: Rect): void {
  const colors = (image.match(COLORS) ?? []).map(plainColor)
  if (!image.startsWith('repeating'))
    return colors.forEach((color, k) => {
      const left = (width * k) / colors.length
      ctx.fillStyle = color
      ctx.fillRect(x + left, y, width - left, height)
    })
  const stops = (image.match(/[\d.]+px/g) ?? []).map(parseFloat).filter(Boolean)
  const [stripe = 1, period = 2] = [stops[0], stops.at(-1)]
  const reach = Math.hypot(width, height) / 2
  ctx.fillStyle = colors.at(-1) ?? NONE
  if (colors.at(-1) !== NONE) ctx.fillRect(x, y, width, height)
  ctx.translate(x + width / 2, y + height / 2)
  ctx.rotate(((Number(/([\d.]+)deg/.exec(image)?.[1] ?? 180) - 90) * Math.PI) / 180)
  ctx.beginPath()
  for (const k of range(Math.ceil((2 * reach) / period)))
    ctx.rect(k * period - reach, -reach, stripe, 2 * reach)
  ctx.fillStyle = colors[0] ?? NONE
  ctx.fill()
}

/** Reads the style at once, because a computed style is empty after its element has been removed. */
export function boxPainter(box: Rect, style: CSSStyleDeclaration): Painter {
  const { x, y, width, height } = box
  const { opacity, backgroundImage, backgroundSize, clipPath } = style
  const [fill, radius] = [plainColor(style.backgroundColor), px(style.borderTopLeftRadius, width)]
  const lineOf = (name: string): { width: number; color: string; kind: string } => {
    const [size, color, kind] = ['width', 'color', 'style'].map((of) =>
      style.getPropertyValue(`${name}-${of}`),
    )
    return { width: kind === 'none' ? 0 : px(size!), color: plainColor(color!), kind: kind! }
  }
  const [, ink, spread] = /^(.*\)) 0px 0px 0px (\S+) inset$/.exec(style.boxShadow) ?? []
  const inset = ink && spread ? { width: px(spread), color: plainColor(ink), kind: 'solid' } : undefined
  const [top, left] = [inset ?? lineOf('border-top'), inset ?? lineOf('border-left')]
  const outline = lineOf('outline')
  const isFramed = top.width > 0 && left.width > 0

  return (ctx) => {
    ctx.globalAlpha = Number(opacity)
    if (clipPath.startsWith('polygon(')) {
      ctx.beginPath()
      for (const [dx = '', dy = ''] of clipPath
        .slice(8, -1)
        .split(', ')
        .map((corner) => corner.split(' ')))
        ctx.lineTo(x + px(dx, width), y + px(dy, height))
    } else trace(ctx, box, radius)
    ctx.fillStyle = fill
    if (fill !== NONE) ctx.fill()
    if (backgroundImage !== 'none') {
      // An image that is lower than its box lies in the middle.
      const high = px(backgroundSize.split(' ')[1] ?? '', height) || height
      const band = { x, y: y + (height - high) / 2, width, height: high }
      ctx.save()
      trace(ctx, band, high < height ? 0 : radius)
      ctx.clip()
      paintImage(ctx, backgroundImage, band)
      ctx.restore()
    }
    for (const line of isFramed ? [top, outline] : [outline]) {
      if (!line.width) continue
      trace(ctx, box, radius, (line === top ? -line.width : line.width) / 2)
      ctx.setLineDash(line.kind === 'dashed' ? [3, 2] : [])
      ctx.strokeStyle = line.color
      ctx.lineWidth = line.width
      ctx.stroke()
    }
    if (isFramed) return
    ctx.fillStyle = top.width ? top.color : left.color
    if (top.width || left.width) ctx.fillRect(x, y, left.width || width, top.width || height)
  }
}
