/** Tests how a run's automatic values are read beside its document. */
import { expect, it } from 'vitest'
import { filledIn, startsLater, valuesBelow } from './automatic'

const WRITTEN = { version: 1, topology: { kind: 'line' }, protocol: { name: 'psvr', params: { lease_s: 7 } } }
const AUTOMATIC = { 'radio.kind': 'lora', 'protocol.params.hello_s': 60, 'protocol.params.lease_s': 600 }

it('fills in omitted fields, lets written fields win, and leaves the document as it is', () => {
  const document = structuredClone(WRITTEN)
  expect(filledIn(document, AUTOMATIC)).toEqual({
    ...WRITTEN,
    radio: { kind: 'lora' },
    protocol: { name: 'psvr', params: { lease_s: 7, hello_s: 60 } },
  })
  expect(document).toEqual(WRITTEN)
})

it('lists the values below a path', () => {
  expect(valuesBelow(AUTOMATIC, 'protocol.params')).toEqual({ hello_s: 60, lease_s: 600 })
})

it('tells whether a rival would delay an automatic start', () => {
  const [early, late] = [{ 'workload.start_s': 40 }, { 'workload.start_s': 80 }]
  expect([early, late, {}].map((current) => startsLater(late, current))).toEqual([true, false, false])
  expect(startsLater({}, early)).toBe(false)
})
