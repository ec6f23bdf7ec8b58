import { expect, it } from 'vitest'
import { OVERLAYS } from '../canvas/overlay/overlays'
import { STRUCTURE_WORDS } from './words'

it('has an option of the switch and a hint for each structure that can be drawn', () => {
  expect(Object.keys(STRUCTURE_WORDS).toSorted()).toEqual(Object.keys(OVERLAYS).toSorted())
})
