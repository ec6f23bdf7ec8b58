/** Draws the benchmark page that measure.ts times: `?n=1000&messages=1000`, with `&walk` for mobile nodes. */
import '../src/app.css'
import './bench.css'
import { TopologyView } from '../src/canvas/map'
import { OverlayView } from '../src/canvas/overlay'
import { BROKERS } from '../src/canvas/overlay/brokers'
import { RING } from '../src/canvas/overlay/ring'
import { FakeRun, geometric, KINDS } from './fake'
import { letWalk } from './walk'

/** Long enough that all messages are in the air while times are taken, virtual s. */
const FLIGHT = 120

const query = new URLSearchParams(location.search)
const walks = query.has('walk')
// Any two nodes that move may meet.
const run = new FakeRun(geometric(Number(query.get('n')), walks ? Infinity : 8, 7))
run.scatter(Number(query.get('messages')), FLIGHT)

const host = (id: string): HTMLElement => document.getElementById(id)!
const topology = new TopologyView(host('topology'))
const overlay = walks
  ? new OverlayView(host('overlay'), BROKERS, { history: letWalk(run) })
  : new OverlayView(host('overlay'), RING)
for (const view of [topology, overlay]) {
  view.setWorld(run.world)
  view.setState(run.state)
  view.setFlights(run.flights, KINDS)
}

const began = performance.now()
function tick(wall: number): void {
  for (const view of [topology, overlay]) view.frame((wall - began) / 1000)
  requestAnimationFrame(tick)
}
requestAnimationFrame(tick)

/** Counts the messages that are in flight now. */
function inFlight(): number {
  const now = (performance.now() - began) / 1000
  const { size, start, flight } = run.flights
  let count = 0
  for (let k = 0; k < size; k++) if (start[k]! <= now && now < start[k]! + flight[k]!) count++
  return count
}
window.bench = { inFlight }

declare global {
  interface Window {
    bench: { inFlight(): number }
  }
}
