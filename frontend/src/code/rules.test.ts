/** Tests how the rules of a Python file are found and their lines are described. */
import { expect, test } from 'vitest'
import { byRule, linesText, rulesOf } from './rules'

const rules = rulesOf(
  'X = 1\ndef a(v):\n    def inner():\n        pass\n\ndef b(\n    v,\n):\n\n\n\n    pass',
)

test('rules are the functions at the top level', () => {
  expect(rules).toEqual([
    { name: 'a', line: 2 },
    { name: 'b', line: 6 },
  ])
  expect(byRule(rules, [3, 4, 12])).toEqual([
    { name: 'a', lines: [3, 4] },
    { name: 'b', lines: [12] },
  ])
})

test('methods are rules too, but functions inside them are not', () => {
  const text =
    'class A:\n  @message\n  def a(self):\n    def inner(): pass\n  def b(self): pass\ndef c():\n  def d(): pass'
  expect(rulesOf(text).map(({ name, line }) => `${name} ${line}`)).toEqual(['a 3', 'b 5', 'c 6'])
})

test('consecutive line numbers are formatted as ranges', () => {
  expect(linesText([9, 3, 4, 5, 4, 11, 12])).toBe('3 to 5, 9, 11 to 12')
})
