/** Illustrates what a ready question varies. The pictures contain no results, and need no simulation. */
import { takesOut } from '../../run/commands'
import type { World } from '../../run/model'
import type { ScenarioEvent } from '../../run/scenario'
import { hopsFrom, peersOf } from '../../util/hops'
import type { Thumbnail } from '../../wire/messages.gen'
import { asPercent } from '../dimensions'
import { labelOf, plainAxes, valuesOf } from '../document'
import type { SweepDocument } from '../document'
import { failureAxisOf } from '../failures/axis'
import { isFault } from './fault'

/** `cut` has both ends of each failed link in turn. */
type Picture = Thumbnail & { cut?: number[] }

export interface Illustration {
  networks: { picture: Picture; caption?: string }[]
  /** The parameter that varies on a single network, and its values. */
  varied?: { title: string; values: string[] }
}

/** The nodes of a larger network could not be told apart on a card. */
const MOST_NODES = 300
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5))

function plain(x: number[], y: number[], links: number[], unit_m: number | null = null): Thumbnail {
  return {
    x,
    y,
    links,
    symbols: x.map(() => 'forwards'),
    structure: links,
    route: [],
    is_ring: false,
    unit_m,
    flood: null,
    first_empty: null,
  }
}

/** Returns `n` evenly spread nodes with links of about `degree` neighbours. A grid has four neighbours. */
function madeUp(n: number, degree = 6, subscribers = Math.ceil(n / 7), isGrid = false): Thumbnail {
  const side = Math.round(Math.sqrt(n))
  const along = (wave: (angle: number) => number): number[] =>
    Array.from({ length: n }, (_, v) => Math.sqrt(v + 0.5) * wave(v * GOLDEN_ANGLE))
  const x = along(Math.cos).map((at, v) => (isGrid ? v % side : at))
  const y = along(Math.sin).map((at, v) => (isGrid ? Math.floor(v / side) : at))
  const range = isGrid ? 1 : Math.sqrt(degree)
  const links = x.flatMap((_, v) =>
    x.slice(0, v).flatMap((__, w) => (Math.hypot(x[v]! - x[w]!, y[v]! - y[w]!) <= range ? [v, w] : [])),
  )
  const picture = plain(x, y, links)
  for (let k = 0; k < subscribers; k++)
    picture.symbols[Math.floor(((k + 0.5) * n) / subscribers)] = 'subscriber'
  return picture
}

/** Returns the nodes of a shortest route from `start` to a node that is farthest from it, without the cut links. */
function longRoute({ links, symbols, cut = [] }: Picture, start: number): number[] {
  const isCut = (v: number, w: number): boolean => cut.some((end, k) => end === v && cut[k ^ 1] === w)
  const pairs: [number, number][] = []
  for (let k = 0; k < links.length; k += 2)
    if (!isCut(links[k]!, links[k + 1]!)) pairs.push([links[k]!, links[k + 1]!])
  const peers = peersOf(symbols.length, pairs)
  const hops = hopsFrom(start, peers)
  const [farthest, length] = [...hops].at(-1)!
  const route = [farthest]
  for (let distance = length - 1; distance >= 0; distance--)
    route.unshift(peers[route[0]!]!.find((w) => hops.get(w) === distance)!)
  return route
}

const symbolOf = (fault: ScenarioEvent): Picture['symbols'][number] | null =>
  takesOut(fault, 'nodes') ? 'failed' : fault.do === 'corrupt' ? 'wrong' : null

/**
 * Draws the nodes and links that the faults name, or else a publication that gets halfway along a long route, where a
 * random node has a fault or the publication is lost. `ids` are those of the picture's nodes, if it shows a real network.
 */
function markFaults(picture: Picture, faults: readonly ScenarioEvent[], ids: readonly string[]): void {
  const { symbols } = picture
  const indices = (named: unknown): number[] =>
    [named]
      .flat()
      .map((id) => ids.indexOf(id as string))
      .filter((v) => v >= 0)
  picture.cut = faults
    .map(({ link }) => indices(link))
    .filter((ends) => ends.length === 2)
    .flat()
  const struck = faults.flatMap((fault) => {
    const symbol = symbolOf(fault)
    return symbol ? indices(fault.node ?? fault.nodes).map((v) => ({ v, symbol })) : []
  })
  const place = picture.cut[0] ?? struck[0]?.v
  let reached: number[]
  if (place === undefined) {
    const route = longRoute(picture, picture.links[0] ?? 0)
    const symbol = faults[0] && symbolOf(faults[0])
    reached = route.slice(0, Math.ceil(route.length / 2))
    symbols[route.at(-1)!] = symbol ? 'subscriber' : 'missed'
    if (symbol && reached.length > 1) struck.push({ v: reached.pop()!, symbol })
  } else {
    // The publication comes from far away, and stops at the fault.
    reached = longRoute(picture, place).reverse()
    if (!picture.cut.length && reached.length > 1) reached.pop()
  }
  symbols[reached[0]!] = 'publisher'
  for (const { v, symbol } of struck) symbols[v] = symbol
  picture.route = reached.slice(1).flatMap((v, k) => [reached[k]!, v])
}

/** Draws a few nodes as failed, at equal distances along a long route. */
function markSomeFailures(picture: Picture): void {
  const route = longRoute(picture, longRoute(picture, picture.links[0] ?? 0).at(-1)!)
  for (const share of [0.2, 0.5, 0.8]) picture.symbols[route[Math.floor(share * route.length)]!] = 'failed'
}

/** Returns the illustration of a question. `world` is its network, or null if it does not use the run's static network. */
export function illustrationOf(document: SweepDocument, world: World | null): Illustration {
  const { base, axes } = document
  const axis = plainAxes(axes[0]!)[0]!
  const values = valuesOf(axis).map(Number)
  const several = (noun: string, draw: (value: number) => Thumbnail): Illustration => ({
    networks: [values[0]!, values.at(-2)!, values.at(-1)!].map((value) => ({
      picture: draw(value),
      caption: `${value} ${noun}`,
    })),
  })
  const nodes = Number(base.topology['n'])
  if (axis.path === 'topology.n')
    return several('nodes', (n) => madeUp(n, undefined, undefined, base.topology.kind === 'grid'))
  if (axis.path === 'topology.mean_degree') return several('neighbours', (degree) => madeUp(nodes, degree, 0))
  if (axis.path === 'workload.subscribers') return several('subscribers', (k) => madeUp(nodes, undefined, k))

  const picture =
    world && world.n <= MOST_NODES
      ? plain(
          [...world.x],
          [...world.y],
          [...world.from].flatMap((v, k) => [v, world.to[k]!]),
          world.unit_m,
        )
      : madeUp(20, undefined, 0)
  const failing = failureAxisOf(document)?.nodes.length
  if (failing) {
    markSomeFailures(picture)
    return { networks: [{ picture }], varied: { title: 'node that fails', values: [`1 of ${failing}`] } }
  }
  const faults = (base.events ?? []).filter(isFault)
  const last = faults.filter(({ t }) => t === faults.at(-1)?.t)
  markFaults(picture, last, world && world.n <= MOST_NODES ? world.ids : [])
  const [least, most] = [Math.min(...values), Math.max(...values)]
  const varied =
    axis.path === 'protocol'
      ? { title: 'protocol', values: values.map((_, i) => labelOf(axis, i)) }
      : axis.path === 'radio.loss'
        ? { title: 'loss', values: [`${parseFloat(asPercent(least))}–${asPercent(most)}`] }
        : { title: 'speed', values: [`${least}–${most} m/s`] }
  return { networks: [{ picture }], varied }
}
