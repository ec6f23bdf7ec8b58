/** Tests the layout of a lesson's pictures on a phone. */

import { expect, it } from 'vitest'
import { onPhone } from './phoneLayout'

it('stacks both pictures on a tall phone', () => {
  expect(onPhone(['map', 'ring', 'count'], true)).toEqual({
    layout: 'stacked',
    parts: ['map', 'ring', 'count'],
  })
})

it('shows the ring with the switch where two pictures have no room', () => {
  expect(onPhone(['map', 'ring'], false)).toEqual({ layout: 'single', parts: ['ring', 'switch'] })
  for (const row of ['story', 'time'] as const)
    expect(onPhone(['map', 'ring', row], true)).toEqual({ layout: 'single', parts: ['ring', row, 'switch'] })
})

it('leaves a step with one picture as it is', () => {
  for (const picture of ['map', 'ring'] as const)
    expect(onPhone([picture, 'time'], false)).toEqual({ layout: null, parts: [picture, 'time'] })
})

it('gives more height to a numbered ring below the story', () => {
  const parts = ['ring', 'positions', 'story'] as const
  expect(onPhone(parts, false)).toEqual({ layout: 'single', parts })
})
