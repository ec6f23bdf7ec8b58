import { expect, test } from 'vitest'
import { dimensionsOf, numberAt, pointName } from './dimensions'
import type { Axis } from './document'

const dims = (axis: Axis, integer = false) => dimensionsOf([axis], (title) => ({ title, unit: '', integer }))

test('a range of whole numbers has the values of the result rows', () => {
  const descending = dims({ path: 'n', from: 6, to: 2, count: 6, scale: 'log' }, true)
  expect(descending[0]?.values).toEqual([6, 5, 4, 3, 2, 2])
  expect(dims({ path: 'n', from: 2, to: 7, step: 2.5 }, true)[0]?.names).toEqual(['2', '4', '7'])
  expect(dims({ path: 'n', from: 2, to: 7, step: 2.5 })[0]?.values).toEqual([2, 4.5, 7])
})

test('an axis of whole event lists has the values of the result rows', () => {
  const axis = JSON.parse('{"path": "events", "values": [[], [{"t": 1, "do": "restore-all"}]]}') as Axis
  expect(dims(axis)[0]?.values).toEqual(['[]', '[{"do":"restore-all","t":1}]'])
  expect(pointName({ events: 'repair' }, dims({ ...axis, labels: ['none', 'repair'] }))).toBe('events repair')
})

const PREPARED = import.meta.glob<{ axes: Axis[] }>('../../../examples/sweeps/*.json', {
  eager: true,
  import: 'default',
})

test('the values of every prepared sweep have distinct names without JSON', () => {
  const all = Object.values(PREPARED).flatMap(({ axes }) => axes.flatMap((axis) => dims(axis)))
  expect(all.length).toBeGreaterThan(10)
  for (const { names } of all) {
    expect(names.join('\n')).not.toMatch(/[[{"]|with .* with /)
    expect(new Set(names).size).toBe(names.length)
  }
})

test('protocols without labels go by their titles, and keep their values', () => {
  const axis = { path: 'protocol', values: [{ name: 'psvr' }, { name: 'mine' }] }
  const [dim] = dimensionsOf([axis], (title) => ({ title, unit: '' }), [{ name: 'psvr', title: 'PSVR' }])
  expect(dim).toMatchObject({ names: ['PSVR', 'mine'], values: ['psvr', 'mine'] })
})

test('labels that count something make a numeric axis with their noun as its title', () => {
  const axis = { path: 'side_m', values: [200, 100], labels: ['9 neighbours', '25 neighbours'] }
  const [dim] = dims(axis)
  expect(dim).toMatchObject({ title: 'Neighbours', numeric: true, names: ['9', '25'], values: axis.labels })
  expect([numberAt(dim!, 1), pointName({ side_m: '25 neighbours' }, [dim!])]).toEqual([25, '25 neighbours'])
  expect(dims({ ...axis, labels: ['9 neighbours', 'dense'] })[0]).toMatchObject({
    title: 'side m',
    numeric: false,
  })
})
