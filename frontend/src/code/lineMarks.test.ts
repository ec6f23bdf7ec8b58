/** Tests how line numbers are mapped from a text to an edited version. */
import { expect, test } from 'vitest'
import { unchangedLines } from './lineMarks'

const RULE = ['def on_pub(v):', '    if known(v):', '        return', '    remember(v)', '    send(v)']
const find = (after: string[], lines = [2, 4, 5]): number[] =>
  unchangedLines(RULE.join('\n'), after.join('\n'), lines)

test('line numbers are unchanged if the text is unchanged', () => {
  expect(find(RULE)).toEqual([2, 4, 5])
})

test('line numbers shift past inserted lines, even if those look similar', () => {
  expect(find(['# mine', ...RULE])).toEqual([3, 5, 6])
  expect(find(RULE.toSpliced(3, 0, '    print(v)'))).toEqual([2, 5, 6])
})

test('a changed or removed line is not marked', () => {
  expect(find(RULE.with(3, '    remember(v + 1)'))).toEqual([2, 5])
  expect(find(RULE.toSpliced(3, 1))).toEqual([2, 4])
  expect(find([''])).toEqual([])
})

test('fractional and out-of-range line numbers are dropped', () => {
  expect(find(RULE, [0, 1.5, 3, 6])).toEqual([3])
})
