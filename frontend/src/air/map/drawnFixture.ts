/** Shows frames on a real map, and reads the marks back from the shapes and texts that the map paints. */
import { FakeBrowser } from '../../canvas/browserFixture'
import { TopologyView } from '../../canvas/map'
import { apart } from '../../canvas/overlay/curve'
import { SvgContext } from '../../canvas/svg'
import { mix, readTheme } from '../../canvas/theme'
import type { Point } from '../../canvas/types'
import { createFlights, createState, type World } from '../../run/model'
import { minBy, range } from '../../util/lists'
import type { Air } from '../../wire/messages.gen'
import { LiveFlood } from './live'

const { color } = readTheme(null)

/** Returns a paused map that shows the first of these publications. */
export function mapOf(world: World, airs: Air[]) {
  const browser = new FakeBrowser()
  browser.resize(1200, 900)
  const [view, flights] = [new TopologyView(browser.element()), createFlights(64)]
  view.setWorld(world)
  view.setState(createState(world.n, world.m))
  view.setFlights(flights, [
    { name: 'PUB', shape: 'publication' },
    { name: 'HELLO', shape: 'structure' },
  ])
  view.setPlaying(false)
  view.paths.choose(airs[0]!.number)
  const broadcast = new Set(airs.map(({ number }) => number))
  const live = new LiveFlood(view, { airs, broadcast, controls: new Set([1]), isPlaying: false })
  view.broadcasts = live
  function drawnAt(t: number): ReturnType<typeof marksOf> {
    for (const wait of [1000, 1000]) {
      browser.wall += wait
      view.frame(t)
    }
    return marksOf(view, world.n)
  }
  return { view, flights, live, drawnAt }
}

/** A copy from node 1 to node 2 is "1>2". */
function marksOf(view: TopologyView, n: number) {
  const ctx = new SvgContext(1200, 900)
  view.draw(ctx as unknown as CanvasRenderingContext2D)
  const svg = ctx.finish('')
  const at = (v: number): Point => view.screenOf(v)
  const nodeNear = (point: Point): number => minBy(range(n), (v) => apart(at(v), point))!
  function nodeTowards(v: number, point: Point): number {
    const angle = ({ x, y }: Point): number => Math.atan2(y - at(v).y, x - at(v).x)
    return minBy(range(n), (w) => (w === v ? 2 : -Math.cos(angle(at(w)) - angle(point))))!
  }
  const strokes = [...svg.matchAll(/<path d="([^"]*)" fill="none" stroke="([^"]*)"[^>]*>/g)]
    .filter(([tag]) => !tag.includes('transform'))
    .flatMap(([, d = '', ink = '']) =>
      d.match(/M[^M]*/g)!.map((part) => {
        const numbers = part.match(/-?[\d.]+/g)!.map(Number)
        const point = (k: number): Point => ({ x: numbers.at(k)!, y: numbers.at(k + 1)! })
        return { ink, form: part.replace(/[^a-z]/gi, ''), a: point(0), b: point(-2), radius: numbers[2]! }
      }),
    )
  const texts = [...svg.matchAll(/<text x="([^"]*)" y="([^"]*)"[^>]*fill="#[^>]*>([^<]*)/g)].map(
    ([, x, y, text = '']) => ({ node: nodeNear({ x: Number(x), y: Number(y) }), text }),
  )
  const pink = strokes.filter(({ ink }) => [color.pub, mix(color.pub, color.paper, 0.3)].includes(ink))
  const lines = pink.filter(({ form }) => form === 'MQ' || form === 'ML')
  const fromCentre = lines.filter(({ a }) => apart(a, at(nodeNear(a))) < 0.1)
  const circles = strokes
    .filter(({ form }) => form === 'MAA')
    .map(({ a, radius, ink }) => ({ node: nodeNear({ x: a.x - radius, y: a.y }), radius, ink }))
  return {
    arcs: new Set(pink.filter(({ form }) => form === 'MLAA').map(({ a }) => nodeNear(a))),
    ranks: new Map(
      texts
        .filter(({ text }) => /^\d+(st|nd|rd|th)$/.test(text))
        .map(({ node, text }) => [node, parseInt(text)]),
    ),
    silent: new Set(texts.filter(({ text }) => text === 'silent').map(({ node }) => node)),
    arrows: lines
      .filter((one) => !fromCentre.includes(one))
      .map(({ a, b }) => `${nodeNear(a)}>${nodeNear(b)}`)
      .sort(),
    routes: new Set(fromCentre.map(({ a, b }) => `${nodeNear(a)}>${nodeTowards(nodeNear(a), b)}`)),
    losses: new Set(
      strokes
        .filter(({ ink }) => ink === color['wrong-ink'])
        .map(({ a, b }) => `${nodeTowards(nodeNear(b), a)}>${nodeNear(b)}`),
    ),
    rings: circles.filter(({ ink }) => ink.startsWith('rgba')),
    ripples: circles.filter(({ ink }) => ink.startsWith('#')).map(({ node }) => node),
    // The publisher's own arrowhead is the only one that is not turned or scaled.
    arrowheads:
      svg.match(new RegExp(`fill="${color.pub}" transform="(?!matrix\\(1 0 0 1 )`, 'g'))?.length ?? 0,
    texts: texts.map(({ text }) => text),
  }
}
