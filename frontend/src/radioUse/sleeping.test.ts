/** Tests what the map's label and a node's card say about a sleeping radio. */
import { expect, test } from 'vitest'
import { sleepFacts } from './meshFacts'
import { markTexts } from './sleeping'

const BUDGET = { node: '7', air_time_share: 0.01, battery_days: 224, radio_on_share: 0.025 }

test('every label names its node, and says if it is off', () => {
  for (const text of markTexts({ first_empty: BUDGET }, '7', true)) expect(text).toMatch(/^node 7/)
  for (const text of markTexts({ first_empty: BUDGET }, '7', false))
    expect(text).toMatch(/^node 7 is off.*while on$/)
})

test('a card has the time awake and the battery life only if radios sleep', () => {
  const radio = { kind: 'unit-disk', battery_mah: 2500 }
  expect(sleepFacts(radio, BUDGET)).toEqual([])
  expect(sleepFacts({ ...radio, mac: 'low-power-listening' }, BUDGET).join()).toMatch(
    /^Radio on,2.5\s%,Battery life,224\sdays$/,
  )
})
