/** Tests the sketch of one delivery's route. */
import { expect, test } from 'vitest'
import type { Why } from '../wire/messages.gen'
import { routeSketch } from './route'

const why = {
  node: 'a',
  hops: ['ab', 'ad', 'bc'].map(([sender, receiver]) => ({ sender, receiver, positions: null })),
  rows: [
    { node: 'd', way: [1] },
    { node: 'c', way: [0, 2] },
    { node: 'e', way: [] },
  ],
} as unknown as Why
const hopsTo = (id: string) =>
  routeSketch(why, id, (v) => 'abcde'.indexOf(v))?.hops.map(({ from, to }) => `${from}-${to}`)

test('the sketch has only the hops to its subscriber', () => expect(hopsTo('c')).toEqual(['0-1', '1-2']))
test('an unknown route has no sketch', () => expect(hopsTo('e')).toBeUndefined())
