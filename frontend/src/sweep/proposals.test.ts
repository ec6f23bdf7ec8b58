/** Tests the axes that the sweep form proposes. */
import { describe, expect, it } from 'vitest'
import { plainAxes } from './document'
import type { SweepField } from './fields'
import { candidates, editable, inProportion, proposal } from './proposals'

const field = (rest: Partial<SweepField>): SweepField => ({
  path: 'protocol.params.lease_s',
  title: 'Lease',
  group: 'Protocol',
  unit: 's',
  kind: 'number',
  lo: 0.2,
  hi: 600,
  open: false,
  integer: false,
  options: [],
  base: 10,
  help: '',
  along: [],
  ...rest,
})
const FORGET = 'protocol.params.forget_s'
const lease = field({ along: [{ path: FORGET, base: 25 }] })

describe('a duration parameter that other parameters are multiples of', () => {
  it('is proposed together with those parameters, scaled in proportion', () =>
    expect(proposal(lease, [])).toEqual({
      zip: [
        { path: lease.path, values: [5, 10, 20, 40] },
        { path: FORGET, times: 2.5 },
      ],
    }))

  it('keeps those parameters in proportion when its axis is edited', () => {
    const edited = inProportion({ path: lease.path, from: 2, to: 6, step: 2 }, lease)
    expect(plainAxes(edited)).toMatchObject([{ from: 2 }, { path: FORGET, values: [5, 10, 15] }])
    expect(editable(edited, lease)).toMatchObject({ path: lease.path, from: 2 })
  })

  it('is read-only if it is zipped with an unrelated axis', () => {
    const tied = {
      zip: [
        { path: lease.path, values: [1, 2] },
        { path: 'radio.loss', values: [0, 0.1] },
      ],
    }
    expect(editable(tied, lease)).toBeNull()
  })
})

describe('an axis with values that cannot be simulated', () => {
  it('is proposed without those values', () => {
    const forget = field({ path: FORGET, base: 25 })
    expect(candidates(forget)).toEqual({ path: FORGET, values: [13, 25, 50, 100] })
    expect(proposal(forget, ['too short', null, null, null])).toEqual({ path: FORGET, values: [25, 50, 100] })
  })

  it('is replaced by the reason if fewer than two values remain', () => {
    const protocol = field({
      path: 'protocol',
      kind: 'options',
      options: ['PSVR', 'Flooding', 'Token ring'].map((label) => ({ value: { name: label }, label })),
    })
    const problems = [null, 'Flooding has no layer ring', 'Token ring has no subscribe']
    expect(proposal(protocol, problems)).toBe('Flooding has no layer ring')
    expect(proposal(protocol, [null, null, 'Token ring has no subscribe'])).toMatchObject({
      labels: ['PSVR', 'Flooding'],
    })
  })
})
