/** Reads the symbols of a map from the shapes that it paints, as a person would. It knows nothing of the legend. */
import type { TopologyView } from '../canvas/map'
import { apart } from '../canvas/overlay/curve'
import { SvgContext } from '../canvas/svg'
import { mix, readTheme } from '../canvas/theme'
import type { Point } from '../canvas/types'
import { minBy, range } from '../util/lists'

const { color } = readTheme(null)
const TOKENS = [
  'paper',
  'panel',
  'ink',
  'pub',
  'path',
  'chord',
  'tree',
  'twig',
  'sub',
  'sub-soft',
  'wrong',
  'wrong-ink',
  'wrong-soft',
] as const
const INKS = new Map<string, string>([
  ...TOKENS.map((token) => [color[token], token] as const),
  [mix(color.pub, color.paper, 0.3), 'pub'],
  [mix(color.pub, color.paper, 0.85), 'pale'],
])

/** The shapes by their path commands. */
const FORMS: Record<string, string> = {
  Maaz: 'round',
  MHaVaHaVaZ: 'round',
  MAA: 'round',
  MLAA: 'arc',
  MLLLz: 'arrowhead',
  ML: 'line',
  MQ: 'line',
}

/** What each shape says. The first match counts, and an empty text stands for a ground or a part of another symbol. */
const READINGS: [RegExp, string][] = [
  [/^fill (pub|paper) arrowhead on a node/, 'publisher'],
  [/ (paper|panel|pale|wrong-soft|sub-soft) /, ''],
  [/^fill ink round on a node/, 'black node'],
  [/^fill pub round on a node/, 'pink node'],
  [/^stroke ink round on a node/, 'hollow node'],
  [/^stroke pub round on a node/, 'hollow subscriber'],
  [/^fill pub arrowhead/, 'publisher'],
  [/^fill ink round turned/, 'black badge'],
  [/^dashed pub round on a node/, 'pink halo'],
  [/^(fill|stroke) wrong (round|arc)/, 'amber disc'],
  [/^stroke sub round on a node/, 'blue ring'],
  [/^stroke translucent round on a node/, 'rings'],
  [/^(fill|stroke) pub round$/, 'ordinal'],
  // The frame of a label, and its leader line.
  [/^stroke wrong-ink round$|^stroke ink (round|line)$/, ''],
  [/^stroke pub arc/, 'arcs'],
  [/^stroke pub line on a node/, 'pink line'],
  [/^dashed pub line on a node/, 'dashed pink line'],
  [/^stroke pub line/, 'arrow'],
  [/^dashed pub line/, 'dashed arrow'],
  [/^stroke wrong-ink line$/, 'amber arrow'],
  [/^stroke wrong-ink MLL turned/, 'collision sign'],
  [/^dashed wrong line/, 'amber gap'],
  [/^stroke chord line/, 'grey link'],
  [/^stroke (tree|twig) line/, 'dark link'],
  [/^\w+ (pub|wrong-ink) (MLLL[zZ]?\b|arrowhead)|^fill translucent|^stroke wrong-ink bar/, ''],
]

/** Returns the nodes at which each symbol is painted, and the texts. An unknown shape is returned under its own description. */
export function paintedOn(
  view: TopologyView,
  n: number,
): { symbols: Map<string, Set<number>>; texts: string[] } {
  const ctx = new SvgContext(view.size.width, view.size.height)
  view.draw(ctx as unknown as CanvasRenderingContext2D)
  const svg = ctx.finish('').replace(/<clipPath.*<\/clipPath>/g, '')
  const places = range(n).map((v) => view.screenOf(v))
  const symbols = new Map<string, Set<number>>()
  const add = (symbol: string, v: number): unknown =>
    symbols.set(symbol, (symbols.get(symbol) ?? new Set<number>()).add(v))
  for (const [tag, width] of svg.matchAll(/<rect [^>]*? width="([^"]*)"[^>]*>/g))
    if (Number(width) < view.size.width) add(tag, -1)
  for (const [tag, d = '', fill = '', stroke] of svg.matchAll(
    /<path d="([^"]*)" fill="([^"]*)"(?: stroke="([^"]*)")?[^>]*>/g,
  )) {
    const ink =
      INKS.get(stroke ?? fill) ?? ((stroke ?? fill).startsWith('rgba') ? 'translucent' : (stroke ?? fill))
    const how = !stroke ? 'fill' : tag.includes('dasharray') ? 'dashed' : 'stroke'
    const matrix = /matrix\(([^)]*)/.exec(tag)?.[1]!.split(' ').map(Number)
    for (const part of d.match(/M[^M]*/g)!) {
      const commands = part.replace(/[^a-z]/gi, '')
      const at = matrix
        ? { x: matrix[4]!, y: matrix[5]! }
        : anchorOf(commands, part.match(/-?[\d.]+/g)!.map(Number))
      const v = minBy(range(n), (w) => Math.abs(places[w]!.x - at.x) + Math.abs(places[w]!.y - at.y))!
      const form =
        tag.includes('stroke-width="3.5"') && ink === 'wrong-ink' ? 'bar' : (FORMS[commands] ?? commands)
      const shape = `${how} ${ink} ${form}${apart(places[v]!, at) < 0.1 ? ' on a node' : matrix ? ' turned' : ''}`
      const symbol = READINGS.find(([pattern]) => pattern.test(shape))?.[1] ?? shape
      if (symbol) add(symbol, v)
    }
  }
  // The outline of a pink node or of the publisher belongs to that node's symbol.
  for (const v of [...(symbols.get('pink node') ?? []), ...(symbols.get('publisher') ?? [])])
    symbols.get('hollow subscriber')?.delete(v)
  for (const v of symbols.get('publisher') ?? []) symbols.get('hollow node')?.delete(v)
  return {
    symbols,
    texts: [...svg.matchAll(/<text [^>]*fill="#[^>]*>([^<]*)/g)].map(([, text = '']) => text.trim()),
  }
}

/** Returns the centre of a round shape, and the start of any other shape. */
function anchorOf(commands: string, numbers: number[]): Point {
  const [x = NaN, y = NaN, third = NaN] = numbers
  if (commands === 'MAA') return { x: x - third, y }
  return commands === 'MHaVaHaVaZ'
    ? { x: (x + third) / 2, y: (y + numbers[10]! + numbers[3]!) / 2 }
    : { x, y }
}
