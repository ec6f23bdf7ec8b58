/** Tests finding the names of protocols in a headline. */
import { expect, it } from 'vitest'
import { splitAtNames } from './headline'

it.each([
  ['PSVR 2 and PSVR heal', ['PSVR', 'PSVR 2'], '<1 PSVR 2> and <0 PSVR> heal'],
  [
    'Single tree beats C++ (tuned).',
    ['C++ (tuned)', 'single tree'],
    '<1 Single tree> beats <0 C++ (tuned)>.',
  ],
  ['PSVR 2.5 s, PSVR 2 %, Hashing', ['PSVR', 'PSVR 2', 'Hash'], '<0 PSVR> 2.5 s, <0 PSVR> 2 %, Hashing'],
  ['No names', [], 'No names'],
])('finds the names in “%s”', (headline, names, expected) => {
  const parts = splitAtNames(headline, names).map(({ text, at }) => (at < 0 ? text : `<${at} ${text}>`))
  expect(parts.join('')).toBe(expected)
})
