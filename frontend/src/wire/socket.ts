/**
 * Maintains the WebSocket connection to a session.
 *
 * It reconnects after 0.5, 1, 2, 4 … 10 s, as long as the web UI is open. The server then sends the complete state.
 * Commands fail while offline, because queued commands would take effect at a time that nobody chose.
 */
import { inPage, openSocket } from './connection'
import { EDITED } from './diversion.svelte'
import type { SocketLike } from '../pageServer/pageServer'
import { CLOSE, WIRE_VERSION } from './messages.gen'
import type { ClientMessage, ServerMessage, Welcome } from './messages.gen'

export type Link =
  | { state: 'connecting' }
  | { state: 'live' }
  /** `at`: time of the next try, as Date.now() counts. */
  | { state: 'waiting'; at: number; tries: number; reason: string }
  | { state: 'closed'; code: number; message: string }

export interface SocketEvents {
  welcome(message: Welcome): void
  message(message: ServerMessage): void
  frame(bytes: ArrayBuffer): void
  link(link: Link): void
}

const OPEN = 1
/** Without an answer to pings for this time the connection is dead. A server inside the browser may only be busy. */
const SILENCE_MS = inPage ? Infinity : 12_000
const PING_MS = 4_000
/** `bye` codes after which reconnecting cannot help. */
const FINAL: ReadonlySet<number> = new Set([CLOSE.VERSION, CLOSE.TOKEN, CLOSE.UNKNOWN_SESSION, CLOSE.ENDED])

export class Socket {
  private socket: SocketLike | null = null
  private tries = 0
  /** Why the server last closed the connection. */
  private reason = ''
  private retryTimer: ReturnType<typeof setTimeout> | null = null
  private readonly pingTimer: ReturnType<typeof setInterval>
  private lastMessageAt = 0
  private live = false
  private closed = false

  constructor(
    private readonly path: string,
    private readonly token: string | null,
    private readonly events: SocketEvents,
    private readonly open: (path: string) => SocketLike = openSocket,
  ) {
    this.pingTimer = setInterval(() => this.checkConnection(), PING_MS)
    this.connect()
  }

  /** Sends a message; false: not connected. */
  send(message: ClientMessage): boolean {
    if (!this.live || this.socket?.readyState !== OPEN) return false
    this.socket.send(JSON.stringify(message))
    return true
  }

  /** Reconnects at once. */
  retryNow(): void {
    if (this.closed || this.live) return
    this.disconnect()
    this.connect()
  }

  /** Reconnects after an invalid message, for a complete state. */
  restart(reason: string): void {
    console.warn(`Ringcast: starting the connection afresh: ${reason}`)
    this.disconnect()
    this.scheduleRetry()
  }

  close(): void {
    this.closed = true
    clearInterval(this.pingTimer)
    this.disconnect()
  }

  private connect(): void {
    this.events.link({ state: 'connecting' })
    this.lastMessageAt = Date.now()
    let socket: SocketLike
    try {
      socket = this.open(this.path)
    } catch {
      return this.scheduleRetry()
    }
    this.socket = socket
    socket.binaryType = 'arraybuffer'
    socket.onopen = () =>
      socket.send(
        JSON.stringify({ type: 'hello', v: WIRE_VERSION, token: this.token } satisfies ClientMessage),
      )
    socket.onmessage = ({ data }: MessageEvent<unknown>) => this.receive(socket, data)
    socket.onclose = () => {
      if (this.socket !== socket || this.closed) return
      this.disconnect()
      this.scheduleRetry()
    }
  }

  private receive(socket: SocketLike, data: unknown): void {
    if (this.socket !== socket) return
    this.lastMessageAt = Date.now()
    if (data instanceof ArrayBuffer) {
      if (this.live) this.events.frame(data)
      return
    }
    const message = parse(data)
    if (!message) return this.restart('a message is not JSON with a type')
    if (message.type === 'bye') {
      this.reason = message.message
      if (!FINAL.has(message.code)) return
      this.close()
      return this.events.link({ state: 'closed', code: message.code, message: message.message })
    }
    if (message.type === 'welcome') {
      this.live = true
      this.tries = 0
      this.reason = ''
      this.events.welcome(message)
      this.events.link({ state: 'live' })
    } else if (message.type !== 'pong') this.events.message(message)
  }

  /** Pings the server, or reconnects if it has been silent for too long. */
  private checkConnection(): void {
    if (this.retryTimer !== null) return
    // The sandbox has its own watchdog.
    if (Date.now() - this.lastMessageAt > SILENCE_MS && !this.path.includes(EDITED))
      this.restart('nothing was heard for a while')
    else this.send({ type: 'ping', ref: 0 })
  }

  private disconnect(): void {
    const { socket } = this
    this.socket = null
    this.live = false
    if (this.retryTimer !== null) clearTimeout(this.retryTimer)
    this.retryTimer = null
    if (socket) {
      socket.onopen = socket.onmessage = socket.onclose = null
      socket.close()
    }
  }

  /** Reconnects after a pause that doubles with each try, with some jitter. */
  private scheduleRetry(): void {
    const pause = Math.min(10_000, 500 * 2 ** this.tries) * (0.8 + 0.4 * Math.random())
    this.tries++
    this.retryTimer = setTimeout(() => {
      this.retryTimer = null
      this.connect()
    }, pause)
    this.events.link({
      state: 'waiting',
      at: Date.now() + pause,
      tries: this.tries,
      reason: this.reason,
    })
  }
}

/** Parses a text message of the server. Returns null unless it is JSON with a type. */
function parse(data: unknown): ServerMessage | null {
  if (typeof data !== 'string') return null
  try {
    const message: unknown = JSON.parse(data)
    if (
      typeof message === 'object' &&
      message !== null &&
      'type' in message &&
      typeof message.type === 'string'
    )
      return message as ServerMessage
  } catch {
    // falls through
  }
  return null
}
