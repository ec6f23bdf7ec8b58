/** Exports a chart as SVG with its title, or as PNG at twice the size. */
import { plainWeight, Ruler } from '../../canvas/svgFont'
import type { Theme } from '../../canvas/theme'
import { validXml } from '../../util/xml'
import type { Chart } from './chart'
import { svgElement, svgText, wrapped } from './svg'

const PAD = 16
const TITLE = 20
const CAPTION = 13

/** A picture on the page, with the text that belongs to it. */
export interface Exportable {
  layers: readonly [SVGSVGElement, ...SVGSVGElement[]]
  theme: Theme
  /** The text changes with the progress of a sweep, which does not redraw the chart. */
  words: () => { title: string; caption: string }
}

export type DrawnChart = Chart & Exportable

/** The attributes of a layer that its contents inherit. Its font family is the family of the whole picture. */
const INHERITED = /^(fill|stroke|color|text-anchor|font-size|font-weight)/

/** Copies a layer as a group. Programs other than browsers may clip an inner SVG, and fail on Plot's style sheet. */
function asGroup(layer: SVGSVGElement): SVGGElement {
  const inherited = [...layer.attributes].filter(({ name }) => INHERITED.test(name))
  const contents = [...layer.children].filter(({ localName }) => localName !== 'style')
  const group = svgElement(
    'g',
    Object.fromEntries(inherited.map(({ name, value }) => [name, value])),
    ...contents.map((child) => child.cloneNode(true)),
  )
  if (layer.style.fontSize) group.setAttribute('font-size', layer.style.fontSize)
  return group
}

/** Replaces what programs other than browsers misread. Without `paint-order`, a halo would cover its text. */
function simplify(picture: SVGSVGElement): void {
  for (const element of picture.querySelectorAll('[font-family]')) element.removeAttribute('font-family')
  for (const element of picture.querySelectorAll('[font-weight]')) {
    const weight = Number(element.getAttribute('font-weight'))
    if (weight) element.setAttribute('font-weight', String(plainWeight(weight)))
  }
  for (const element of picture.querySelectorAll('[paint-order=stroke]')) {
    element.removeAttribute('paint-order')
    const halo = element.cloneNode(true) as Element
    halo.setAttribute('fill', 'none')
    element.setAttribute('stroke', 'none')
    element.before(halo)
  }
}

/** Returns a standalone SVG of the chart, with a background and with its title and caption above it. */
export function asSvg({ layers, words, theme: { color, sans } }: Exportable): string {
  const { title, caption } = words()
  const [width, height] = [layers[0].width.baseVal.value, layers[0].height.baseVal.value]
  let y = PAD
  const paragraph = (text: string, size: number, letter: number, fill: string, weight: number): Element[] =>
    wrapped(text, width / (size * letter)).map((line) => {
      y += size * 1.25
      return svgText(line, { x: PAD, y, 'font-size': size, 'font-weight': weight, fill })
    })
  const heading = paragraph(title, TITLE, 0.56, color.ink, 650)
  y += CAPTION / 2
  const below = paragraph(caption, CAPTION, 0.52, color['ink-3'], 400)
  const copies = layers.map(asGroup)
  const size = { width: Math.ceil(width) + 2 * PAD, height: Math.ceil(y + height) + 2 * PAD }
  const picture = svgElement(
    'svg',
    { ...size, viewBox: `0 0 ${size.width} ${size.height}`, 'font-family': new Ruler().usedFamilies(sans) },
    svgElement('rect', { ...size, fill: color.panel }),
    ...heading,
    ...below,
    svgElement('g', { transform: `translate(${PAD} ${y + PAD})` }, ...copies),
  )
  simplify(picture)
  return validXml(new XMLSerializer().serializeToString(picture))
}

/** Renders an SVG as a PNG at twice the size. Rejects if the browser cannot do that. */
export async function asPng(svg: Blob): Promise<Blob> {
  const image = new Image()
  image.src = URL.createObjectURL(svg)
  await image.decode().finally(() => URL.revokeObjectURL(image.src))
  const canvas = new OffscreenCanvas(2 * image.width, 2 * image.height)
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  return canvas.convertToBlob().catch((cause: unknown) => {
    throw new Error('this browser cannot create a PNG; export an SVG instead', { cause })
  })
}
