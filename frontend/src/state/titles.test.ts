/** Tests the titles of compared runs. */

import { expect, test } from 'vitest'
import type { Protocol } from '../wire/messages.gen'
import { titlesOf } from './titles'
import type { Described } from './titles'

const PSVR = {
  name: 'psvr',
  title: 'PSVR',
  params: [{ name: 'lease_s', title: 'Lease', default: 10, unit: 's' }],
} as unknown as Protocol
const FLOODING = { name: 'flooding', title: 'Flooding', params: [] } as unknown as Protocol

const described = (protocol: Protocol, params = {}, radio = {}): Described => ({
  protocol,
  scenario: { version: 1, topology: { kind: 'line' }, protocol: { name: protocol.name, params }, radio },
})

test('compared runs are titled by their protocol and by the settings that differ', () => {
  expect(titlesOf([described(PSVR), described(FLOODING)])).toEqual(['PSVR', 'Flooding'])
  expect(titlesOf([described(PSVR), described(PSVR, { lease_s: 5 }), described(FLOODING)])).toEqual([
    'PSVR (lease 10 s)',
    'PSVR (lease 5 s)',
    'Flooding',
  ])
  expect(titlesOf([described(PSVR, {}, { loss: 0 }), described(PSVR, {}, { loss: 0.1 })])).toEqual([
    'PSVR (loss 0)',
    'PSVR (loss 0.1)',
  ])
  expect(titlesOf([described(PSVR), described(PSVR, {}, { kind: 'cc2420' })])).toEqual([
    'PSVR (Ideal radio)',
    'PSVR (Cc2420 radio)',
  ])
})
