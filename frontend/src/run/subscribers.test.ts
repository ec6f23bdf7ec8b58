/** Tests the reading of the subscribers' states, and that no other module does it. */
import { expect, it } from 'vitest'
import { publicationOf } from './publicationFixture'
import { countOf, expectingAll, idsOf, isExpected, PENDING, stateOf, UNREACHABLE } from './subscribers'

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
  expect(idsOf(p, UNREACHABLE)).toEqual(['o', 's'])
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

const sources = import.meta.glob<string>(['../**/*.{ts,svelte}', '!**/*{.test,.gen,Fixture}.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
})
/** Other fields called `subscribers` are numbers, so this looks for the uses of a list, and for tests of an arrival. */
const READS_STATES =
  /\bSubscriberGroup\b|\w\.subscribers(\??\.(?!toFixed|toLocale)\w|\[)|(of|each|\.\.\.) ?[\w.?]+\.subscribers\b|hasOwn\([\w.]*delivered\b|\bin [\w.]*delivered\)/

it('is the only module that reads the groups', () => {
  const readers = Object.keys(sources).filter((path) => READS_STATES.test(sources[path]!))
  expect(readers).toEqual(['./subscribers.ts'])
})

it.each([
  'p.subscribers.filter(isMiss)',
  'outcome.subscribers[0]',
  'for (const group of p.subscribers)',
  '{#each p.subscribers as group}',
  'Object.hasOwn(p.delivered, id)',
  'ids.filter((id) => id in delivered)',
])('would notice %s in another module', (code) => expect(code).toMatch(READS_STATES))
