/** Defines the symbols of the pictures and the web UI as SVG path data. Each symbol is readable without colour. */
import type { Glyph, Loss } from '../run/symbols'
import { moved, n, shape } from './shapes'
import type { Token } from './theme'

/** One stroke of a symbol. Hatched fills are amber on soft amber. */
export interface Part {
  d: string
  fill?: Token | 'sub-soft' | 'hatch'
  stroke?: Token | 'path'
  width?: number
  dash?: readonly number[]
}

/** A symbol, and what it means. */
export type LegendEntry = readonly [Glyph | Part[], string]

/** Returns the outline of the symbol for a lost message, with radius `r`. The message came along +x. */
export function lossShape(loss: Loss, r: number): string {
  switch (loss) {
    case 'loss':
      return shape.rays(r)
    case 'fading':
      return shape.waves(r)
    case 'collision':
      return shape.clash(r)
    case 'busy':
      return shape.bars(r)
    case 'dead-end':
      return shape.wall(r)
  }
}

/** Returns the black sign of a fault on a link or a node, with the radius `r`. */
export function faultSign(fault: 'failed' | 'lossy' | 'oneway', r: number): Part[] {
  const d = { failed: shape.cross(0.36 * r), lossy: shape.zigzag(0.58 * r), oneway: shape.chevron(0.45 * r) }
  return [
    { d: shape.circle(r), fill: 'ink', stroke: 'paper', width: Math.min(1.5, r / 5) },
    { d: d[fault], stroke: 'paper', width: Math.max(1, r * (fault === 'lossy' ? 0.15 : 0.19)) },
  ]
}

/** Why a subscriber lacks a publication that is no longer on its way. */
export type Lack = 'missed' | 'kept' | 'out-of-reach'

/** Returns the badge at the upper right of a hollow subscriber, with the radius `r`. Only a miss is black. */
export function lackBadge(lack: Lack, r: number): Part[] {
  const width = Math.max(1, 0.27 * r)
  if (lack === 'missed')
    return [
      { d: shape.circle(r), fill: 'ink', stroke: 'paper', width: r / 5 },
      { d: `M0 ${n(-0.5 * r)}L0 ${n(0.08 * r)}M0 ${n(0.5 * r)}L0 ${n(0.52 * r)}`, stroke: 'paper', width },
    ]
  const [x, y] = [n(0.26 * r), n(0.36 * r)]
  return [
    { d: shape.circle(0.9 * r), fill: 'panel', stroke: 'ink', width: Math.max(0.8, r / 6) },
    {
      d: lack === 'kept' ? `M-${x} -${y}L-${x} ${y}M${x} -${y}L${x} ${y}` : shape.line(0.42 * r),
      stroke: 'ink',
      width: 0.85 * width,
    },
  ]
}

/** Returns the small mark of a fault, which a node with its name inside has at its corner. */
export const cornerMark = (state: 'failed' | 'corrupted', size: number): Part[] =>
  state === 'failed' ? faultSign(state, 2.1 * size) : glyph(state, 1.1 * size)

const movedBy = (parts: Part[], dx: number, dy: number): Part[] =>
  parts.map((part) => ({ ...part, d: moved(part.d, dx, dy) }))

/** Returns the icon of a named node with the outline `node` and a corner mark. */
const withMark = (node: Omit<Part, 'd'>, mark: Part[]): Part[] => [
  { ...node, d: shape.circle(5.8, -1, 1), fill: 'paper', width: 1.1 },
  ...movedBy(mark, 3.8, -3.8),
]

/** Returns the strokes of a symbol around (0, 0); `r` is the radius of a plain node in the same picture. */
export function glyph(name: Glyph, r: number): Part[] {
  // Strokes grow with small symbols only, so that large ones do not get coarse.
  const w = Math.min(1.25, 0.62 + r * 0.16) + Math.max(0, r - 5) * 0.09
  switch (name) {
    case 'forwards':
      return [{ d: shape.circle(r), fill: 'paper', stroke: 'ink', width: w }]
    case 'subscriber':
      // On the largest maps, a smaller disc would vanish among the other nodes.
      return [{ d: shape.circle(Math.max(3.2, r * 1.35)), fill: 'ink', stroke: 'paper', width: 1.5 }]
    case 'broker':
      return [{ d: shape.square(r), fill: 'paper', stroke: 'ink', width: w + 0.3 }]
    case 'broker-subscriber':
      return [{ d: shape.square(r * 1.15), fill: 'ink', stroke: 'paper', width: 1.5 }]
    case 'delivered':
      return [
        {
          d: shape.circle(r * 1.35 + Math.min(3, 1 + r * 0.5) + 0.8),
          fill: 'paper',
          stroke: 'pub',
          width: 1.6,
        },
        { d: shape.circle(r * 1.35), fill: 'pub' },
      ]
    case 'root':
      return [
        {
          d: shape.square(r + Math.min(3, 1 + r * 0.5)),
          fill: 'paper',
          stroke: 'ink',
          width: Math.min(2.2, 1 + r * 0.3),
        },
      ]
    case 'root-subscriber':
      return [glyph('root', r)[0]!, { d: shape.circle(r), fill: 'ink' }]
    case 'root-delivered':
    case 'root-publisher':
      return [
        { ...glyph('root', r)[0]!, stroke: 'pub' },
        { d: name === 'root-publisher' ? shape.arrow(r) : shape.circle(r), fill: 'pub' },
      ]
    case 'publisher':
      return [
        { d: shape.circle(r * 2.1), fill: 'paper', stroke: 'pub', width: Math.min(2, 0.8 + r * 0.3) },
        { d: shape.arrow(r * 1.35), fill: 'pub' },
      ]
    case 'named-publisher':
      // The name takes the place of the arrowhead, which moves beside the node.
      return [
        { d: shape.circle(4, -3.4), fill: 'paper', stroke: 'ink', width: 1.1 },
        { d: moved(shape.arrow(3.6), 4.4, 0), fill: 'pub' },
      ]
    case 'named-corrupted':
      return withMark({ stroke: 'ink' }, cornerMark('corrupted', 1.55))
    case 'named-failed':
      return withMark({ stroke: 'ink-3', dash: [1.6, 2.4] }, cornerMark('failed', 1.8))
    case 'publisher-subscriber':
    case 'root-publisher-subscriber': {
      const [outline, arrow] = glyph(name === 'publisher-subscriber' ? 'publisher' : 'root-publisher', r)
      return [
        { ...outline!, fill: 'ink' },
        { ...arrow!, fill: 'paper' },
      ]
    }
    case 'wrong':
    case 'learning':
      return [
        { d: shape.circle(r * 2.1), fill: 'wrong-soft', stroke: 'wrong', width: name === 'wrong' ? 2 : 1 },
        ...glyph('forwards', r),
      ]
    case 'on-its-way':
      return [{ d: shape.circle(Math.max(2.6, r * 1.35)), fill: 'paper', stroke: 'pub', width: w + 0.7 }]
    case 'kept':
    case 'missed':
    case 'out-of-reach':
      return [
        ...movedBy(glyph('on-its-way', r), -0.35 * r, 0.35 * r),
        ...movedBy(lackBadge(name, 1.15 * r), r, -r),
      ]
    case 'decides':
      return [
        { d: shape.circle(r * 2.1), fill: 'sub-soft', stroke: 'sub', width: 2 },
        ...glyph('forwards', r),
      ]
    case 'believed':
      return [
        { d: shape.circle(r * 2.1), fill: 'wrong-soft', stroke: 'wrong-ink', width: 1.6, dash: [3, 2.4] },
      ]
    case 'would-get':
      return [
        { d: shape.circle(r * 2.1), fill: 'pub-soft', stroke: 'pub', width: 1.3, dash: [2, 2.6] },
        { d: shape.circle(r * 1.1), fill: 'ink' },
      ]
    case 'possible-link':
      return [{ d: shape.line(r), stroke: 'sub', width: 3.2 }]
    case 'weak-link':
      return [{ d: shape.line(r), stroke: 'sub', width: 1.8, dash: [4, 4] }]
    case 'route':
      return [{ d: shape.line(r), stroke: 'pub', width: 3.2 }]
    case 'possible-route':
      return [
        { d: `M-10 -4.5H10V4.5H-10z`, fill: 'pub-soft' },
        { d: shape.line(r - 1), stroke: 'pub', width: 1.8, dash: [6, 4] },
      ]
    case 'special':
      return [
        { d: shape.hexagon(r * 2.3), fill: 'sub-soft', stroke: 'sub', width: 1.3 },
        ...glyph('forwards', r),
      ]
    case 'duplicates':
      return [
        { d: shape.circle(r * 1.5, -r * 0.7), stroke: 'verdict', width: 1.8 },
        { d: shape.circle(r * 1.5, r * 0.7), stroke: 'verdict', width: 1.8 },
      ]
    case 'failed': {
      const outer = Math.max(r * 2.7, Math.min(8, 3 + r * 2))
      return [
        { d: shape.circle(outer), fill: 'paper', stroke: 'ink', width: 1.6, dash: [3.5, 3] },
        { d: shape.cross(outer * 0.46), stroke: 'ink', width: Math.min(3, outer * 0.36) },
      ]
    }
    case 'corrupted':
      return [
        { d: shape.diamond(r * 2.1), fill: 'paper', stroke: 'ink', width: w + 0.35 },
        { d: shape.bolt(r * 2.1), stroke: 'ink', width: w + 0.25 },
      ]
    case 'pub':
      return [{ d: shape.arrow(r), fill: 'pub' }]
    case 'sub':
      return [{ d: shape.chevron(r), stroke: 'sub', width: Math.max(1.4, r * 0.5) }]
    case 'unsub':
      return [
        { d: shape.circle(r), fill: 'panel', stroke: 'sub', width: r * 0.26 },
        { d: shape.line(r * 0.48), stroke: 'sub', width: r * 0.3 },
      ]
    case 'sub-crowd':
      return [{ d: shape.square(r / 4), fill: 'sub' }]
    case 'ripple':
      return [{ d: shape.circle(r), stroke: 'pub', width: 1 }, ...glyph('forwards', r / 2.5)]
    case 'structure':
      return [{ d: `M0 ${n(-r)}V${n(r)}`, stroke: 'ink-3', width: 1.4 }]
    case 'ok':
      return [
        { d: shape.circle(r), fill: 'legit' },
        { d: shape.tick(r), stroke: 'panel', width: r * 0.27 },
      ]
    case 'unchecked':
      return [{ d: shape.circle(r * 0.9), stroke: 'ghost', width: r * 0.21, dash: [r * 0.5, r * 0.44] }]
    case 'bad':
      return [
        {
          d: `M0 ${n(-r)}L${n(r * 1.07)} ${n(r * 0.93)}H${n(-r * 1.07)}z`,
          fill: 'hatch',
          stroke: 'wrong-ink',
          width: r * 0.21,
        },
      ]
    case 'cross':
      return [{ d: shape.cross(r), stroke: 'ink', width: r * 0.57 }]
    case 'restore':
      return [
        { d: shape.circle(r), fill: 'panel', stroke: 'ink', width: r * 0.26 },
        { d: shape.tick(r), stroke: 'ink', width: r * 0.3 },
      ]
    case 'tree':
      return [{ d: shape.line(r), stroke: 'tree', width: 2.8 }]
    case 'shortcut':
      return [{ d: shape.line(r), stroke: 'chord', width: 1.2 }]
    case 'earlier':
      return [{ d: shape.line(r), stroke: 'pub', width: 0.7 }]
    case 'step':
      return [{ d: `M${n(-r)} 3Q0 -8 ${n(r)} 3`, stroke: 'pub', width: 1 }]
    case 'excluded':
      return [{ d: shape.line(r), stroke: 'excl', width: 1.4, dash: [1, 4] }]
    case 'dangling':
      return [{ d: shape.line(r), stroke: 'ghost', width: 1.2, dash: [3, 3] }]
    case 'dead':
    case 'oneway':
    case 'lossy-link':
      return [
        { d: shape.line(r), stroke: 'ink', width: 1.4 },
        ...faultSign(name === 'dead' ? 'failed' : name === 'oneway' ? name : 'lossy', 6.8),
      ]
    case 'quality':
      return [0.8, 2, 3.6].map((width, i) => ({
        d: `M${n(-r)} ${n((i - 1) * r * 0.55)}H${n(r)}`,
        stroke: 'chord',
        width,
      }))
    case 'move':
      return [{ d: shape.move(r), stroke: 'ink', width: r * 0.26 }]
    case 'halt':
      return [{ d: shape.bars(r), stroke: 'ink', width: r * 0.42 }]
    case 'join':
      return [{ d: shape.plus(r), stroke: 'ink', width: r * 0.42 }]
    case 'differs':
      return [
        {
          d: `M${n(-r)} ${n(-r * 0.4)}H${n(r)}M${n(-r)} ${n(r * 0.4)}H${n(r)}M${n(-r * 0.5)} ${n(r)}L${n(r * 0.5)} ${n(-r)}`,
          stroke: 'ink',
          width: r * 0.34,
        },
      ]
    case 'storm':
      return [
        {
          d: `M${n(-r * 0.62)} ${n(r * 0.1)}a${n(r * 0.42)} ${n(r * 0.42)} 0 0 1 ${n(r * 0.1)} ${n(-r * 0.82)}a${n(r * 0.58)} ${n(r * 0.58)} 0 0 1 ${n(r * 1.05)} ${n(r * 0.12)}a${n(r * 0.36)} ${n(r * 0.36)} 0 0 1 ${n(r * 0.05)} ${n(r * 0.7)}z`,
          fill: 'paper',
          stroke: 'ink',
          width: 1.3,
        },
        {
          d: `M${n(r * 0.12)} ${n(-r * 0.1)}L${n(-r * 0.22)} ${n(r * 0.5)}H${n(r * 0.2)}L${n(-r * 0.06)} ${n(r)}`,
          stroke: 'wrong-ink',
          width: 1.5,
        },
      ]
    default:
      return [{ d: lossShape(name, r), stroke: 'ink-2', width: 1.5 }]
  }
}

/** Radius that fills a 16 × 16 box well, per symbol. */
export const ICON: Partial<Record<Glyph, number>> = {
  forwards: 4.5,
  subscriber: 3.7,
  broker: 4.3,
  'broker-subscriber': 4,
  delivered: 2.9,
  root: 3.2,
  'root-subscriber': 3.2,
  publisher: 3,
  'named-publisher': 3,
  'publisher-subscriber': 3,
  wrong: 3.3,
  learning: 3.3,
  'on-its-way': 3.7,
  kept: 3.5,
  missed: 3.5,
  'out-of-reach': 3.5,
  'would-get': 3,
  decides: 3,
  believed: 3,
  special: 3.1,
  duplicates: 2.9,
  failed: 1.9,
  corrupted: 3.1,
  pub: 6.6,
  sub: 4.3,
  unsub: 5.8,
  structure: 4,
  cross: 4,
  restore: 6,
  storm: 7,
  move: 6,
  halt: 5,
  join: 4.6,
  differs: 5,
  loss: 6,
  fading: 6,
  collision: 5.5,
  busy: 5,
  'dead-end': 6,
}

/** Triangles look centred a little below the middle of their box. */
const SINK: Partial<Record<Glyph, number>> = { bad: 0.4 }

/** Returns the strokes of a symbol in a box of 16 × 16 (line samples: 20 × 16), half the box's width, and its shift down. */
export function iconOf(symbol: Glyph | Part[]): { parts: Part[]; half: number; sink: number } {
  // A symbol that is given by its strokes has the box of a line sample.
  const name = Array.isArray(symbol) ? 'tree' : symbol
  const wide = [
    'tree',
    'shortcut',
    'step',
    'earlier',
    'route',
    'possible-route',
    'possible-link',
    'weak-link',
    'excluded',
    'dead',
    'dangling',
    'oneway',
    'lossy-link',
    'quality',
  ].includes(name)
  const parts = Array.isArray(symbol) ? symbol : glyph(name, ICON[name] ?? (wide ? 9 : 7))
  return { parts, half: wide ? 10 : 8, sink: SINK[name] ?? 0 }
}

/**
 * Returns a symbol as an inline `<svg>`, coloured by CSS variables. Screen readers ignore it, because the text beside it
 * says what it is.
 */
export function glyphSvg(symbol: Glyph | Part[], size = 16): string {
  const { parts, half, sink } = iconOf(symbol)
  const id = `hatch-${++hatches}`
  const body = parts.map((p) => partSvg(p, id)).join('')
  const defs = parts.some((p) => p.fill === 'hatch') ? hatchSvg(id) : ''
  return (
    `<svg class="glyph" width="${(size * half) / 8}" height="${size}" viewBox="${-half} ${-8 - sink} ${2 * half} 16" ` +
    `aria-hidden="true" focusable="false">${defs}${body}</svg>`
  )
}

let hatches = 0

/** The colours that have no CSS variable of their own. */
const DERIVED: Partial<Record<string, string>> = {
  path: 'color-mix(in srgb, var(--pub) 55%, var(--paper))',
  'sub-soft': 'color-mix(in srgb, var(--sub) 16%, var(--paper))',
}
/** Returns the CSS value of a named colour. */
const token = (ink: string): string => DERIVED[ink] ?? `var(--${ink})`

function partSvg(p: Part, hatchId: string): string {
  const fill = p.fill === 'hatch' ? `url(#${hatchId})` : p.fill ? token(p.fill) : 'none'
  const stroke = p.stroke
    ? ` stroke="${token(p.stroke)}" stroke-width="${n(p.width ?? 1)}" stroke-linecap="round" stroke-linejoin="round"`
    : ''
  const dash = p.dash ? ` stroke-dasharray="${p.dash.join(' ')}"` : ''
  return `<path d="${p.d}" fill="${fill}"${stroke}${dash}/>`
}

function hatchSvg(id: string): string {
  return (
    `<defs><pattern id="${id}" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">` +
    `<rect width="5" height="5" fill="var(--wrong-soft)"/><rect width="2" height="5" fill="var(--wrong)"/></pattern></defs>`
  )
}
