/** Tests which rows of the air view the card of a step shows. */
import { expect, test } from 'vitest'
import { FLOOD } from '../air/view/airFixture'
import { rowsOf } from '../air/view/rows'
import type { WhyHop } from '../wire/messages.gen'
import { airOfStep, hopOfBar } from './airOfStep'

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

test('a bar leads to the hop between its nodes at its time', () => {
  const hops = [
    { sender: 'b', receiver: 'e', start: 0, end: 1 },
    { sender: 'b', receiver: 'd', start: 1, end: 3 },
    { sender: 'b', receiver: 'e', start: 1, end: 3 },
    { sender: 'a', receiver: 'e', start: 0, end: 1 },
  ] as WhyHop[]
  const bars = rowsOf(FLOOD)
    .slice(-2)
    .flatMap((row) => row.bars)
  expect(bars.map((bar) => hopOfBar({ hops, t: 0 }, bar, [...'abcde']))).toEqual([
    1,
    3,
    undefined,
    2,
    undefined,
  ])
})
