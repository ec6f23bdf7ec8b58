import { expect, test } from 'vitest'
import { unchangedLines } from './lineMarks'

const RULE = ['def on_pub(v):', '    if known(v):', '        return', '    remember(v)', '    send(v)']
const find = (after: string[], lines = [2, 4, 5]): number[] =>
  unchangedLines(RULE.join('\n'), after.join('\n'), lines)

test('lines stay where they are in the same text', () => {
  expect(find(RULE)).toEqual([2, 4, 5])
})

test('lines move with what is inserted above them, even if it looks alike', () => {
  expect(find(['# mine', ...RULE])).toEqual([3, 5, 6])
  expect(find(RULE.toSpliced(3, 0, '    print(v)'))).toEqual([2, 5, 6])
})

test('a changed or removed line is not marked', () => {
  expect(find(RULE.with(3, '    remember(v + 1)'))).toEqual([2, 5])
  expect(find(RULE.toSpliced(3, 1))).toEqual([2, 4])
  expect(find([''])).toEqual([])
})

test('numbers that are no lines are left out', () => {
  expect(find(RULE, [0, 1.5, 3, 6])).toEqual([3])
})
