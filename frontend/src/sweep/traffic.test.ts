/** Tests the default duration and traffic of a sweep's runs. */
import { describe, expect, it } from 'vitest'
import type { Protocol } from '../wire/messages.gen'
import type { ScenarioEvent } from '../run/scenario'
import { valueAt } from './document'
import { missingTraffic, usualDuration, usualTraffic, withTimeToArrive } from './traffic'

const scenario = (duration_s: number, ...events: ScenarioEvent[]) => ({
  version: 1,
  topology: { kind: 'line', n: 5 },
  protocol: { name: 'psvr' },
  events,
  duration_s,
})
const fault = (t: number): ScenarioEvent => ({ do: 'fail-node', node: '1', t })
const subscribe: ScenarioEvent = { do: 'subscribe', node: '1', t: 0 }
const publish: ScenarioEvent = { do: 'publish', node: '2', t: 9 }

describe('the default duration of a run', () => {
  it('is shortened to 60 s after the last event, but not below 120 s', () => {
    expect(usualDuration(scenario(600, fault(70)))).toBe(130)
    expect(usualDuration(scenario(600))).toBe(120)
    expect(usualDuration(scenario(60))).toBe(60)
  })

  it('is extended to cover events after the planned end', () =>
    expect(usualDuration(scenario(60, fault(300)))).toBe(360))

  it('is unchanged if the scenario has a workload', () =>
    expect(usualDuration({ ...scenario(600, fault(70)), workload: {} })).toBe(600))
})

describe('the form for a scenario without traffic', () => {
  const psvr = { services: ['publish', 'subscribe'] } as Protocol

  it('says whether subscribers or publishers are missing', () => {
    expect(missingTraffic(scenario(60), psvr)).toContain('Nobody subscribes')
    expect(missingTraffic(scenario(60, subscribe), psvr)).toContain('Nobody publishes')
    expect(missingTraffic(scenario(60, subscribe, publish), psvr)).toBe('')
    expect(missingTraffic({ ...scenario(60), workload: {} }, psvr)).toBe('')
    expect(missingTraffic(scenario(60), { services: [] } as unknown as Protocol)).toBe('')
  })

  it('offers about forty publications in the second half', () => {
    const traffic = usualTraffic(120, 100)
    expect(traffic).toMatchObject({ publishers: 4, subscribers: { share: 0.2 }, start_s: 60 })
    expect(Math.abs(Number(traffic['rate_per_s']) * 4 * 60 - 40)).toBeLessThan(2)
    expect(usualTraffic(6000, 3, 50, 2000)).toMatchObject({ start_s: 2000 })
    expect(usualTraffic(120, 3)).toMatchObject({ publishers: 1, subscribers: 1 })
  })
})

it('the workload ends 5 s before the run, unless times are varied or no traffic would remain', () => {
  const end = (start_s: number, end_s: number, ...varied: string[]): unknown =>
    valueAt(withTimeToArrive({ ...scenario(60), workload: { start_s, end_s } }, varied), 'workload.end_s')
  expect([end(30, 3600), end(30, 40), end(58, 60), end(30, 3600, 'duration_s')]).toEqual([55, 40, 60, 3600])
})

it('sleeping radios have traffic almost to the end, because silence saves their batteries', () => {
  const radio = { kind: 'unit-disk', mac: 'low-power-listening' }
  const base = { ...scenario(3000), radio, workload: { start_s: 2000 } }
  expect(valueAt(withTimeToArrive(base, []), 'workload.end_s')).toBe(2985)
})
