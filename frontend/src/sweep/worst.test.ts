/** Tests which run of a chart is the worst. */
import { expect, it } from 'vitest'
import type { SweepSpread } from '../wire/messages.gen'
import type { Cell } from './results'
import { worstRun } from './worst'

const cell = (point: number, spread: Partial<SweepSpread>) => ({ point, spread }) as Cell
const dots = { run: [0, 1, 2, 3, 4], point: [0, 0, 1, 1, 2], seed: [], value: [2, 9, 5, 1, 99], of: 5 }
const cells = [cell(0, { min: 2, max: 9 }), cell(1, { min: 1, max: 5 })]

it.each([
  ['less', 1],
  ['', 1],
  ['more', 3],
] as const)('finds the worst dot of the shown points where %j is better', (better, run) => {
  expect(worstRun(cells, dots, better)).toBe(run)
})

it('prefers the run that the server names, which a sample of the dots may lack', () => {
  expect(worstRun([cell(0, { max: 12, worst_run: 7 })], dots, 'less')).toBe(7)
})

it('prefers a run that did not heal', () => {
  expect(worstRun([...cells, cell(3, { max: null, unhealed: 2, worst_run: 8 })], dots, 'less')).toBe(8)
})

it('finds nothing without results', () => {
  expect(worstRun([], null, 'less')).toBeNull()
  expect(worstRun([cell(3, { max: null, worst_run: null })], dots, 'less')).toBeNull()
})
