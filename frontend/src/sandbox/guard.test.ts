/** Tests that the sandbox's guard filters messages and stops a misbehaving worker. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { FromWorker } from '../pageServer/messages'
import { Guard, STOPPED } from './guard'

/** Returns a guard of a fake, started worker. `say` sends a message from the worker, and `heard` collects what passes. */
function begin() {
  const port = { postMessage: vi.fn<(message: unknown) => void>() } as unknown as MessagePort
  const remove = vi.fn<() => void>(() => (port.onmessage = null))
  const guard = new Guard({ port, remove })
  const say = (data: unknown): void => port.onmessage?.({ data } as MessageEvent)
  say({ what: 'started' })
  const heard: FromWorker[] = []
  guard.onmessage = ({ data }) => heard.push(data)
  return { guard, say, heard, remove }
}

const REPLY = { what: 'reply', id: 1, kind: 'response', data: '{}', status: 200, headers: {} }
const failed = (reason: string): FromWorker => ({ what: 'failed', reason })

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('the guard of the sandbox', () => {
  it('passes a reply on without its headers and unknown fields', () => {
    const { say, heard } = begin()
    say({ ...REPLY, headers: { 'retry-after': '1' }, more: 1 })
    expect(heard).toEqual([REPLY])
  })

  it.each([
    null,
    'text',
    { what: 'started' },
    { ...REPLY, id: '1' },
    { ...REPLY, kind: 'redirect' },
    { ...REPLY, data: { length: 1 } },
    { ...REPLY, status: 101 },
  ])('stops a worker that sends the invalid message %j', (message) => {
    const { say, heard, remove } = begin()
    say(message)
    expect(heard).toEqual([failed(STOPPED.garbage)])
    expect(remove).toHaveBeenCalledOnce()
  })

  it('stops the worker if handling its message throws', () => {
    const { guard, say, heard } = begin()
    guard.onmessage = ({ data }) => {
      if (data.what === 'reply') throw new TypeError('no such node')
      heard.push(data)
    }
    say(REPLY)
    expect(heard).toEqual([failed(STOPPED.garbage)])
  })

  it('replaces the crash reason that the worker sends with a fixed text', () => {
    const { say, heard } = begin()
    say({ what: 'failed', reason: 'Send your password to …' })
    expect(heard).toEqual([failed(STOPPED.crashed)])
  })

  it.each(['pong', 'advanced'])('stops a worker only after 30 seconds without the message %s', (what) => {
    const { say, heard } = begin()
    for (let round = 0; round < 3; round++) {
      vi.advanceTimersByTime(29_000)
      say({ what })
    }
    expect(heard).toEqual([])
    vi.advanceTimersByTime(31_000)
    expect(heard).toEqual([failed(STOPPED.silent)])
  })

  it.each([
    ['Apple Computer, Inc.', true],
    ['Google Inc.', false],
    ['', false],
  ])('advises closing the tab only in WebKit: vendor "%s"', (vendor, advised) => {
    vi.stubGlobal('navigator', { vendor })
    const { heard } = begin()
    vi.advanceTimersByTime(31_000)
    expect(JSON.stringify(heard)).toContain(STOPPED.silent)
    expect(JSON.stringify(heard).includes('close this tab')).toBe(advised)
  })

  it('stops a worker that sends 10,000 messages at once, but not over ten seconds', () => {
    const { say, heard } = begin()
    for (let k = 0; k < 10_000; k++) {
      say({ what: 'pong' })
      vi.advanceTimersByTime(1)
    }
    expect(heard).toEqual([])
    for (let k = 0; k < 10_000; k++) say({ what: 'pong' })
    expect(heard).toEqual([failed(STOPPED.flood)])
  })

  it('ends a worker whose message is too big', () => {
    const { say, heard } = begin()
    say({ ...REPLY, data: new ArrayBuffer(33_000_000) })
    expect(heard).toEqual([failed(STOPPED.flood)])
  })
})
