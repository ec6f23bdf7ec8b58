/** Tests the rebuilding of the stopwatch, and the preview of events. */

import { expect, it } from 'vitest'
import { addSample } from '../frames'
import { FLAG, createCurves, createState } from '../model'
import { previewEvent, replayStopwatch } from './history'
import type { ScenarioEvent } from '../scenario'

const names = { name: (id: string) => id, indexOf: () => 0 }

it('the stopwatch is rebuilt from the curves and the events', () => {
  const curves = createCurves(['tree', 'ring'])
  for (let t = 0; t < 10; t += 0.1) addSample(curves, t, t < 4 ? [1, 3] : t > 6 && t < 7.95 ? [0, 2] : [0, 0])
  const events: ScenarioEvent[] = [
    { do: 'fail-node', node: 'late', t: 9 },
    { do: 'fail-node', node: 'x', t: 6 },
    { do: 'fail-node', node: 'never', t: 50 },
  ]
  const reading = replayStopwatch(curves, events, 9.5, names).read()
  expect(reading).toMatchObject({ phase: 'legitimate', start: 6, cause: { subject: 'x' }, more: 0 })
  expect(reading.stop).toBeCloseTo(8)
})

it('a node’s failure is shown before the frame with that state arrives', () => {
  const state = createState(2, 0)
  const { version } = state
  const where = { indexOf: (id: string) => ['a', 'b'].indexOf(id) }
  previewEvent(state, { do: 'fail-node', node: 'b' }, where)
  expect([...state.flags]).toEqual([FLAG.alive, 0])
  expect(state.version).toBe(version + 1)
  previewEvent(state, { do: 'restore-node', node: 'b' }, where)
  previewEvent(state, { do: 'fail-node', node: 'unknown' }, where)
  previewEvent(state, { do: 'publish', node: 'a' }, where)
  expect([...state.flags]).toEqual([FLAG.alive, FLAG.alive])
})
