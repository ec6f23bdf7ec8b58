import { expect, it } from 'vitest'
import { Run } from './run.svelte'

it('keeps a command in its scenario, and shows the note that has replaced the command', () => {
  const cut = { t: 0, do: 'fail-link', link: ['a', 'c'] }
  const note = { t: 0, do: 'note', text: 'fail-link had no effect' }
  const run = Object.assign(new Run(), { scenario: { events: [cut] } })
  run['receiveEvent']({ type: 'event', index: 0, by: 'owner', event: cut, named: note })
  expect(run.scenario.events).toEqual([cut])
  expect(run.events).toEqual([note])
})

it('marks a command without effect in its events, but not in its scenario', () => {
  const cut = { t: 0, do: 'fail-link', link: ['a', 'c'] }
  const run = Object.assign(new Run(), { scenario: { events: [] } })
  const effect = { index: 0, t: 0, has_effect: false, change: 'fails' as const, targets: [['a', 'c']] }
  run['receiveEvent']({ type: 'event', index: 0, by: 'owner', event: cut, named: null, effect })
  expect([run.scenario.events, run.events]).toEqual([[cut], [{ ...cut, has_effect: false }]])
})
