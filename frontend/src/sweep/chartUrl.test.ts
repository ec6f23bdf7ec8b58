/** Tests how chart settings are stored in the URL fragment. */
import { expect, it } from 'vitest'
import type { Dimension } from './dimensions'
import type { View } from './results'
import { parseView, formatView } from './chartUrl'
import { worded } from './dimensionsFixture'

const dim = (key: string, n: number): Dimension => {
  const values = Array.from({ length: n }, (_, i) => i)
  return worded({ key, title: key, along: [], unit: '', numeric: true, values, names: values.map(String) })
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
])('missing and invalid settings fall back to the defaults: %s', (hash) =>
  expect(read(hash)).toEqual({ view: first, run: null }),
)

it.each(['relative.protocol=2', 'relative.unknown=0', 'relative.radio.loss='])(
  'a reference that does not exist is reported: %s',
  (hash) =>
    expect(read(hash)).toEqual({ view: first, run: null, note: expect.stringContaining(`“${hash}”`) }),
)

it.each([
  ['Trees', 2],
  ['source-trees', 2],
  ['Slow', 1],
  ['psvr', undefined],
])('a reference is named by its label, or by a protocol that occurs once: %s', (name, at) => {
  const protocols = ['psvr', 'psvr', 'source-trees']
  const labelled = { ...dim('protocol', 3), values: ['Fast', 'Slow', 'Trees'], protocols }
  expect(parseView(`relative.protocol=${name}`, first, [labelled], metrics).view.relative?.at).toBe(at)
})

it('a preset applies only if the address names no chart, and the user can leave it', () => {
  const preset = 'dots=off&relative.protocol=1'
  const open = (hash: string) => parseView(hash, first, dims, metrics, preset)
  const view = { ...first, dots: false, relative: { key: 'protocol', at: 1 } }
  expect(open('')).toEqual({ view, run: null })
  expect(open('#run=3')).toEqual({ view, run: 3 })
  expect(open('#chart=box').view).toEqual({ ...first, chart: 'box' })
  expect(open(formatView(first, first, dims, 3, preset))).toEqual({ view: first, run: 3 })
})

it.each([
  [{ protocol: 1 }, ''],
  [{}, 'at.protocol=0'],
])('restores the values %j if the first view holds a later value', (fixed, hash) => {
  const own = { ...first, fixed: { protocol: 1 } }
  expect(formatView({ ...own, fixed }, own, dims, null)).toBe(hash)
  expect(parseView(hash, own, dims, metrics).view.fixed).toEqual(fixed)
})

it('a removed metric is shown if the sweep has stored it, and else its successor with a note', () => {
  expect(parseView('y=messages', first, dims, ['all_transmissions', 'messages'])).toEqual({
    view: expect.objectContaining({ metric: 'messages' }),
    run: null,
  })
  const { view, note } = parseView('y=messages', first, dims, ['delivery_ratio', 'all_transmissions'])
  expect(view.metric).toBe('all_transmissions')
  expect(note).toContain('“messages”, which was removed')
  expect(parseView('y=messages', first, dims, ['transmissions'], '', 'routes').view.metric).toBe(
    'transmissions',
  )
})
