/** Tests that a refused goal offers titles instead of paths. */
import { expect, it } from 'vitest'
import { withTitles } from './refusal'

const DIMS = [{ key: 'events.0.link_flaps_per_s', title: 'Link flaps' }]
const MEASURES = [{ name: 'bytes', title: 'bytes sent' }]

it.each([
  ['goal.choose[0]', 'radio', '“Link flaps”'],
  ['goal.bounds[1].metric', 'delay_s', '“bytes sent”'],
  ['goal.minimise', 'bytes', 'the engine’s advice'],
  ['goal.bounds[0].share', '90 %', 'the engine’s advice'],
])('%s = %s allows %s', (path, value, allowed) => {
  const problem = { path, value: JSON.stringify(value), allowed: 'the engine’s advice', message: '' }
  expect(withTitles(problem, DIMS, MEASURES).allowed).toBe(allowed)
})
