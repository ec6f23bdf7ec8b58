/** Tests which node the key P publishes from while a preview is shown. */
import { beforeEach, expect, it, vi } from 'vitest'
import { FLAG } from '../run/model'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { previewing } from '../state/previewing.svelte'
import { press } from './actions'

vi.mock('../run/run.svelte', () => ({ run: {} }))
vi.mock('../run/session.svelte', () => ({ session: { owner: true, command: vi.fn() } }))
vi.mock('../state/notices.svelte', () => ({ notices: { clearErrors: vi.fn() } }))
vi.mock('../state/openPanels.svelte', () => ({ ui: {} }))
vi.mock('../state/previewing.svelte', () => ({ previewing: {} }))

const [A, B, OFF] = [{ node: 0 }, { node: 1 }, { node: 2 }]
let publishers: unknown[]

beforeEach(() => {
  publishers = []
  Object.assign(run, {
    world: { ids: ['a', 'b', 'off'], channels: [] },
    model: { state: { flags: [FLAG.alive, FLAG.alive, 0], home: [] } },
    protocol: { services: ['publish'], layers: [], overlays: {} },
    defaultChannel: () => 'news',
    topic: () => ({ channel: 'news' }),
  })
  vi.mocked(session.command).mockImplementation(async ({ node }) => {
    publishers.push(node)
    return { ok: true, index: 0 }
  })
  previewing.offer = { node: 3, publish: () => publishers.push('last') }
})

it.each([
  { selection: A, pointed: null, isLive: true, expected: ['a'] },
  { selection: A, pointed: B, isLive: false, expected: ['b'] },
  { selection: OFF, pointed: null, isLive: true, expected: ['last'] },
  { selection: null, pointed: null, isLive: true, expected: ['last'] },
  { selection: null, pointed: null, isLive: false, expected: [] },
])('P publishes from $expected with $selection selected and $pointed pointed at', (given) => {
  run.selection = given.selection
  previewing.pointed = given.pointed && { shown: run, hit: given.pointed }
  previewing.isLive = given.isLive
  expect(press('p')).toBe(given.expected.length > 0)
  expect(publishers).toEqual(given.expected)
})
