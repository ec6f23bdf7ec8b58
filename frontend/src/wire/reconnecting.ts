/**
 * Keeps a WebSocket connected. The sockets of a session and of a sweep build on it.
 *
 * It reconnects after 0.5, 1, 2, 4 … 10 s, as long as the web UI is open. The server answers pings, so a connection that is
 * silent for ten seconds is given up.
 */
import type { SocketLike } from '../pageServer/pageServer'
import { noteOutage, recoverRequests } from './recovery'

/** What is known while the next try is awaited. */
export interface Wait {
  /** The time of the next try, as Date.now() counts. */
  at: number
  /** Why the server last closed the connection; empty if it did not say. */
  reason: string
  hasOpened: boolean
  /** The failure has lasted long enough to be reported. */
  isOutage: boolean
}

const OPEN = 1
/** Silence is counted in ticks of this length and not by the clock, which also runs while a phone sleeps. */
const TICK_MS = 1000
const SILENT_TICKS = 10
const PING_TICKS = 4
/** How long the server may take to answer a ping after a phone has woken up or come online. */
const WAKE_TICKS = 3

/** Returns the pause after this many failed tries. It doubles with each try, and has some jitter. */
export const backOffMs = (tries: number): number =>
  Math.min(10_000, 500 * 2 ** tries) * (0.8 + 0.4 * Math.random())

export abstract class Reconnecting {
  /** Why the server last closed the connection. */
  protected reason = ''
  /** Whether the server has accepted the present connection. */
  protected live = false
  private socket: SocketLike | null = null
  private tries = 0
  private retryTimer: ReturnType<typeof setTimeout> | undefined
  private readonly ticker: ReturnType<typeof setInterval> | undefined
  private ticks = 0
  /** The tick after which the connection is given up, unless something arrives. */
  private deadline = 0
  private hasOpened = false
  private closed = false

  /** Only a remote server is watched. A server inside the browser may only be busy when it is silent. */
  constructor(protected readonly isRemote: boolean) {
    if (!isRemote) return
    this.ticker = setInterval(() => this.tick(), TICK_MS)
    addEventListener('online', this.onWake)
    document.addEventListener('visibilitychange', this.onWake)
  }

  protected abstract open(): SocketLike
  protected abstract receive(data: unknown): void
  protected abstract ping(): void
  /** Reports that the connection was lost. */
  protected abstract waiting(wait: Wait): void

  /** Returns the first message of a connection, or null if the server speaks first. */
  protected greeting(): object | null {
    return null
  }

  /** Returns whether something awaits the answer to a ping, which is then sent on every tick. */
  protected awaitsPong(): boolean {
    return false
  }

  /** Reconnects at once. */
  retryNow(): void {
    if (this.closed || this.live) return
    this.disconnect()
    this.connect()
  }

  close(): void {
    this.closed = true
    clearInterval(this.ticker)
    removeEventListener('online', this.onWake)
    document.removeEventListener('visibilitychange', this.onWake)
    this.disconnect()
  }

  /** Sends a message as JSON; false: not connected. */
  protected write(message: object): boolean {
    if (!this.live || this.socket?.readyState !== OPEN) return false
    this.socket.send(JSON.stringify(message))
    return true
  }

  protected connect(): void {
    this.deadline = this.ticks + SILENT_TICKS
    this.hasOpened = false
    let socket: SocketLike
    try {
      socket = this.socket = this.open()
    } catch {
      return this.fail('closed')
    }
    socket.binaryType = 'arraybuffer'
    socket.onopen = () => {
      this.hasOpened = true
      this.deadline = this.ticks + SILENT_TICKS
      const greeting = this.greeting()
      if (greeting) socket.send(JSON.stringify(greeting))
    }
    socket.onmessage = ({ data }: MessageEvent<unknown>) => {
      if (this.socket !== socket) return
      this.deadline = this.ticks + SILENT_TICKS
      this.receive(data)
    }
    socket.onclose = (event) => {
      if (this.socket === socket && !this.closed) this.closedByServer(event)
    }
  }

  /** Notes that the server has accepted the connection, which ends an outage. */
  protected accepted(): void {
    this.live = true
    this.tries = 0
    this.reason = ''
    if (this.isRemote) recoverRequests()
  }

  protected closedByServer(_event: CloseEvent): void {
    this.fail('closed')
  }

  /** Gives up the connection, and reconnects after a pause. */
  protected fail(how: 'silent' | 'closed'): void {
    this.disconnect()
    const pause = backOffMs(this.tries++)
    this.retryTimer = setTimeout(() => this.connect(), pause)
    const { reason, hasOpened } = this
    // After a connection has closed, the first try comes within half a second.
    const isOutage = how === 'silent' || this.tries > 1 || reason !== ''
    if (isOutage && this.isRemote) noteOutage()
    this.waiting({ at: Date.now() + pause, reason, hasOpened, isOutage })
  }

  /** Reconnects at once, or tests a connection that looks open, because it may have died in the meantime. */
  protected wake(): void {
    if (this.live) {
      this.deadline = Math.min(this.deadline, this.ticks + WAKE_TICKS)
      this.ping()
    } else if (!this.socket || !this.hasOpened) this.retryNow()
  }

  private readonly onWake = (): void => {
    if (!document.hidden) this.wake()
  }

  /** Pings the server, or reconnects if it has been silent for too long. */
  private tick(): void {
    this.ticks++
    if (!this.socket) return
    if (this.ticks > this.deadline) this.fail('silent')
    else if (this.ticks % PING_TICKS === 0 || this.awaitsPong()) this.ping()
  }

  protected disconnect(): void {
    const { socket } = this
    this.socket = null
    this.live = false
    clearTimeout(this.retryTimer)
    if (socket) {
      socket.onopen = socket.onmessage = socket.onclose = null
      socket.close()
    }
  }
}
