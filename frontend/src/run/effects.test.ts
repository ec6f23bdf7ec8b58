import { expect, it } from 'vitest'
import type { CommandEffect } from '../wire/messages.gen'
import { failedAt } from './effects'

const did = (t: number, change: CommandEffect['change'], ...targets: string[]): CommandEffect => ({
  index: null,
  t,
  has_effect: true,
  change,
  targets: targets.map((ids) => ids.split('')),
})

it.each<[string, CommandEffect[], number | null]>([
  ['another cut', [did(6, 'fails', 'ac')], 5],
  ['the failure of one of its nodes', [did(6, 'fails', 'a'), did(7, 'restores', 'a')], 5],
  ['a repair in the future', [did(20, 'restores', 'ab')], 5],
  ['a repair', [did(6, 'restores', 'ab', 'cd')], null],
  ['a second cut', [did(7, 'fails', 'ab', 'ac')], 5],
  ['a cut after a repair', [did(6, 'restores', 'ba'), did(7, 'fails', 'ab')], 7],
])('the time since which a link is down takes %s into account', (_, later, expected) =>
  expect(failedAt([did(5, 'fails', 'ba'), ...later], ['a', 'b'], 12)).toBe(expected),
)
