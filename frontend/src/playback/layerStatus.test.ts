import { expect, it } from 'vitest'
import { layerStatus, type LayerFacts } from './layerStatus'

const AFTER_A_CUT: LayerFacts = {
  wrong: [2, 7, 32, 8],
  compares: false,
  checked: true,
  stopwatch: { phase: 'healing', cause: { effect: 'fault' } },
  outlook: 'promised',
  hunting: false,
}

it.each<[string, Partial<LayerFacts>]>([
  ['4 layers healing', {}],
  ['1 layer healing', { wrong: [0, 0, 0, 8] }],
  ['4 layers correct', { wrong: [0, 0, 0, 0] }],
  ['1 layer correct', { wrong: [0] }],
  ['4 layers starting', { stopwatch: { phase: 'growing', cause: null } }],
  ['4 layers updating', { stopwatch: { phase: 'healing', cause: { effect: 'change' } } }],
  ['4 layers wrong', { outlook: 'unpromised' }],
  ['4 layers wrong', { outlook: 'overdue' }],
  ['4 layers wrong', { hunting: true }],
  ['4 layers wrong', { stopwatch: { phase: 'unjudged', cause: null } }],
  ['Not checked yet', { wrong: [0, 0], checked: false }],
  ['Timeline', { wrong: [] }],
  ['1 run wrong', { wrong: [0, 5], compares: true }],
  ['No wrong layer', { wrong: [0, 0], compares: true }],
])('says "%s" for %j', (text, change) => {
  expect(layerStatus({ ...AFTER_A_CUT, ...change }).text).toBe(text)
})
