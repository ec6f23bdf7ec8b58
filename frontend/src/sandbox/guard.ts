/** Guards the web UI against the sandbox's worker: it forwards well-formed messages, and stops a worker that misbehaves. */
import { NEEDS_NEWER_BROWSER } from '../pageServer/messages'
import type { FromWorker, Reply, ToWorker } from '../pageServer/messages'
import { withStopAdvice, type Frame } from './frame'

export const STOPPED = {
  silent: 'The code made no progress for 30 seconds. Look for a loop or a calculation that never ends.',
  full: 'The code used up its memory. Look for a list or a table that grows without end.',
  flood: 'The code sent the page more than it can show.',
  garbage: 'The code sent the page something that it cannot read.',
  crashed: 'Python has crashed while it ran the code.',
  unstarted: 'Python could not be started in this browser.',
} as const

const TICK_MS = 1000
/** Timeouts count timer ticks instead of clock time, so that time in which the computer slept does not count. */
const SILENT_TICKS = 30
const START_TICKS = 300
const MAX_BYTES = 32_000_000
/** The most messages and bytes that the worker may send in one second. */
const BURST = { messages: 5000, bytes: 4 * MAX_BYTES }
const KINDS: ReadonlySet<unknown> = new Set<Reply['kind']>(['response', 'open', 'message', 'close'])

/** Returns a copy of a reply with only its known fields and no headers, or null if the reply is malformed. */
function asReply({ id, kind, data, status }: Record<string, unknown>): Reply | null {
  if (typeof id !== 'number' || typeof status !== 'number' || !KINDS.has(kind)) return null
  if (typeof data !== 'string' && !(data instanceof ArrayBuffer)) return null
  if (kind === 'response' && !(Number.isInteger(status) && status >= 200 && status < 600)) return null
  return { what: 'reply', id, kind: kind as Reply['kind'], data, status, headers: {} }
}

/** Wraps the sandbox's port in the `Worker` interface that `PageServer` expects. Its last message is `failed`. */
export class Guard {
  onmessage: ((event: { data: FromWorker }) => void) | null = null
  private readonly timer = setInterval(() => this.tick(), TICK_MS)
  private started = false
  private stopped = false
  private silentTicks = 0
  private left = { ...BURST }
  private filledAt = performance.now()

  constructor(private readonly frame: Frame) {
    frame.port.onmessage = ({ data }: MessageEvent<unknown>) => this.receive(data)
    frame.port.onmessageerror = () => this.stop(STOPPED.garbage)
  }

  postMessage(message: ToWorker): void {
    this.frame.port.postMessage(message.what === 'start' ? { ...message, workbench: true } : message)
  }

  stop(reason: string): void {
    if (this.stopped) return
    this.stopped = true
    clearInterval(this.timer)
    this.frame.remove()
    this.onmessage?.({ data: { what: 'failed', reason } })
  }

  /**
   * Pings the worker, or stops it if it has been silent for too long. A busy worker cannot answer a ping, but it reports
   * that its simulation advances, so a slow device is not mistaken for an endless loop.
   */
  private tick(): void {
    if (++this.silentTicks <= (this.started ? SILENT_TICKS : START_TICKS))
      this.frame.port.postMessage({ what: 'ping' })
    else this.stop(this.started ? withStopAdvice(STOPPED.silent) : STOPPED.unstarted)
  }

  /**
   * Counts a message against the size and rate limits, and returns whether it is within them. This uses the clock,
   * because a hidden tab has few ticks.
   */
  private admits(bytes: number): boolean {
    if (performance.now() - this.filledAt >= TICK_MS)
      [this.left, this.filledAt] = [{ ...BURST }, performance.now()]
    return bytes <= MAX_BYTES && --this.left.messages >= 0 && (this.left.bytes -= bytes) >= 0
  }

  private receive(data: unknown): void {
    const message = (data ?? {}) as Record<string, unknown>
    const reply = message.what === 'reply' ? asReply(message) : null
    const body = reply?.data ?? ''
    if (!this.admits(typeof body === 'string' ? body.length : body.byteLength))
      return this.stop(STOPPED.flood)
    if (reply) this.pass(reply)
    else if (message.what === 'pong' || message.what === 'advanced') this.silentTicks = 0
    else if (message.what === 'full') this.stop(STOPPED.full)
    else if (this.started) this.stop(message.what === 'failed' ? STOPPED.crashed : STOPPED.garbage)
    // No edited code is in the worker yet.
    else if (message.what === 'failed' && message.reason === NEEDS_NEWER_BROWSER)
      this.stop(NEEDS_NEWER_BROWSER)
    else if (message.what === 'failed')
      this.stop(`${STOPPED.unstarted} ${String(message.reason).slice(-300)}`)
    else if (message.what === 'started') {
      ;[this.started, this.silentTicks] = [true, 0]
      this.pass({ what: 'started' })
    }
  }

  /** Forwards a message to `onmessage`, and stops the worker if that handler throws. */
  private pass(data: FromWorker): void {
    try {
      this.onmessage?.({ data })
    } catch {
      this.stop(STOPPED.garbage)
    }
  }
}
