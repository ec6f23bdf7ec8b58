/** Tests the conversions between a run's network, a drawing and a scenario. */
import { describe, expect, it } from 'vitest'
import { emptyWorld } from '../run/network'
import type { Scenario } from '../run/scenario'
import type { Variant } from '../wire/schema'
import { fromWorld, onDrawnLinks, withNodeParams } from './convert'

const world = {
  ...emptyWorld,
  n: 3,
  m: 2,
  ids: ['0', '1', '2'],
  names: ['R0', 'R1', 'R2'],
  x: Float32Array.of(0, 2, 4),
  y: Float32Array.of(0, 0, 0),
  from: Uint32Array.of(0, 1),
  to: Uint32Array.of(1, 2),
}
const scenario: Scenario = { version: 1, topology: { kind: 'explicit' }, protocol: { name: 'psvr' } }

describe('the network of a run as a drawing', () => {
  it('uses the names of the map, is scaled to the sheet, and omits removed nodes', () => {
    expect(fromWorld({ ...world, removed: new Set([2]) })).toEqual({
      nodes: [
        { name: 'R0', x: 0, y: 0 },
        { name: 'R1', x: 130, y: 0 },
      ],
      links: [['R0', 'R1']],
    })
  })

  it('uses the ids if names are not unique', () => {
    expect(fromWorld({ ...world, names: ['x', 'x', 'y'] }).links.join(' ')).toBe('0,1 1,2')
  })
})

describe('the run on a drawing', () => {
  it.each([
    ['unit-disk', 'unit-disk'],
    ['log-distance', 'ideal'],
    ['measured', 'ideal'],
  ])('after a run with the radio %s uses the radio %s', (kind, expected) => {
    const models = [
      { name: 'unit-disk', schema: {} },
      { name: 'log-distance', schema: { needs_metres: true } },
      { name: 'measured', schema: { needs_quality: true } },
    ] as unknown as Variant[]
    expect(onDrawnLinks({ ...scenario, radio: { kind } }, models)['radio']).toMatchObject({ kind: expected })
  })

  it('keeps its root only while that node is drawn', () => {
    const before = { ...scenario, protocol: { name: 'psvr', params: { root: 'r' } } }
    const params = (names: string[]): unknown =>
      withNodeParams(scenario, before, [{ name: 'root', kind: 'node' }], names).protocol.params
    expect(params(['a', 'r'])).toEqual({ root: 'r' })
    expect(params(['a', 'b'])).toEqual({})
  })
})
