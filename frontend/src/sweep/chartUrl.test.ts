/** Tests how chart settings are stored in the URL fragment. */
import { expect, it } from 'vitest'
import type { Dimension } from './dimensions'
import type { View } from './results'
import { parseView, formatView } from './chartUrl'

const dim = (key: string, n: number): Dimension => {
  const values = Array.from({ length: n }, (_, i) => i)
  return { key, title: key, along: [], unit: '', numeric: true, values, names: values.map(String) }
}
const dims = [dim('topology.n', 4), dim('radio.loss', 3), dim('protocol', 2)]
const first: View = {
  chart: 'lines',
  metric: 'messages',
  x: 'topology.n',
  series: 'protocol',
  facet: '',
  fixed: {},
  logX: true,
  logY: false,
  dots: true,
}
const metrics = ['messages', 'delivery_ratio']
const read = (hash: string) => parseView(hash, first, dims, metrics)

it('the default chart settings give an empty URL fragment', () =>
  expect(formatView(first, first, dims, null)).toBe(''))

it('changed chart settings and the selected run are restored from the URL fragment', () => {
  const view: View = {
    chart: 'box',
    metric: 'delivery_ratio',
    x: 'radio.loss',
    series: '',
    facet: 'protocol',
    fixed: { 'topology.n': 2 },
    logX: false,
    logY: true,
    dots: false,
    relative: { key: 'protocol', at: 0 },
  }
  expect(read(`#${formatView(view, first, dims, 17)}`)).toEqual({ view, run: 17 })
})

it.each([
  '',
  '#',
  '#x=unknown&y=nothing&chart=pie&at.topology.n=9&at.radio.loss=-1&run=-2',
  '#run=1.5&dots=perhaps',
  '#chart=map',
  '#relative.protocol=2&relative.unknown=0&relative.radio.loss=',
])('missing and invalid settings fall back to the defaults: %s', (hash) =>
  expect(read(hash)).toEqual({ view: first, run: null }),
)
