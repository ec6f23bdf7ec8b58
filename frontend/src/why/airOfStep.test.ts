/** Tests which rows of the air view the card of a step shows. */
import { expect, test } from 'vitest'
import { FLOOD } from '../air/view/airFixture'
import { airOfStep } from './airOfStep'

test.each([
  ['lost', [1, 3, 2], 'loss', [1, 2, 3]],
  ['omitted', [4, 6, 1], 'silent', [0, 1, 4]],
] as const)('a step of the kind %s has the rows that explain it', (kind, nodes, marked, rows) => {
  const found = airOfStep(FLOOD, { kind, t: 3 }, nodes)
  expect([found?.marked.kind, found?.rows.map(({ node }) => node)]).toEqual([marked, rows])
})

test('there is no chart for a fault, or without air time', () => {
  expect(airOfStep(FLOOD, { kind: 'fault', t: 3 }, [4])).toBeNull()
  expect(airOfStep({ ...FLOOD, has_air_time: false }, { kind: 'lost', t: 3 }, [1, 3])).toBeNull()
})
