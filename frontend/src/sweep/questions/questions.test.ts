/** Tests the parts of the ready questions that need no engine. */
import { describe, expect, it } from 'vitest'
import { worldOf } from '../../run/worldFixture'
import type { Protocol } from '../../wire/messages.gen'
import type { Schema } from '../../wire/schema'
import { questionsAbout } from './questions'
import { shapeOf } from './situation'

/** Returns the question about loss for a protocol that declares these loss rates. */
function aboutLoss(name: string, losses: number[]) {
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
    expect(document.axes).toEqual([{ path: 'radio.loss', values }])
    expect(varies).toContain(range)
  })
})
