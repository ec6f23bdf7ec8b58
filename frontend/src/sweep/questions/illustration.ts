/** Illustrates what a ready question varies. The pictures contain no results, and need no simulation. */
import type { World } from '../../run/model'
import { hopsFrom, peersOf } from '../../util/hops'
import type { Thumbnail } from '../../wire/messages.gen'
import { asPercent } from '../dimensions'
import { labelOf, plainAxes, valuesOf } from '../document'
import type { SweepDocument } from '../document'

export interface Illustration {
  networks: { picture: Thumbnail; caption?: string }[]
  /** The parameter that varies on a single network, and its values. */
  varied?: { title: string; values: string[] }
}

/** The nodes of a larger network could not be told apart on a card. */
const MOST_NODES = 300
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5))

function plain(x: number[], y: number[], links: number[]): Thumbnail {
  return { x, y, links, symbols: x.map(() => 'forwards'), structure: links, route: [], is_ring: false }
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

/** Marks a node in the middle of a long route: as failed, or as the place where a publication is lost. */
function markRoute(picture: Thumbnail, fails: boolean): void {
  const { links, symbols } = picture
  const pairs = links.flatMap((v, k): [number, number][] => (k % 2 ? [] : [[v, links[k + 1]!]]))
  const peers = peersOf(symbols.length, pairs)
  const start = links[0] ?? 0
  const hops = hopsFrom(start, peers)
  const route = [...hops.keys()].slice(-1)
  while (route[0] !== start)
    route.unshift(peers[route[0]!]!.find((w) => hops.get(w)! < hops.get(route[0]!)!)!)
  const middle = Math.ceil(route.length / 2)
  picture.route = route.slice(1, middle).flatMap((v, k) => [route[k]!, v])
  symbols[start] = 'publisher'
  symbols[route.at(-1)!] = fails ? 'subscriber' : 'missed'
  if (fails && route.length > 2) {
    symbols[route[middle - 1]!] = 'failed'
    picture.route.length -= 2
  }
}

/** Returns the illustration of a question. `world` is its network, or null if it does not use the run's static network. */
export function illustrationOf({ base, axes }: SweepDocument, world: World | null): Illustration {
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
        )
      : madeUp(20, undefined, 0)
  markRoute(picture, axis.path === 'protocol')
  const [least, most] = [Math.min(...values), Math.max(...values)]
  const varied =
    axis.path === 'protocol'
      ? { title: 'protocol', values: values.map((_, i) => labelOf(axis, i)) }
      : axis.path === 'radio.loss'
        ? { title: 'loss', values: [`${parseFloat(asPercent(least))}–${asPercent(most)}`] }
        : { title: 'speed', values: [`${least}–${most} m/s`] }
  return { networks: [{ picture }], varied }
}
