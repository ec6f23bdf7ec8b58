/** Tests the titles of compared runs. */

import { expect, test } from 'vitest'
import type { Protocol } from '../wire/messages.gen'
import { RADIOS } from '../wire/radios.gen'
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
  effective: { version: 1, topology: { kind: 'line' }, protocol: { name: protocol.name, params }, radio },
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
  expect(titlesOf([described(PSVR), described(PSVR, {}, { kind: 'lora' })])).toEqual([
    'PSVR (Ideal radio)',
    'PSVR (LoRa radio)',
  ])
})

/** Every radio of the engine's registry, with each of its MACs. */
const ALL = RADIOS.map(({ kind, mac }) => (mac ? { kind, mac } : { kind }))
const PAIRS = ALL.flatMap((one) => ALL.filter((other) => other !== one).map((other) => [one, other]))

test('each radio and MAC has a distinct title, beside any other radio and beside all of them', () => {
  for (const radios of [ALL, ...PAIRS]) {
    const titles = titlesOf(radios.map((radio) => described(FLOODING, {}, radio)))
    expect(new Set(titles).size, titles.join()).toBe(radios.length)
    for (const title of titles) expect(title).toMatch(/^Flooding \(\w.*\w\)$/)
  }
})

test('a title says that radios sleep exactly if they do, even if their timers differ too', () => {
  const asleep = ALL.filter((_, k) => RADIOS[k]?.sleeps)
  expect(asleep).toContainEqual({ kind: 'log-distance', mac: 'low-power-listening' })
  const timers = ['hello_s', 'lease_s'].map((name) => ({ name, title: name, default: 1, unit: 's' }))
  const protocol = { ...PSVR, params: timers } as Protocol
  for (const radios of [ALL, ...PAIRS]) {
    const titles = titlesOf(radios.map((radio, k) => described(protocol, { hello_s: k, lease_s: k }, radio)))
    expect(titles.map((title) => /sleep/i.test(title))).toEqual(radios.map((radio) => asleep.includes(radio)))
  }
})

test('two MACs of one radio are titled by their names, and runs with the same MAC by their settings', () => {
  const on = (mac: string, tx_dbm: number) => described(FLOODING, {}, { kind: 'log-distance', mac, tx_dbm })
  expect(titlesOf([on('ieee802.15.4', 0), on('low-power-listening', 0), on('ieee802.15.4', 5)])).toEqual([
    'Flooding (IEEE 802.15.4, tx dbm 0)',
    'Flooding (sleeping radios)',
    'Flooding (IEEE 802.15.4, tx dbm 5)',
  ])
})

test('a title gets a further setting if the radio and the MAC do not separate two runs', () => {
  const mac = 'low-power-listening'
  const radios = [
    { kind: 'unit-disk', mac },
    { kind: 'unit-disk', mac, wake_interval_s: 0.5 },
    { kind: 'log-distance', mac },
    { kind: 'log-distance', mac: 'ieee802.15.4' },
  ]
  expect(titlesOf(radios.map((radio) => described(FLOODING, {}, radio)))).toEqual([
    'Flooding (Unit disk radio, sleeping radios)',
    'Flooding (Unit disk radio, sleeping radios, wake interval 0.5)',
    'Flooding (Log-distance radio, sleeping radios)',
    'Flooding (Log-distance radio, IEEE 802.15.4)',
  ])
})
