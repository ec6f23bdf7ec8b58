import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { once } from './oneCommand'
import type { Outcome } from './pendingCommands'

const DONE: Outcome = { ok: true, index: 0 }
let target: EventTarget

beforeEach(() => {
  target = new EventTarget()
  // Node's `removeEventListener` ignores `true` in place of the options.
  for (const name of ['addEventListener', 'removeEventListener'] as const)
    vi.stubGlobal(name, (type: string, listener: EventListener) => target[name](type, listener))
})
afterEach(() => vi.unstubAllGlobals())

const passes = (type: string, fields: object): boolean =>
  target.dispatchEvent(Object.assign(new Event(type, { cancelable: true }), fields))

it('sends a change once while it waits, and again after its answer', async () => {
  const send = vi.fn(() => Promise.resolve(DONE))
  const outcomes = await Promise.all([
    once({ node: 'a' }, send),
    once({ node: 'a' }, send),
    once({ node: 'b' }, send),
  ])
  expect([outcomes, send.mock.calls.length]).toEqual([[DONE, DONE, DONE], 2])
  await once({ node: 'a' }, send)
  expect(send).toHaveBeenCalledTimes(3)
})

it.each([
  ['click', { detail: 2 }, { detail: 1 }],
  ['keydown', { repeat: true }, { repeat: false }],
])(
  'after a change, a repeated %s does nothing until another gesture begins',
  async (type, repeated, fresh) => {
    await once({}, () => Promise.resolve(DONE))
    expect([repeated, repeated, fresh, repeated].map((fields) => passes(type, fields))).toEqual([
      false,
      false,
      true,
      true,
    ])
  },
)
