/** Tests the sentences about shadowing, later moves, and frames that differ from the count of transmissions. */
import { expect, it } from 'vitest'
import { countText, hasShadowing, movesSince } from './caveats'
import { airWith, FLOOD, frame } from './view/airFixture'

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

it('accounts for the difference between frames and transmissions', () => {
  expect(countText(FLOOD, { messages: 3, final: true }, 9)).toBe('')
  expect(countText(FLOOD, { messages: 3, final: false }, 1)).toContain('2 have not been on the air so far')
  expect(countText(FLOOD, { messages: 4, final: true }, 9)).toContain('Of 4 transmissions, 1 never went')
  expect(countText({ ...FLOOD, left_out: 1 }, { messages: 4, final: true }, 9)).toBe('')
  const frames = [frame(0, 0), frame(0, 1, { fragment: 1 }), frame(0, 2, { fragment: 1, retry: 1 })]
  expect(countText(airWith({ frames }), { messages: 1, final: true }, 9)).toMatch(
    /The 3 frames include 1 retry and 1 further fragment\. Each/,
  )
})
