/** Tests the status text on the button that opens the timeline. */
import { expect, it } from 'vitest'
import type { Facts } from '../run/measures/headline'
import { quietFacts } from '../run/measures/headlineFixture'
import type { Summary } from '../run/measures/summary'
import type { Outlook } from '../wire/messages.gen'
import { layerStatus, type LayerFacts } from './layerStatus'

/** Returns the facts of a run in a given phase, after a command with this effect. */
function during(phase: string, effect: string | null, state: Outlook['state'], more: Partial<Facts> = {}) {
  const summary = {
    t: 30,
    lost: 2,
    checked: true,
    stopwatch: { phase, cause: effect && { effect } },
  } as Summary
  return { run: { ...quietFacts(summary, { state, reason: '', damage: [] }), ...more } }
}

const AFTER_A_CUT: LayerFacts = {
  wrong: [2, 7, 32, 8],
  compares: false,
  checked: true,
  topic: 'wrong',
  ...during('healing', 'fault', 'promised'),
}

it.each<[string, Partial<LayerFacts>]>([
  ['4 layers healing', {}],
  ['1 layer healing', { wrong: [0, 0, 0, 8] }],
  ['4 layers correct', { wrong: [0, 0, 0, 0] }],
  ['1 layer correct', { wrong: [0] }],
  ['4 layers starting', during('growing', null, 'promised')],
  ['4 layers starting', during('growing', null, 'lossy', { startingFor: 59 })],
  ['4 layers wrong', during('growing', null, 'lossy', { startingFor: 61 })],
  ['4 layers updating', { ...during('healing', 'change', 'lossy'), topic: 'spreading' }],
  ['4 layers updating', during('healing', 'change', 'promised')],
  ['4 layers wrong', during('healing', 'fault', 'unpromised')],
  ['4 layers wrong', during('healing', 'fault', 'overdue')],
  ['4 layers wrong', during('healing', 'fault', 'promised', { hunting: true })],
  ['Not checked', during('unjudged', null, 'promised')],
  ['Not checked', { ...during('unjudged', null, 'promised'), wrong: [0, 0] }],
  ['Not checked yet', { wrong: [0, 0], checked: false }],
  ['Timeline', { wrong: [] }],
  ['1 run wrong', { wrong: [0, 5], compares: true }],
  ['No wrong layer', { wrong: [0, 0], compares: true }],
])('the timeline button says "%s" in case %#', (text, change) => {
  expect(layerStatus({ ...AFTER_A_CUT, ...change }).text).toBe(text)
})
