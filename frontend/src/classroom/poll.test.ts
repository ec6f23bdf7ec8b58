/** Tests the label of the presenter's next action after a vote on a node. */
import { expect, it, vi } from 'vitest'
import { pollAction } from './poll'

const session = vi.hoisted(() => ({ owner: true, asksForPlace: true, poll: {} }))
vi.mock('../run/session.svelte', () => ({ session }))
vi.mock('../run/run.svelte', () => ({ run: {} }))
vi.mock('../state/openPanels.svelte', () => ({ ui: {} }))
vi.mock('../commands/actions', () => ({}))
vi.mock('../commands/places', () => ({ placeName: (place: string[]) => place.join('–') }))

it.each([
  [[3, 2, 2], 'Run it: switch off A'],
  [[2, 2, 1], 'Run it: switch off A (2 are tied)'],
])('after the votes %j, the button says "%s"', (counts, label) => {
  session.poll = { result: counts.map((votes, k) => ({ answer: ['ABC'[k]], votes })) }
  expect(pollAction()?.label).toBe(label)
})
