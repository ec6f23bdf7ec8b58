/**
 * Copies elements of the page into a saved picture, so that the air view and the chart of a repair have only one drawing.
 *
 * The browser lays out a hidden clone at its full height, without controls and without the elements that have the
 * attribute `data-unsaved`. Each box and each line of text then becomes a shape. An SVG's `foreignObject` would be less
 * work, but programs for slides do not draw it. Only the styles that `boxes.ts` lists are copied.
 */
import { path } from '../canvas/paint'
import { sortBy } from '../util/lists'
import { theme } from '../util/theme.svelte'
import { column, row, space, type Block } from './blocks'
import { boxPainter, plainColor, type Painter, type Rect } from './boxes'

/** What is never saved, such as the texts for screen readers. */
const UNSAVED = '[data-unsaved], [role=tooltip], .aloud'
/** A repair's chart and the accounts keep these: their bars, timers and causes are buttons, and icons mark correct steps. */
const CONTROLS = 'button, svg[viewBox]'

/** Returns the lines into which the browser has broken a text. */
function linesOf(node: Text): { text: string; rect: DOMRect }[] {
  const range = new Range()
  const rectOf = (from: number, to: number): DOMRect => {
    range.setStart(node, from)
    range.setEnd(node, to)
    return range.getBoundingClientRect()
  }
  const lines: { from: number; to: number; top: number }[] = []
  for (const { 0: letter, index } of node.data.matchAll(/\S/gu)) {
    const [last, to] = [lines.at(-1), index + letter.length]
    const { top, height } = rectOf(index, to)
    if (last && top < last.top + height / 2) last.to = to
    else if (height) lines.push({ from: index, to, top })
  }
  return lines.map(({ from, to }) => ({
    text: node.data.slice(from, to).replaceAll(/[ \t\n]+/g, ' '),
    rect: rectOf(from, to),
  }))
}

/** Truncates a text with an ellipsis so that it is at most `room` pixels wide. */
function shortened(ctx: CanvasRenderingContext2D, text: string, room: number): string {
  const letters = Array.from(text)
  while (letters.length && ctx.measureText(`${letters.join('')}…`).width > room) letters.pop()
  return `${letters.join('')}…`
}

function textPainter(text: string, at: Rect, element: Element, style: CSSStyleDeclaration): Painter {
  const [font, color] = [`${style.fontWeight} ${style.fontSize} ${style.fontFamily}`, plainColor(style.color)]
  const isCut = style.textOverflow === 'ellipsis' && element.scrollWidth > element.clientWidth
  const room = element.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight)
  return (ctx) => {
    ctx.font = font
    ctx.fillStyle = color
    ctx.textAlign = 'left'
    ctx.textBaseline = 'middle'
    ctx.fillText(isCut ? shortened(ctx, text, room) : text, at.x, at.y + at.height / 2)
  }
}

function pathPainter(element: SVGPathElement, origin: DOMRect, style: CSSStyleDeclaration): Painter {
  const outline = path(element.getAttribute('d') ?? '')
  const { a: scale, e: x, f: y } = element.getScreenCTM()!
  const { fill, stroke, strokeWidth } = style
  return (ctx) => {
    ctx.translate(x - origin.x, y - origin.y)
    ctx.scale(scale, scale)
    ctx.fillStyle = plainColor(fill)
    ctx.strokeStyle = plainColor(stroke)
    ctx.lineWidth = parseFloat(strokeWidth)
    if (fill !== 'none') ctx.fill(outline)
    if (stroke !== 'none') ctx.stroke(outline)
  }
}

/** Reads the boxes and texts of an element that is laid out. */
function blockOf(root: HTMLElement): Block {
  const origin = root.getBoundingClientRect()
  const { x, y, width, height } = origin
  const within = (r: DOMRect): Rect => ({ x: r.x - x, y: r.y - y, width: r.width, height: r.height })
  const shapes: { z: number; paint: Painter }[] = []
  function read(element: Element, outerZ: number): void {
    const style = getComputedStyle(element)
    if (style.display === 'none') return
    const z = style.zIndex === 'auto' ? outerZ : Number(style.zIndex)
    const paint =
      element instanceof SVGPathElement
        ? pathPainter(element, origin, style)
        : boxPainter(within(element.getBoundingClientRect()), style)
    shapes.push({ z, paint })
    for (const child of element.childNodes)
      if (child instanceof Element) read(child, z)
      else if (child instanceof Text)
        for (const { text, rect } of linesOf(child))
          shapes.push({ z, paint: textPainter(text, within(rect), element, style) })
  }
  read(root, 0)
  const ordered = sortBy(shapes, ({ z }) => z)
  return {
    size: { width, height },
    draw(ctx) {
      for (const { paint } of ordered) {
        ctx.save()
        paint(ctx)
        ctx.restore()
      }
    },
  }
}

/** A clip asks for a copy in every frame, and most frames have the same elements. */
const copies = new WeakMap<Element, { key: string; block: Block }>()

function copyOf(element: HTMLElement): Block {
  // The markup does not say which option is selected.
  const choices = Array.from(element.querySelectorAll('select'), (one) => one.selectedOptions[0]?.text ?? '')
  const key = [element.outerHTML, choices, element.clientWidth, theme.name].join()
  const known = copies.get(element)
  if (known?.key === key) return known.block
  const clone = element.cloneNode(true) as HTMLElement
  clone.querySelectorAll('select').forEach((select, k) => select.replaceWith(`\u00a0${choices[k]}`))
  const leftOut = ['repair', 'accounts'].includes(element.dataset.saved ?? '')
    ? UNSAVED
    : `${UNSAVED}, ${CONTROLS}`
  clone.querySelectorAll(leftOut).forEach((part) => part.remove())
  // One more pixel makes up for the rounding of the width, which could break a line.
  clone.style.cssText += `;position:fixed;top:0;left:0;box-sizing:border-box;width:${element.clientWidth + 1}px;
    height:auto;min-height:0;margin:0;overflow:visible;visibility:hidden`
  element.after(clone)
  try {
    const block = blockOf(clone)
    copies.set(element, { key, block })
    return block
  } finally {
    clone.remove()
  }
}

/** Returns the displayed chart of a run's repair, which the attribute `data-session` identifies. */
export const chartElement = (session: string): HTMLElement | undefined =>
  [...document.querySelectorAll<HTMLElement>('[data-saved=repair]')].find(
    ({ dataset, clientWidth }) => dataset.session === session && clientWidth,
  )

export function savedChart(session: string): Block {
  const element = chartElement(session)
  return element ? copyOf(element) : space(0, 0)
}

/** Returns the displayed elements with this value of `data-saved` one below the other, indented as on the page. */
export function savedElements(part: 'air' | 'accounts' | 'tint'): Block {
  const elements = [...document.querySelectorAll<HTMLElement>(`[data-saved=${part}]`)].filter(
    ({ clientWidth }) => clientWidth,
  )
  const lefts = elements.map((element) => element.getBoundingClientRect().left)
  return column(
    elements.map((element, k) => row([space(lefts[k]! - Math.min(...lefts), 1), copyOf(element)])),
    4,
  )
}
