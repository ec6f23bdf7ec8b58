/**
 * Maintains the WebSocket connection to a session.
 *
 * After a reconnection, the server sends the complete state. A slow link is not silent, because long messages come in pieces.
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
import { Reconnecting } from './reconnecting'
import type { Wait } from './reconnecting'

export type Link =
  | { state: 'connecting' }
  | { state: 'live' }
  | ({ state: 'waiting' } & Wait)
  | { state: 'closed'; code: number; message: string }

export interface SocketEvents {
  welcome(message: Welcome): void
  message(message: ServerMessage): void
  frame(bytes: ArrayBuffer): void
  link(link: Link): void
  /** The connection was lost, and the `ACTIONS` with these names may not have reached the server. */
  unconfirmed?(actions: string[]): void
}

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

export class Socket extends Reconnecting {
  private readonly client = randomId()
  private actionsSent = 0
  /** The `ACTIONS` that the server has not confirmed, each with the value of `actionsSent` that includes it. */
  private unconfirmed: { name: string; number: number }[] = []
  private pieces: JoinedPieces | null = null

  constructor(
    private readonly path: string,
    private readonly token: string | null,
    private readonly events: SocketEvents,
    private readonly openPath: (path: string) => SocketLike = openSocket,
  ) {
    // The sandbox has its own watchdog.
    super(!inPage && !path.includes(EDITED))
    this.connect()
  }

  /** Sends a message; false: not connected. */
  send(message: ClientMessage): boolean {
    if (!this.write(message)) return false
    const name = ACTIONS[message.type]
    if (this.isRemote && name) this.unconfirmed.push({ name, number: ++this.actionsSent })
    return true
  }

  /** Reconnects after an invalid message, for a complete state. */
  restart(reason: string): void {
    console.warn(`Ringcast: starting the connection afresh: ${reason}`)
    this.fail('closed')
  }

  protected open(): SocketLike {
    this.events.link({ state: 'connecting' })
    return this.openPath(this.path)
  }

  protected override greeting(): ClientMessage {
    const hello: ClientMessage = { type: 'hello', v: WIRE_VERSION, token: this.token, air: true }
    if (this.isRemote) hello.client = this.client
    if (this.isRemote && !isLoopback(location.hostname)) hello.pieces = true
    return hello
  }

  protected receive(data: unknown): void {
    if (!this.pieces || !(data instanceof ArrayBuffer)) return this.receiveWhole(data)
    const whole = this.pieces.add(data)
    if (whole === null) return
    this.pieces = null
    this.receiveWhole(whole)
  }

  private receiveWhole(data: unknown): void {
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
      this.accepted()
      this.events.welcome(message)
      this.events.link({ state: 'live' })
    } else if (message.type === 'pieces') this.pieces = new JoinedPieces(message)
    else if (message.type === 'pong')
      this.unconfirmed = this.unconfirmed.filter(({ number }) => number > message.ref)
    else this.events.message(message)
  }

  protected ping(): void {
    this.send({ type: 'ping', ref: this.actionsSent })
  }

  protected override awaitsPong(): boolean {
    return this.unconfirmed.length > 0
  }

  protected override wake(): void {
    if (!this.pieces) super.wake()
  }

  protected override disconnect(): void {
    this.pieces = null
    this.unconfirmed = []
    super.disconnect()
  }

  protected override fail(how: 'silent' | 'closed'): void {
    if (this.unconfirmed.length)
      this.events.unconfirmed?.([...new Set(this.unconfirmed.map(({ name }) => name))])
    super.fail(how)
  }

  protected waiting(wait: Wait): void {
    this.events.link({ state: 'waiting', ...wait })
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
