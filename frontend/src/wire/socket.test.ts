/** Tests the WebSocket connection to a session, with a fake socket. */

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Socket } from './socket'
import type { SocketLike } from '../pageServer/pageServer'
import type { Link } from './socket'

class FakeWire implements SocketLike {
  binaryType: BinaryType = 'blob'
  readyState: 0 | 1 | 2 | 3 = 1
  onopen: ((event: Event) => void) | null = null
  onmessage: ((event: MessageEvent) => void) | null = null
  onclose: ((event: CloseEvent) => void) | null = null
  sent: string[] = []
  send(data: unknown): void {
    this.sent.push(String(data))
  }
  close(): void {
    this.readyState = 3
  }
  say(data: unknown): void {
    const text = data instanceof ArrayBuffer || typeof data === 'string' ? data : JSON.stringify(data)
    this.onmessage?.(new MessageEvent('message', { data: text }))
  }
}

let wires: FakeWire[]
let links: Link[]
let frames: number
let texts: unknown[]
let unconfirmed: string[][]
let browser: EventTarget

function connect(): Socket {
  return new Socket(
    'ws://x/ws/1',
    'secret',
    {
      welcome: () => undefined,
      message: (message) => texts.push(message),
      unconfirmed: (actions) => unconfirmed.push(actions),
      frame: () => frames++,
      link: (link) => links.push(link),
    },
    () => {
      const socket = new FakeWire()
      wires.push(socket)
      return socket
    },
  )
}

const closed = (): CloseEvent => new Event('close') as CloseEvent
const last = (): FakeWire => wires.at(-1) ?? new FakeWire()

beforeEach(() => {
  vi.useFakeTimers()
  vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  ;[wires, links, frames, texts, unconfirmed] = [[], [], 0, [], []]
  browser = new EventTarget()
  vi.stubGlobal('addEventListener', browser.addEventListener.bind(browser))
  vi.stubGlobal('removeEventListener', browser.removeEventListener.bind(browser))
  vi.stubGlobal('document', browser)
  vi.stubGlobal('location', { hostname: 'class.example' })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

describe('a connection', () => {
  it('says hello with its token, and is live once welcomed', () => {
    const socket = connect()
    expect(socket.send({ type: 'play' })).toBe(false)
    last().onopen?.(new Event('open'))
    expect(JSON.parse(last().sent[0] ?? '')).toEqual({
      type: 'hello',
      air: true,
      v: 1,
      token: 'secret',
      pieces: true,
      client: expect.any(String),
    })
    last().say(new ArrayBuffer(4))
    expect(frames).toBe(0)
    last().say({ type: 'welcome' })
    last().say(new ArrayBuffer(4))
    expect(frames).toBe(1)
    expect(links.map((l) => l.state)).toEqual(['connecting', 'live'])
    expect(socket.send({ type: 'play' })).toBe(true)
    socket.close()
  })

  it('reconnects with growing pauses of at most 12 s', () => {
    const socket = connect()
    const pauses: number[] = []
    for (let i = 0; i < 12; i++) {
      last().onclose?.(closed())
      const link = links.at(-1)
      expect(link?.state).toBe('waiting')
      if (link?.state === 'waiting') pauses.push(link.at - Date.now())
      vi.runOnlyPendingTimers()
      expect(wires.length).toBe(i + 2)
    }
    expect(pauses[0]).toBeLessThan(700)
    expect(pauses[3]).toBeGreaterThan(3000)
    expect(Math.max(...pauses)).toBeLessThanOrEqual(12_000)
    socket.close()
  })

  it('reconnects at once on request', () => {
    const socket = connect()
    last().onclose?.(closed())
    socket.retryNow()
    expect(wires.length).toBe(2)
    vi.advanceTimersByTime(1000)
    expect(wires.length).toBe(2)
    socket.close()
  })

  it('pings, reports an outage after ten silent seconds, and reconnects', () => {
    const socket = connect()
    last().say({ type: 'welcome' })
    vi.advanceTimersByTime(4_000)
    expect(last().sent.at(-1)).toContain('ping')
    vi.advanceTimersByTime(6_000)
    expect(links.at(-1)?.state).toBe('live')
    vi.advanceTimersByTime(1_000)
    expect(links.at(-1)).toMatchObject({ state: 'waiting', isOutage: true })
    vi.advanceTimersByTime(1_000)
    expect(wires.length).toBe(2)
    socket.close()
  })

  it('keeps a slow link on which one message takes a minute', () => {
    const socket = connect()
    last().say({ type: 'welcome' })
    const message = { type: 'linked', fragment: 'ü'.repeat(20) }
    const bytes = new TextEncoder().encode(JSON.stringify(message))
    last().say({ type: 'pieces', size: bytes.length, is_text: true })
    for (let at = 0; at < bytes.length; at += 9) {
      browser.dispatchEvent(new Event('visibilitychange'))
      vi.advanceTimersByTime(8_000)
      last().say(bytes.slice(at, at + 9).buffer)
    }
    last().say({ type: 'pieces', size: 6, is_text: false })
    for (const size of [4, 2]) last().say(new ArrayBuffer(size))
    expect([wires.length, texts, frames]).toEqual([1, [message], 1])
    socket.close()
  })

  it.each(['online', 'visibilitychange'])('tries at once, or tests its connection, on %s', (event) => {
    const socket = connect()
    last().onclose?.(closed())
    browser.dispatchEvent(new Event(event))
    expect(wires.length).toBe(2)
    last().say({ type: 'welcome' })
    browser.dispatchEvent(new Event(event))
    expect(last().sent.at(-1)).toContain('ping')
    vi.advanceTimersByTime(4_000)
    expect(links.at(-1)?.state).toBe('waiting')
    socket.close()
    browser.dispatchEvent(new Event(event))
    expect(wires.length).toBe(2)
  })

  it.each([
    ['reports an action that no pong has followed', 'pause', [['pause']]],
    ['does not report a message that is repeated anyway', 'link', []],
  ] as const)('%s', (_, type, reports) => {
    const socket = connect()
    last().say({ type: 'welcome' })
    socket.send({ type: 'play' })
    vi.advanceTimersByTime(1_000)
    const ping = JSON.parse(last().sent.at(-1) ?? '') as object
    socket.send({ type })
    last().say({ ...ping, type: 'pong' })
    last().onclose?.(closed())
    expect(unconfirmed).toEqual(reports)
    socket.close()
  })

  it.each(['{', '[]', '7', '{"type":3}'])('reconnects after the invalid message %s', (text) => {
    const socket = connect()
    last().say({ type: 'welcome' })
    last().say(text)
    expect(links.at(-1)?.state).toBe('waiting')
    socket.close()
  })

  it('stops when the server says that the session is gone', () => {
    connect()
    last().say({ type: 'bye', code: 4004, message: 'No such session.' })
    vi.advanceTimersByTime(60_000)
    expect(wires.length).toBe(1)
    expect(links.at(-1)).toEqual({ state: 'closed', code: 4004, message: 'No such session.' })
  })

  it('ignores frames from a socket that it has abandoned', () => {
    const socket = connect()
    const old = last()
    old.say({ type: 'welcome' })
    socket.restart('test')
    old.say(new ArrayBuffer(4))
    expect(frames).toBe(0)
    socket.close()
  })
})
