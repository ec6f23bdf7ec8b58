/** Tests the check of a sweep's traffic. */
import { describe, expect, it } from 'vitest'
import type { Protocol } from '../wire/messages.gen'
import type { ScenarioEvent } from '../run/scenario'
import { missingTraffic } from './traffic'

const scenario = (duration_s: number, ...events: ScenarioEvent[]) => ({
  version: 1,
  topology: { kind: 'line', n: 5 },
  protocol: { name: 'psvr' },
  events,
  duration_s,
})
const subscribe: ScenarioEvent = { do: 'subscribe', node: '1', t: 0 }
const publish: ScenarioEvent = { do: 'publish', node: '2', t: 9 }

describe('the form for a scenario without traffic', () => {
  const psvr = { services: ['publish', 'subscribe'] } as Protocol

  it('says whether subscribers or publishers are missing', () => {
    expect(missingTraffic(scenario(60), psvr)).toContain('Nobody subscribes')
    expect(missingTraffic(scenario(60, subscribe), psvr)).toContain('Nobody publishes')
    expect(missingTraffic(scenario(60, subscribe, publish), psvr)).toBe('')
    expect(missingTraffic({ ...scenario(60), workload: {} }, psvr)).toBe('')
    expect(missingTraffic(scenario(60), { services: [] } as unknown as Protocol)).toBe('')
  })
})
