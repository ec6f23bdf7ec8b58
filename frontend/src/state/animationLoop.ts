/** Runs the web UI's animation loop. */
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'

type Tick = (now: number, speed: number) => void

const ticks = new Set<Tick>()
/** The ticks that threw an error in the previous frame. */
const failing = new WeakSet<Tick>()
let running = false

/** Advances the clock and calls every registered callback, once per animation frame. */
function frame(wall: number): void {
  if (!ticks.size) {
    running = false
    return
  }
  requestAnimationFrame(frame) // first, so that an error does not end the loop
  run.tick(wall / 1000)
  const now = session.clock.tick(wall / 1000)
  const speed = run.state?.hurrying ?? run.state?.speed ?? 1
  for (const tick of ticks) {
    try {
      tick(now, speed)
      failing.delete(tick)
    } catch (error) {
      // The next frame tries again, because the cause may pass. An error that persists is reported only once.
      if (!failing.has(tick)) reportError(error)
      failing.add(tick)
    }
  }
}

/** Calls `tick` with the virtual time to draw, in every animation frame, until the returned function is called. */
export function onTick(tick: Tick): () => void {
  ticks.add(tick)
  if (!running) {
    running = true
    requestAnimationFrame(frame)
  }
  return () => ticks.delete(tick)
}
