/** Tests the sentences about shadowing and later moves. */
import { expect, it } from 'vitest'
import { hasShadowing, movesSince } from './caveats'
import { FLOOD } from './view/airFixture'

it('knows which radios have shadowing', () => {
  const radios = [{ kind: 'lora' }, { kind: 'lora', shadowing_db: 0 }, { kind: 'unit-disk' }]
  expect(radios.map(hasShadowing)).toEqual([true, false, false])
})

it.each([
  [0, '', false],
  [2, 'Some frames are from before node 7 was moved.', false],
  [9, 'These frames are from before node 7 was moved.', true],
  [10, '', false],
])('judges a move at %d s while the clock shows 9 s', (t, text, isOutdated) => {
  const events = [{ do: 'move-node' as const, node: '7', t }]
  expect(movesSince(FLOOD, { events, name: String, state: { t: 9 } })).toEqual({ text, isOutdated })
})
