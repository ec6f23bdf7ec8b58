/** Tests the parts of the ready questions that need no engine. */
import { describe, expect, it } from 'vitest'
import { worldOf } from '../../run/worldFixture'
import type { Protocol } from '../../wire/messages.gen'
import type { Schema } from '../../wire/schema'
import { questionsAbout } from './questions'
import { shapeOf } from './situation'
import { timingOf } from './timing'

/** Returns the question about loss for a protocol that declares these loss rates. */
function aboutLoss(name: string, losses: number[], timeScale = 1) {
  const services = ['publish', 'subscribe', 'unsubscribe']
  const declared = {
    name,
    title: 'X',
    losses,
    services,
    overlays: {},
    weaknesses: {},
    params: [],
    layers: [],
  }
  const protocol = declared as unknown as Protocol
  return questionsAbout({
    scenario: { version: 1, topology: { kind: 'line', n: 2 }, protocol: { name } },
    protocol,
    protocols: [protocol],
    schema: { properties: {}, $defs: {} } as Schema,
    judged: false,
    now: 0,
    timeScale,
    network: shapeOf(worldOf(['0', '1'], [[0, 1]])),
    written: null,
  })[0]!
}

describe('the question about loss', () => {
  it.each([
    ['mine', [0, 0.25, 0.5, 0.75, 0.9], 'from 0 to 90 %'],
    ['mpl', [0.07, 0.55], 'from 7 to 55 %'],
  ])('takes its range from the declaration of %s, and not from its name', (name, values, range) => {
    const { document, varies } = aboutLoss(name, values)
    expect(document.method, 'the server chooses the engine').toBeUndefined()
    expect(document.axes).toEqual([{ path: 'radio.loss', values }])
    expect(varies).toContain(range)
  })

  it('keeps the publications of a slow radio apart, and waits for the last publication', () => {
    const { base } = aboutLoss('mine', [0, 0.5], 10).document
    const traffic = base['workload'] as { rate_per_s: number; end_s: number }
    // On LoRa Long Fast, whose time scale is 10, one hop can take 8 s and a publication crosses up to four links.
    expect(traffic.rate_per_s).toBeLessThan(1 / 25)
    expect(Number(base.duration_s) - traffic.end_s).toBeGreaterThanOrEqual(32)
  })
})

it.each([
  ['ideal', false],
  ['unit-disk', false],
  ['measured', true],
  ['log-distance', true],
  ['lora', true],
])('a question on the radio %s waits for link selection: %s', (kind, waits) => {
  const protocol = { name: 'psvr', overlays: {}, params: [{ role: 'quality_in' }] } as unknown as Protocol
  const built = (link_selection: 'auto' | 'off'): number => {
    const scenario = {
      version: 1,
      topology: { kind: 'line' },
      protocol: { name: 'psvr' },
      radio: { kind },
      link_selection,
    }
    const extent = { nodes: 2, links: 1, diameter: 1 }
    return timingOf({ scenario, extent, own: true, notes: [], timeScale: 1 }, [protocol]).built
  }
  expect(built('auto') > built('off')).toBe(waits)
})
