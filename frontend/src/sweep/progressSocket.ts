/** Follows a sweep over a WebSocket until it is deleted, because any owner may resume a sweep that has stopped. */
import type { SocketLike } from '../pageServer/pageServer'
import { CLOSE } from '../wire/messages.gen'
import type { Job, Ping, Pong } from '../wire/messages.gen'
import { Reconnecting } from '../wire/reconnecting'
import type { Wait } from '../wire/reconnecting'
import { sweepsApi } from './api'

export interface ProgressEvents {
  job(job: Job): void
  waiting(wait: Wait): void
  deleted(): void
}

export const hasEnded = ({ state }: Job): boolean => state !== 'queued' && state !== 'running'

export class ProgressSocket extends Reconnecting {
  constructor(
    private readonly id: string,
    private readonly events: ProgressEvents,
  ) {
    super(true)
    this.connect()
  }

  protected open(): SocketLike {
    return new WebSocket(sweepsApi.live(this.id))
  }

  protected receive(data: unknown): void {
    const message = JSON.parse(String(data)) as Job | Pong
    if (!('state' in message)) return
    this.accepted()
    this.events.job(message)
  }

  protected ping(): void {
    this.write({ type: 'ping', ref: 0 } satisfies Ping)
  }

  protected waiting(wait: Wait): void {
    this.events.waiting(wait)
  }

  protected override closedByServer({ code, reason }: CloseEvent): void {
    if (code === CLOSE.UNKNOWN_SESSION) {
      this.close()
      return this.events.deleted()
    }
    this.reason = code === CLOSE.FULL ? reason : ''
    this.fail('closed')
  }
}
