/** Tests the preview of events. */

import { expect, it } from 'vitest'
import { FLAG, createState } from '../model'
import { previewEvent } from './history'

it('a node’s failure is shown before the frame with that state arrives', () => {
  const state = createState(2, 0)
  const { version } = state
  const where = { indexOf: (id: string) => ['a', 'b'].indexOf(id) }
  previewEvent(state, { do: 'fail-node', node: 'b' }, where)
  expect([...state.flags]).toEqual([FLAG.alive, 0])
  expect(state.version).toBe(version + 1)
  previewEvent(state, { do: 'restore-node', node: 'b' }, where)
  previewEvent(state, { do: 'fail-node', node: 'unknown' }, where)
  previewEvent(state, { do: 'publish', node: 'a' }, where)
  expect([...state.flags]).toEqual([FLAG.alive, FLAG.alive])
})
