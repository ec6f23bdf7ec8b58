/** Tests the hash that tells whether a state must be repainted. */
import { expect, it } from 'vitest'
import { COLUMNS } from '../run/model'
import { fingerprint } from './fingerprint'
import { example } from './overlay/ringFixture'

it('the fingerprint of a state ignores the time, and changes with any single number that is drawn', () => {
  const { state } = example(6)
  const first = fingerprint(state)
  Object.assign(state, { t: 5, version: 1 })
  expect(fingerprint(state)).toBe(first)
  for (const column of [...COLUMNS.map((name) => state[name]), state.link, state.pos, state.posStart])
    for (const i of column.keys()) {
      column[i]! ^= 1
      state.version++
      expect(fingerprint(state)).not.toBe(first)
      column[i]! ^= 1
    }
})
