/** Tests which fields a sweep can vary, their suggested axes, and the metrics on offer. */
import { describe, expect, it } from 'vitest'
import { SCHEMA } from '../wire/schemaFixture'
import type { Schema } from '../wire/schema'
import type { Param, Protocol } from '../wire/messages.gen'
import { choicesOf, fieldsToVary, matchingFields, titleOfPath } from './fields'
import { measuresOf, defaultMeasures, withDeliveryRatio } from './measures'
import { suggestedAxis } from './proposals'

const number = (rest: Schema = {}): Schema => ({ type: 'number', minimum: 0, maximum: 1, ...rest })
const schema: Schema = {
  properties: {
    duration_s: number({ maximum: 1e6 }),
    topology: { discriminator: { propertyName: 'kind', mapping: { gnp: '#/$defs/Gnp' } } },
    radio: { discriminator: { propertyName: 'kind', mapping: { ideal: '#/$defs/Ideal' } } },
    mobility: { discriminator: { propertyName: 'kind', mapping: { waypoint: '#/$defs/Waypoint' } } },
    events: {
      items: { discriminator: { propertyName: 'do', mapping: { 'set-loss': '#/$defs/SetLoss' } } },
    },
  },
  $defs: {
    Gnp: {
      properties: {
        kind: { const: 'gnp' },
        n: { type: 'integer', minimum: 1, maximum: 20_000 },
        mean_degree: number({ exclusiveMinimum: 0, maximum: 1000 }),
        range_m: { anyOf: [number(), { type: 'null' }], default: null },
        allow_disconnected: { type: 'boolean' },
      },
    },
    Ideal: {
      properties: { loss: number({ default: 0 }), order: { enum: ['fifo', 'slow-links'], default: 'fifo' } },
    },
    Waypoint: {
      properties: {
        speed_m_per_s: { anyOf: [{ type: 'number' }, { type: 'array' }], minimum: 0.01, maximum: 100 },
        nodes: { anyOf: [{ type: 'integer' }, { type: 'string' }], default: '*' },
      },
    },
    SetLoss: { properties: { do: { const: 'set-loss' }, t: number({ maximum: 1e6 }), loss: number() } },
    Workload: { properties: { channels: { type: 'integer', minimum: 1, maximum: 64, default: 1 } } },
  },
}
const param = (rest: Partial<Param>): Param => ({
  name: 'x',
  layer: '',
  group: 'setting',
  kind: 'int',
  default: 1,
  title: 'X',
  help: '',
  lo: 0,
  hi: 9,
  unit: '',
  symbol: '',
  role: '',
  multiple_of: '',
  choices: [],
  ...rest,
})
const protocol = (name: string, title: string, rest: Partial<Protocol> = {}): Protocol => ({
  name,
  title,
  summary: '',
  source: '',
  short_title: title,
  published: '',
  full_name: title,
  family: 'Others',
  how: '',
  assumes: [],
  weaknesses: {},
  stabilises: true,
  wholly_judged: true,
  compiled: true,
  services: ['publish'],
  by_content: false,
  has_table: true,
  losses: [0, 0.5],
  replaceable: false,
  corruptible: true,
  timers: [],
  overlays: {},
  layers: [
    { name: 'tree', title: 'Tree', summary: '', fields: [] },
    { name: 'pubsub', title: 'Pub/sub', summary: '', fields: [] },
  ],
  messages: [{ name: 'PUB', shape: 'publication', doc: '', over: '', fields: [] }],
  params: [
    param({ name: 'root', kind: 'node', title: 'Root', role: 'root' }),
    param({ name: 'lease_s', kind: 'float', title: 'Lease', unit: 's', default: 10, hi: 100, layer: 'tree' }),
    param({
      name: 'shortcuts',
      kind: 'choice',
      title: 'Shortcuts',
      default: 'all-links',
      choices: [
        { value: 'all-links', title: 'every link' },
        { value: 'non-tree', title: 'only others' },
      ],
    }),
  ],
  ...rest,
})
const psvr = protocol('psvr', 'PSVR')
const base = {
  version: 1,
  topology: { kind: 'gnp', n: 100, mean_degree: 8 },
  protocol: { name: 'psvr', params: { lease_s: 3 } },
  events: [{ t: 20, do: 'set-loss' as const, loss: 0.2 }],
  duration_s: 60,
}
const all = fieldsToVary(base, schema, [psvr, protocol('shen', 'Shen')])
const field = (path: string) => {
  const found = all.find((f) => f.path === path)
  if (!found) throw new Error(`no field ${path}`)
  return found
}

describe('the list of fields that a sweep can vary', () => {
  it('contains the numeric and choice fields of the scenario', () =>
    expect(all.map((f) => f.path)).toEqual([
      'topology',
      'topology.n',
      'topology.mean_degree',
      'protocol',
      'protocol.params.lease_s',
      'protocol.params.shortcuts',
      'radio',
      'radio.loss',
      'radio.order',
      'events.0.t',
      'events.0.loss',
      'duration_s',
    ]))

  it('gives the base value, range and unit of each field', () => {
    expect(field('topology.n')).toMatchObject({ title: 'Nodes', base: 100, lo: 1, hi: 20_000, integer: true })
    expect(field('topology.mean_degree')).toMatchObject({ base: 8, lo: 0, open: true })
    expect(field('protocol.params.lease_s')).toMatchObject({ base: 3, unit: 's', help: 'Tree.' })
    expect(field('radio.loss')).toMatchObject({ base: 0, title: 'Loss' })
    expect(field('events.0.t')).toMatchObject({ base: 20, group: 'Events', unit: 's' })
  })

  it('includes workload fields only if the scenario has a workload', () => {
    const busy = fieldsToVary({ ...base, workload: {} } as typeof base, schema, [psvr])
    expect(busy.map((f) => f.path)).toContain('workload.channels')
    expect(busy.map((f) => f.path)).not.toContain('protocol')
  })

  it('includes the speed of nodes that move, if it is one number', () => {
    const paths = (speed_m_per_s: unknown): string[] => {
      const walking = { ...base, mobility: { kind: 'waypoint', speed_m_per_s } }
      return fieldsToVary(walking, schema, [psvr]).map(({ path }) => path)
    }
    expect(paths(2).filter((path) => path.startsWith('mobility'))).toEqual(['mobility.speed_m_per_s'])
    expect(paths([1, 3]).filter((path) => path.startsWith('mobility'))).toEqual([])
  })

  it('can be filtered by search words', () => {
    expect(matchingFields(all, 'degree').map((f) => f.path)).toEqual(['topology.mean_degree'])
    expect(matchingFields(all, 'radio loss').map((f) => f.path)).toEqual(['radio.loss'])
    expect(matchingFields(all, '')).toHaveLength(all.length)
  })
})

describe('the suggested axis for a field', () => {
  it('has values around the base value, within the allowed range', () => {
    expect(suggestedAxis(field('topology.n'))).toEqual({ path: 'topology.n', values: [50, 100, 200, 400] })
    expect(suggestedAxis(field('radio.loss'))).toEqual({ path: 'radio.loss', values: [0, 0.1, 0.2, 0.4] })
  })

  it('lists all choices, and keeps the parameters of the current protocol', () => {
    expect(suggestedAxis(field('protocol'))).toEqual({
      path: 'protocol',
      values: [{ name: 'psvr', params: { lease_s: 3 } }, { name: 'shen' }],
      labels: ['PSVR', 'Shen'],
    })
    expect(suggestedAxis(field('protocol.params.shortcuts'))).toMatchObject({
      labels: ['all links', 'non tree'],
    })
  })

  it('lists the default selection of networks or radios', () => {
    const [networks, radios] = ['topology', 'radio'].map((path) =>
      suggestedAxis(fieldsToVary(base, SCHEMA, [psvr]).find((f) => f.path === path)!),
    )
    expect(networks).toMatchObject({
      values: [base.topology, { kind: 'geometric', n: 100, mean_degree: 8 }, { kind: 'grid', n: 100 }],
      labels: ['Random', 'Random geometric', 'Grid'],
    })
    expect(radios).toMatchObject({ labels: ['Ideal', 'Unit disk'] })
  })

  it('matches its values to the offered options by label or by value', () => {
    const axis = {
      path: 'topology',
      values: [
        { ...base.topology, allow_disconnected: false },
        { kind: 'grid', n: 100 },
        { kind: 'line', n: 3 },
      ],
      labels: ['Random', 'Lattice', 'Three'],
    }
    const choices = choicesOf(axis, field('topology').options)
    expect(choices.filter(({ on }) => on)).toMatchObject([
      { label: 'Random', value: axis.values[0] },
      { label: 'Lattice', value: axis.values[1] },
      { label: 'Three', value: axis.values[2] },
    ])
    expect(new Set(choices.map(({ label }) => label)).size).toBe(choices.length)
    const bare = choicesOf({ path: 'radio.order', values: ['slow-links'] }, field('radio.order').options)
    expect(bare.map(({ label, on }) => [label, on])).toEqual([
      ['fifo', false],
      ['slow links', true],
    ])
  })

  it('gets a title and unit from the path if the field is unknown', () =>
    expect(titleOfPath('radio.shadowing_db', all)).toEqual({ title: 'Shadowing', unit: 'dB' }))
})

describe('the metrics of a sweep', () => {
  it('are the metrics that the server lists, with readable titles', () => {
    const titles = measuresOf(psvr, ['messages', 'end_s', 'stabilised_s.tree', 'dropped.dead-link']).map(
      (m) => m.title,
    )
    expect(titles).toEqual(['messages', 'time until the tree is stable', 'lost receptions (dead link)'])
  })

  it('omit delivery metrics for a protocol without publications, before the server replies', () => {
    const names = (of: Protocol): string[] => measuresOf(of).map((m) => m.name)
    expect(names(psvr)).toContain('delivery_ratio')
    expect(names(protocol('token', 'Token', { services: [] }))).toEqual(['all_transmissions', 'events'])
  })

  it('include the delivery ratio if another metric depends on deliveries', () => {
    expect(withDeliveryRatio(['upkeep_per_s'])).toEqual(['upkeep_per_s'])
    expect(withDeliveryRatio(['messages'], { services: [] } as never)).toEqual(['messages'])
    expect(withDeliveryRatio(['delay_s'])).toEqual(['delivery_ratio', 'delay_s'])
  })

  it('default to delivery, cost and stabilisation metrics that suit the protocol', () => {
    expect(defaultMeasures(psvr)).toEqual([
      'delivery_ratio',
      'hops_per_delivery',
      'transmissions_per_delivery',
      'duplicates',
      'all_transmissions',
      'stabilised_s.tree',
      'stabilised_s.pubsub',
    ])
    expect(defaultMeasures(protocol('token', 'Token', { services: [] }))[0]).toBe('all_transmissions')
  })
})

it('varies the hello period around the timeout that automatic link selection has chosen', () => {
  const params = [
    param({ name: 'hello_s', kind: 'float', default: 1, lo: 0.1, hi: 60 }),
    param({ name: 'timeout_s', kind: 'float', default: 3.2, role: 'timeout', multiple_of: 'hello_s' }),
  ]
  const [hello, timeout] = fieldsToVary(base, schema, [protocol('psvr', 'PSVR', { params })], [], [], {
    'protocol.params.timeout_s': 19.2,
  }).filter(({ path }) => path.startsWith('protocol.params.'))
  expect(timeout).toMatchObject({ base: 19.2, isAutomatic: true })
  expect(suggestedAxis(hello!)).toMatchObject({
    zip: [{ values: [0.5, 1, 2, 4] }, { times: 19.2 }],
  })
})

it('lists the timers of a protocol first, and marks its internal limits', () => {
  const params = (['limit', 'setting', 'timer'] as const).map((group) => param({ name: group, group }))
  const fields = fieldsToVary(base, schema, [protocol('psvr', 'PSVR', { params })])
  expect(
    fields.filter(({ group }) => group === 'Protocol').map(({ path, isLimit }) => [path, isLimit]),
  ).toEqual([
    ['protocol.params.timer', undefined],
    ['protocol.params.setting', undefined],
    ['protocol.params.limit', true],
  ])
})
