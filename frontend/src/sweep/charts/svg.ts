/** Creates the SVG elements that Observable Plot does not draw. */
import type { Theme } from '../../canvas/theme'
import type { Dot } from './distributions'

export interface Point {
  x: number
  y: number
}

/** A chart without its dots, and the places of the dots. */
export interface Picture {
  svg: SVGSVGElement
  spots: (Point & { dot: Dot })[]
  /** The radius of the dots; 0: they are not drawn. */
  radius: number
  /** The label of a selected dot stays within these edges, px. */
  top: number
  right: number
}

export type Attributes = Record<string, string | number>

export function svgElement<Name extends keyof SVGElementTagNameMap>(
  name: Name,
  attributes: Attributes,
  ...children: (Node | string)[]
): SVGElementTagNameMap[Name] {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name)
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value))
  element.append(...children)
  return element
}

export const svgText = (text: string, attributes: Attributes): SVGTextElement =>
  svgElement('text', { 'font-size': 13, 'text-anchor': 'start', ...attributes }, text)

/** Returns the attributes that keep a text legible above lines and dots. */
export const halo = ({ color }: Theme): Attributes => ({
  stroke: color.panel,
  'stroke-width': 4,
  'stroke-linejoin': 'round',
  'paint-order': 'stroke',
})

/** Breaks text into lines of about `most` characters, because SVG does not wrap text. “%” stays with its number. */
export function wrapped(text: string, most: number): string[] {
  const lines: string[] = []
  for (const word of text.split(/ (?!%)/)) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + 1 + word.length <= most)
      lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}
