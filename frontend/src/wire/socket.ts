/**
 * Maintains the WebSocket connection to a session.
 *
 * It reconnects after 0.5, 1, 2, 4 … 10 s, as long as the web UI is open. The server then sends the complete state.
 * A connection that is silent for ten seconds is given up. A slow link is not silent, because long messages come in pieces.
 * Commands fail while offline, because queued commands would take effect at a time that nobody chose.
 */
import { isLoopback } from './api'
import { inPage, openSocket } from './connection'
import { EDITED } from './diversion.svelte'
import type { SocketLike } from '../pageServer/pageServer'
import { randomId } from '../util/randomId'
import { CLOSE, WIRE_VERSION } from './messages.gen'
import type { ClientMessage, ServerMessage, Welcome } from './messages.gen'
import { JoinedPieces } from './pieces'
import { noteOutage, recoverRequests } from './recovery'

export type Link =
  | { state: 'connecting' }
  | { state: 'live' }
  /** `at`: time of the next try, as Date.now() counts. `isOutage`: the failure has lasted long enough to be reported. */
  | { state: 'waiting'; at: number; reason: string; hasOpened: boolean; isOutage: boolean }
  | { state: 'closed'; code: number; message: string }

export interface SocketEvents {
  welcome(message: Welcome): void
  message(message: ServerMessage): void
  frame(bytes: ArrayBuffer): void
  link(link: Link): void
  /** The connection was lost, and the `ACTIONS` with these names may not have reached the server. */
  unconfirmed?(actions: string[]): void
}

const OPEN = 1
/** Silence is counted in ticks of this length and not by the clock, which also runs while a phone sleeps. */
const TICK_MS = 1000
const SILENT_TICKS = 10
const PING_TICKS = 4
/** How long the server may take to answer a ping after a phone has woken up or come online. */
const WAKE_TICKS = 3
/** Names the user's requests that have no reply of their own. The `pong` of a later ping confirms that they have arrived. */
const ACTIONS: Partial<Record<ClientMessage['type'], string>> = {
  play: 'play',
  until: 'play',
  pause: 'pause',
  seek: 'go to another time',
  speed: 'change the speed',
  step: 'take a step',
  rename: 'rename a branch',
  delete: 'delete a branch',
  ask: 'ask the audience',
  'close-poll': 'close the question',
}
/** `bye` codes after which reconnecting cannot help. */
const FINAL: ReadonlySet<number> = new Set([CLOSE.VERSION, CLOSE.TOKEN, CLOSE.UNKNOWN_SESSION, CLOSE.ENDED])

export class Socket {
  private socket: SocketLike | null = null
  private readonly client = randomId()
  private tries = 0
  /** Why the server last closed the connection. */
  private reason = ''
  private retryTimer: ReturnType<typeof setTimeout> | null = null
  /** A server inside the browser may only be busy when it is silent, and the sandbox has its own watchdog. */
  private readonly isRemote: boolean
  private readonly ticker: ReturnType<typeof setInterval> | undefined
  private ticks = 0
  /** The tick after which the connection is given up, unless something arrives. */
  private deadline = 0
  private actionsSent = 0
  /** The `ACTIONS` that the server has not confirmed, each with the value of `actionsSent` that includes it. */
  private unconfirmed: { name: string; number: number }[] = []
  private pieces: JoinedPieces | null = null
  private hasOpened = false
  private live = false
  private closed = false

  constructor(
    private readonly path: string,
    private readonly token: string | null,
    private readonly events: SocketEvents,
    private readonly open: (path: string) => SocketLike = openSocket,
  ) {
    this.isRemote = !inPage && !path.includes(EDITED)
    if (this.isRemote) {
      this.ticker = setInterval(() => this.tick(), TICK_MS)
      addEventListener('online', this.wake)
      document.addEventListener('visibilitychange', this.wake)
    }
    this.connect()
  }

  /** Sends a message; false: not connected. */
  send(message: ClientMessage): boolean {
    if (!this.live || this.socket?.readyState !== OPEN) return false
    this.socket.send(JSON.stringify(message))
    const name = ACTIONS[message.type]
    if (this.isRemote && name) this.unconfirmed.push({ name, number: ++this.actionsSent })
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
    this.fail('closed')
  }

  close(): void {
    this.closed = true
    clearInterval(this.ticker)
    removeEventListener('online', this.wake)
    document.removeEventListener('visibilitychange', this.wake)
    this.disconnect()
  }

  private connect(): void {
    this.events.link({ state: 'connecting' })
    this.deadline = this.ticks + SILENT_TICKS
    this.hasOpened = false
    let socket: SocketLike
    try {
      socket = this.open(this.path)
    } catch {
      return this.fail('closed')
    }
    this.socket = socket
    socket.binaryType = 'arraybuffer'
    socket.onopen = () => {
      this.hasOpened = true
      this.deadline = this.ticks + SILENT_TICKS
      const hello: ClientMessage = { type: 'hello', v: WIRE_VERSION, token: this.token, air: true }
      if (this.isRemote) hello.client = this.client
      if (this.isRemote && !isLoopback(location.hostname)) hello.pieces = true
      socket.send(JSON.stringify(hello))
    }
    socket.onmessage = ({ data }: MessageEvent<unknown>) => {
      if (this.socket !== socket) return
      this.deadline = this.ticks + SILENT_TICKS
      if (!this.pieces || !(data instanceof ArrayBuffer)) return this.receive(data)
      const whole = this.pieces.add(data)
      if (whole === null) return
      this.pieces = null
      this.receive(whole)
    }
    socket.onclose = () => {
      if (this.socket === socket && !this.closed) this.fail('closed')
    }
  }

  private receive(data: unknown): void {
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
      if (this.isRemote) recoverRequests()
      this.events.welcome(message)
      this.events.link({ state: 'live' })
    } else if (message.type === 'pieces') this.pieces = new JoinedPieces(message)
    else if (message.type === 'pong')
      this.unconfirmed = this.unconfirmed.filter(({ number }) => number > message.ref)
    else this.events.message(message)
  }

  /** Pings the server, or reconnects if it has been silent for too long. */
  private tick(): void {
    this.ticks++
    if (!this.socket) return
    if (this.ticks > this.deadline) this.fail('silent')
    else if (this.ticks % PING_TICKS === 0 || this.unconfirmed.length) this.ping()
  }

  private ping(): void {
    this.send({ type: 'ping', ref: this.actionsSent })
  }

  /** Reconnects at once, or tests a connection that looks open, because it may have died in the meantime. */
  private readonly wake = (): void => {
    if (document.hidden || this.pieces) return
    if (this.live) {
      this.deadline = Math.min(this.deadline, this.ticks + WAKE_TICKS)
      this.ping()
    } else if (!this.socket || !this.hasOpened) this.retryNow()
  }

  private disconnect(): void {
    const { socket } = this
    this.socket = this.pieces = null
    this.live = false
    this.unconfirmed = []
    if (this.retryTimer !== null) clearTimeout(this.retryTimer)
    this.retryTimer = null
    if (socket) {
      socket.onopen = socket.onmessage = socket.onclose = null
      socket.close()
    }
  }

  /** Gives up the connection, and reconnects after a pause that doubles with each try, with some jitter. */
  private fail(how: 'silent' | 'closed'): void {
    if (this.unconfirmed.length)
      this.events.unconfirmed?.([...new Set(this.unconfirmed.map(({ name }) => name))])
    this.disconnect()
    const pause = Math.min(10_000, 500 * 2 ** this.tries) * (0.8 + 0.4 * Math.random())
    this.tries++
    this.retryTimer = setTimeout(() => {
      this.retryTimer = null
      this.connect()
    }, pause)
    // After a connection has closed, the first try comes within half a second.
    const isOutage = how === 'silent' || this.tries > 1 || this.reason !== ''
    if (isOutage && this.isRemote) noteOutage()
    this.events.link({
      state: 'waiting',
      at: Date.now() + pause,
      reason: this.reason,
      hasOpened: this.hasOpened,
      isOutage,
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
