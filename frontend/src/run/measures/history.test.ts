/** Tests the preview of events. */

import { expect, it } from 'vitest'
import { FLAG, createState } from '../model'
import { previewEffect } from './history'

it('a node’s failure is shown before the frame with that state arrives', () => {
  const state = createState(2, 0)
  const { version } = state
  const where = { indexOf: (id: string) => ['a', 'b'].indexOf(id) }
  previewEffect(state, { change: 'fails', targets: [['b']] }, where)
  expect([...state.flags]).toEqual([FLAG.alive, 0])
  expect(state.version).toBe(version + 1)
  previewEffect(state, { change: 'restores', targets: [['b']] }, where)
  previewEffect(state, { change: 'fails', targets: [['unknown']] }, where)
  previewEffect(state, { change: 'fails', targets: [['a', 'b']] }, where)
  expect([...state.flags]).toEqual([FLAG.alive, FLAG.alive])
})
