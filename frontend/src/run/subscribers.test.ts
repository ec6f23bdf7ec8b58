/** Tests the reading of the subscribers' states. */
import { expect, it } from 'vitest'
import { publicationOf } from './publicationFixture'
import { countOf, expectingAll, idsOf, isExpected, LEFT_OUT, PENDING, stateOf } from './subscribers'

const p = publicationOf({
  arrived: ['a', 'lucky'],
  'on-its-way': ['w'],
  kept: ['k', 'away'],
  missed: ['m'],
  'out-of-reach': ['o'],
  'switched-off': ['s'],
  unexpected: ['lucky', 'away'],
})

it('selects subscribers by their states, and by whether their deliveries were expected', () => {
  expect(idsOf(p, PENDING)).toEqual(['w', 'k', 'away'])
  expect(idsOf(p, LEFT_OUT)).toEqual(['m', 'o', 's'])
  expect(idsOf(p, { expected: false })).toEqual(['lucky', 'away', 'o', 's'])
  expect(idsOf(p, { state: 'arrived', expected: true })).toEqual(['a'])
  expect([countOf(p), countOf(p, 'kept'), countOf(p, { expected: true })]).toEqual([8, 2, 4])
})

it('gives a state only to the subscribers', () => {
  const ids = ['a', 'away', 'p', 'constructor']
  expect(ids.map((id) => stateOf(p, id))).toEqual(['arrived', 'kept', undefined, undefined])
  expect(ids.map((id) => isExpected(p, id))).toEqual([true, false, false, false])
})

it('counts the unreachable subscribers as missed if all deliveries are expected', () => {
  const all = expectingAll(p)
  expect([countOf(all, { expected: true }), idsOf(all, 'missed')]).toEqual([8, ['m', 'o', 's']])
})
