import { expect, test } from 'vitest'
import { asSweep, withNames } from './document'
import { extended } from './goal/extension'

const loss = { path: 'radio.loss', name: 'loss', values: [0.1, 0.2] }

test('a document may name its compared and chosen axes by their names', () => {
  const goal = { minimise: 'bytes', choose: ['loss'] }
  const read = asSweep({ base: {}, axes: [loss], compare: 'loss', goal })
  expect([read.axes, read.compare, read.goal?.choose]).toEqual([[loss], 'radio.loss', ['radio.loss']])
})

test('an axis keeps its name when its values change', () => {
  const range = { path: loss.path, from: 0, to: 1, count: 3 }
  expect(withNames({ zip: [range] }, loss)).toEqual({ zip: [{ ...range, name: 'loss' }] })
  const longer = extended([loss], { path: loss.path, end: 'highest' }, () => undefined)
  expect(longer?.axes).toMatchObject([{ name: 'loss', values: { length: 3 } }])
})
