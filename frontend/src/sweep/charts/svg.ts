/** Creates the SVG elements that Observable Plot does not draw. */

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
