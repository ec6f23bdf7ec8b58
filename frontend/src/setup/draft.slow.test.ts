/** Tests the draft of the set-up panel with the protocols, networks and schema of the real server. */
import { describe, expect, it, vi } from 'vitest'
import type { Scenario, Topology } from '../run/scenario'
import { chosenRadio } from '../state/nextScenario'
import { printedBy } from '../util/pythonFixture'
import type { UploadedNetwork } from '../wire/messages.gen'
import type { Draft } from './draft.svelte'
import { draftAfter, offersOf, type Step } from './draftFixture'

vi.mock('../run/run.svelte', () => ({ run: {} }))
vi.mock('../state/upload.svelte', () => ({ upload: {} }))
vi.mock('../wire/api', () => ({}))

const offers = offersOf(...(printedBy('tests.backend.choices.pickers') as Parameters<typeof offersOf>))

const contact = (type: number, adv_lat: number) => ({
  public_key: String(type).repeat(64),
  adv_name: 'x',
  type,
  adv_lat,
  adv_lon: 8,
})
const uploads = printedBy('tests.backend.choices.uploads', [], {
  'signals.csv': 'source,target,snr\na,b,0\nb,c,0\n',
  'links.csv': 'source,target\na,b\nb,c\n',
  'nodes.csv': 'id,x,y,role\na,0,0,ROUTER\nb,9,0,CLIENT\nc,150000,0,CLIENT_MUTE\n',
  'masts.csv': 'id,x,y,antenna_height_m\na,0,0,4\nb,9,0,4\n',
  'contacts.json': JSON.stringify([1, 2, 3, 4].map((type) => contact(type, 50 + type / 1000))),
  'info.txt': `Connected to radio

Owner: Home (Home)
My info: { "myNodeNum": 1 }

Nodes in mesh: {
  "!1": { "num": 1, "position": { "latitude": 50.001, "longitude": 8 } },
  "!2": { "num": 2, "position": { "latitude": 50.002, "longitude": 8 } }
}

Preferences: { "lora": { "usePreset": true, "modemPreset": "MEDIUM_FAST", "hopLimit": 5, "txPower": 19 } }
`,
  'info.json': JSON.stringify(
    Object.fromEntries(
      [1, 2].map((num) => [
        `!${num}`,
        { num, user: { id: `!${num}` }, position: { latitude: 50 + num / 1000, longitude: 8 } },
      ]),
    ),
  ),
}) as Record<string, UploadedNetwork & { topology: Topology }>
const fileOf = (name: string): Step => ['file', uploads[name]!]

const CUT = { t: 30, do: 'fail-link', link: ['e', 'c'] } as const
const PRESENT = {
  version: 1,
  seed: 4,
  topology: { kind: 'builtin', name: 'psvr-fig5' },
  protocol: { name: 'psvr', params: { root: 'r', lease_s: 7 } },
  events: [{ t: 1, do: 'subscribe', node: 'a', channel: 'news' }, CUT],
  duration_s: 120,
} as Scenario
const GRID: Step = ['network', { kind: 'grid', rows: 4, cols: 4 }]
const SHARED: Step = ['radio', { kind: 'log-distance' }]

const after = (...steps: Step[]): Draft => draftAfter(offers, PRESENT, steps)
const protocolOf = (name: string) => offers.protocols.find((one) => one.name === name)!
const param = ({ protocol }: Draft, name: string) => protocol.chosen.params.find((p) => p.name === name)!

describe('the draft of the next run', () => {
  it('equals the current scenario until a setting is changed', () => {
    const draft = after(['network', PRESENT.topology], ['protocol', 'psvr'])
    expect(draft.changed).toEqual([])
    expect(draft.choice).toEqual({ scenario: PRESENT, chosen: 'other', fit_power: false, traffic_s: 0 })
  })

  it('leaves the field of movement automatic', () => {
    const draft = after(['network', { kind: 'geometric', n: 30 }], ['mobility', { kind: 'waypoint' }])
    expect(Object.keys(draft.scenario()?.mobility ?? {})).toEqual(['kind', 'speed_m_per_s'])
  })

  it('takes the ideal radio to another network only if the user has chosen it', () => {
    const radioAfter = (radio: object) =>
      draftAfter(offers, { ...PRESENT, radio }, [GRID]).scenario()?.['radio']
    const ideal = { kind: 'ideal', delay_s: 0.12 }
    expect(radioAfter(ideal)).toEqual({ delay_s: 0.12 })
    expect(radioAfter({ ...ideal, order: 'slow-links' })).toMatchObject(ideal)
    chosenRadio.kind = 'ideal'
    const chosen = radioAfter(ideal)
    chosenRadio.kind = undefined
    expect(chosen).toEqual(ideal)
  })

  it('knows the automatic radio of the present network without an answer from the server', () => {
    const lora = { 'radio.kind': 'lora', 'radio.preset': 'medium-fast' }
    const { radio } = draftAfter(offers, PRESENT, [['seed', 5]], lora)
    expect(radio.radio).toEqual({ kind: 'lora', preset: 'medium-fast' })
    expect(draftAfter(offers, PRESENT, [GRID], lora).radio.kind).toBe('ideal')
  })

  it('repeats the commands that the new protocol supports, unless the user declines', () => {
    const draft = after(['protocol', 'token-ring'])
    expect(draft.scenario()?.events).toEqual([CUT])
    draft.repeats = false
    expect(draft.scenario()?.events).toEqual([])
  })

  it('drops references to old nodes and adds traffic when the network changes', () => {
    const scenario = after(GRID).scenario()
    expect(scenario).toMatchObject({ seed: 4, events: [], workload: { subscribers: 4, publishers: 2 } })
    expect(scenario?.protocol.params).toEqual({ lease_s: 7 })
  })

  it('offers the same sample traffic when the user switches automatic traffic on', () => {
    const draft = after(['network', { kind: 'grid', rows: 30, cols: 30 }])
    const sample = { subscribers: 30, publishers: 3, publications: 'periodic', subscribe_s: 2 }
    expect(draft.traffic.values).toEqual(sample)
  })

  it('counts only the clients of a network for its sample traffic', () => {
    const scenario = after(['network', { kind: 'zones', Z: 6, clients: 2 }]).scenario()
    expect(scenario?.['workload']).toMatchObject({ subscribers: 2, publishers: 1 })
  })

  it('gives no traffic to a large network, or to a protocol without publications', () => {
    expect(after(['network', { kind: 'grid', rows: 30, cols: 30 }]).scenario()).not.toHaveProperty('workload')
    expect(after(GRID, ['protocol', 'token-ring']).scenario()).not.toHaveProperty('workload')
  })

  it('does not depend on the order of the choices', () => {
    const steps: Step[] = [GRID, SHARED, ['protocol', 'shen'], ['seed', 9]]
    const { choice } = after(...steps)
    expect(choice).toMatchObject({ chosen: 'network', fit_power: true, scenario: { seed: 9 } })
    expect(after(...steps.toReversed()).choice).toEqual(choice)
  })

  it('keeps a transmit power that was set by hand', () => {
    const draft = after(GRID, SHARED)
    draft.radio.edit({ ...draft.radio.written, tx_dbm: 3 })
    expect(draft.choice).toMatchObject({ fit_power: false, scenario: { radio: { tx_dbm: 3 } } })
  })

  it('reports the first section with an invalid value, and builds no request for the server', () => {
    const draft = after(['seed', -1])
    expect([draft.incomplete, draft.choice]).toEqual(['seed', null])
    draft.protocol.set(param(draft, 'lease_s'), 1e9)
    expect(draft.incomplete).toBe('protocol')
  })

  it('can omit the protocol or radio change that goes into a compared run', () => {
    const draft = after(['protocol', 'flooding'], SHARED)
    expect(draft.scenario('protocol')).toMatchObject({ protocol: { name: 'psvr' }, radio: SHARED[1] })
    expect(draft.scenario('radio')).not.toHaveProperty('radio')
  })
})

describe('automatic values', () => {
  const AUTOMATIC = { 'radio.kind': 'measured', 'protocol.params.hello_s': 2, 'workload.start_s': 40 }
  const RANDOM: Step = ['network', { kind: 'geometric', n: 20, mean_degree: 6 }]

  it('never enter the document', () => {
    const draft = after(RANDOM)
    draft.automatic = { ...AUTOMATIC, 'topology.side_m': 300 }
    expect([draft.radio.kind, draft.network.side_m]).toEqual(['measured', 300])
    expect(draft.scenario()).toEqual({
      version: 1,
      name: 'Random geometric',
      seed: 4,
      topology: RANDOM[1],
      protocol: { name: 'psvr', params: { lease_s: 7 } },
      workload: { subscribers: 5, publishers: 2, publications: 'periodic', subscribe_s: 2 },
      events: [],
    })
  })

  it('give way to a typed value that equals the default, and return when the field is emptied', () => {
    const draft = after(RANDOM, SHARED, ['workload', { rate_per_s: 0.1, channels: 1 }])
    draft.network.values = { ...draft.network.values, side_m: 1000 }
    draft.radio.edit({ ...draft.radio.written, tx_dbm: 0 })
    draft.traffic.editTimes({ warmup_s: 0, duration_s: 90 })
    expect(draft.choice).toMatchObject({
      scenario: {
        topology: { side_m: 1000 },
        radio: { tx_dbm: 0 },
        workload: { rate_per_s: 0.1, channels: 1 },
        warmup_s: 0,
        duration_s: 90,
      },
      traffic_s: 0,
    })
    draft.network.values = { ...draft.network.values, side_m: null }
    draft.radio.take(null, true)
    draft.traffic.edit({ rate_per_s: null, channels: null })
    draft.traffic.editTimes({ warmup_s: null, duration_s: null })
    expect(draft.scenario()).toEqual(after(RANDOM).scenario())
  })

  it('leave the hour of traffic to the server, also after a first start', () => {
    const workload = { publishers: 1, start_s: 40 }
    const next = (duration_s: number) => draftAfter(offers, { ...PRESENT, workload, duration_s }, [SHARED])
    expect([next(3640).choice?.traffic_s, next(3640).scenario()?.duration_s]).toEqual([3600, undefined])
    expect([next(3600).choice?.traffic_s, next(3600).scenario()?.duration_s]).toEqual([0, 3600])
  })

  it('replace the declared defaults of an old link only if the user asks for that', () => {
    const draft = draftAfter(offers, { ...PRESENT, protocol_defaults: 'declared' }, [SHARED])
    expect(draft.scenario()?.protocol_defaults).toBe('declared')
    draft.protocol.adaptsDefaults = true
    expect(draft.protocol.isChanged).toBe(true)
    expect(draft.scenario()).not.toHaveProperty('protocol_defaults')
  })
})

describe('the choice of a radio', () => {
  it('drops the written settings that another MAC fixes', () => {
    const { radio } = after(['radio', { kind: 'log-distance', mac: 'simple', jitter_s: 0.5, tx_dbm: -5 }])
    radio.edit({ ...radio.written, mac: null })
    expect(radio.written).toEqual({ kind: 'log-distance', tx_dbm: -5 })
  })
})

describe('the choice of a protocol', () => {
  it('keeps only the root parameter when the protocol changes', () => {
    expect(after(['protocol', 'psvr2']).protocol.params).toEqual({ root: 'r' })
    expect(after(['protocol', 'flooding']).protocol.params).toEqual({})
  })

  it('keeps edited parameters after switching protocols and back, even at their defaults', () => {
    const draft = after()
    const { protocol } = draft
    protocol.set(param(draft, 'hello_s'), param(draft, 'hello_s').default)
    protocol.set(param(draft, 'lease_s'), undefined)
    protocol.choose(protocolOf('flooding'))
    protocol.choose(protocolOf('psvr'))
    expect([protocol.isChanged, protocol.params]).toEqual([true, { root: 'r', hello_s: 1 }])
  })

  it('leaves the thresholds to the engine, and keeps an explicit 0 where links can be weak', () => {
    const draft = after(SHARED)
    const { protocol } = draft
    draft.automatic = { 'protocol.params.quality_in': 0.95, 'protocol.params.quality_out': 0.2 }
    expect(protocol.params).not.toHaveProperty('quality_in')
    expect([protocol.automatic()['quality_in'], protocol.selectsLinks]).toEqual([0.95, true])
    protocol.set(param(draft, 'quality_in'), 0)
    expect([protocol.params['quality_in'], protocol.isChanged, protocol.selectsLinks]).toEqual([
      0,
      true,
      false,
    ])
    protocol.set(param(draft, 'quality_in'), 0.8)
    expect(protocol.params).toEqual({ ...PRESENT.protocol.params, quality_in: 0.8 })
    protocol.selectsLinks = true
    expect(protocol.params).toEqual(after(SHARED).protocol.params)
  })

  it('keeps a threshold of 0 and the link selection setting when the network changes', () => {
    const protocol = { name: 'psvr', params: { quality_in: 0, hello_s: 1 } }
    const draft = draftAfter(offers, { ...PRESENT, protocol, link_selection: 'off' }, [GRID])
    expect(draft.scenario()?.protocol.params).toEqual({ quality_in: 0, hello_s: 1 })
    expect(draft.scenario()?.link_selection).toBe('off')
    draft.protocol.selectsLinks = true
    expect(draft.scenario()?.protocol.params).toEqual({ hello_s: 1 })
    expect(draft.scenario()).not.toHaveProperty('link_selection')
  })

  it('gives a compared protocol the values of the parameters that it shares', () => {
    const main = { ...PRESENT, protocol: { name: 'psvr', params: { root: 'r', hello_s: 0.5 } } }
    const { protocol } = draftAfter(offers, main, [])
    expect(protocol.rivalOf(main, protocolOf('shen'))).toEqual({ root: 'r', hello_s: 0.5 })
  })
})

describe('a mesh with signals', () => {
  const topology = {
    kind: 'explicit',
    nodes: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    links: [['a', 'b']],
    snr: [[0, null]],
  }

  it('gets the automatic radio and managed flooding, unless the user chooses otherwise', () => {
    const draft = draftAfter(offers, { ...PRESENT, radio: { kind: 'ideal' } }, [fileOf('signals.csv')])
    expect([draft.radio.kind, draft.scenario()?.protocol.name]).toEqual(['lora', 'managed-flooding'])
    expect(draft.scenario()).not.toHaveProperty('radio')
    const other = after(
      fileOf('signals.csv'),
      ['protocol', 'psvr'],
      ['radio', { kind: 'unit-disk' }],
    ).scenario()!
    expect([other.protocol.name, other['radio']]).toEqual(['psvr', { kind: 'unit-disk' }])
    expect(after(fileOf('links.csv')).radio.kind).toBe('ideal')
  })

  it('offers no path loss, because the signals decide the links', () => {
    const { radio } = after(fileOf('signals.csv'))
    expect([radio.usesSignals, radio.fields.some(({ name }) => name === 'shadowing_db')]).toEqual([
      true,
      false,
    ])
  })

  it('keeps an entered bandwidth of the measurement for every preset and for compared runs', () => {
    const draft = after(fileOf('signals.csv'))
    const radio = { measured_bandwidth_hz: 500_000 }
    draft.radio.edit(radio)
    draft.radio.take({ kind: 'lora', preset: 'meshcore' }, true)
    expect(draft.scenario()).toMatchObject({ radio })
    for (const rival of [null, { kind: 'lora', preset: 'long-slow' }])
      expect(draft.radioComparison(rival)).toMatchObject({ main: { radio }, radio })
  })

  it('keeps its powers and its measurement under another preset, but not on another network', () => {
    const radio = { kind: 'lora', tx_dbm: 27, measured_tx_dbm: 20, nodes: [{ match: 'a', gain_dbi: 6 }] }
    const present = { ...PRESENT, topology, radio } as Scenario
    expect(draftAfter(offers, present, []).changed).toEqual([])
    const turbo = draftAfter(offers, present, [['radio', { kind: 'lora', preset: 'short-turbo' }]]).radio
    expect(turbo.radio).toEqual({ ...radio, preset: 'short-turbo' })
    expect(turbo.preset?.title).toBe('LoRa Short Turbo')
    expect(draftAfter(offers, present, [GRID]).scenario()!['radio']).toEqual({ kind: 'lora', tx_dbm: 27 })
  })
})

describe('a list of the nodes of a mesh', () => {
  it('leaves the settings of its device and the roles of its nodes to the engine', () => {
    const draft = after(fileOf('info.txt'))
    expect(draft.radio.radio).toEqual({ kind: 'lora', preset: 'medium-fast', tx_dbm: 19 })
    expect(draft.scenario()).not.toHaveProperty('radio')
    expect(draft.scenario()).toMatchObject({ workload: { subscribers: 2 } })
    expect(draft.scenario()?.protocol).toEqual({ name: 'managed-flooding', params: {} })
  })

  it('keeps its automatic radio when a setting is typed', () => {
    const { radio } = after(fileOf('contacts.json'))
    radio.edit({ tx_dbm: 14 })
    expect([radio.written, radio.preset?.title]).toEqual([{ tx_dbm: 14 }, 'LoRa MeshCore'])
  })

  it('keeps what the user has set for an earlier file, unless its device decides that', () => {
    const radio = { kind: 'lora', preset: 'meshcore', tx_dbm: 27, capture_db: 3 }
    const earlier = { ...after(fileOf('contacts.json')).scenario()!, radio }
    const next = draftAfter(offers, earlier, [fileOf('info.txt')]).scenario()!
    expect(next['radio']).toEqual({ capture_db: 3 })
  })

  it('names the default preset, which would otherwise be that of its device', () => {
    const { radio } = after(fileOf('info.txt'), ['radio', { kind: 'lora' }])
    expect([radio.written, radio.values['tx_dbm']]).toEqual([{ kind: 'lora', preset: 'long-fast' }, 19])
  })

  it('gets one height for all antennas, unless it has heights', () => {
    const draft = after(fileOf('nodes.csv'), ['radio', { kind: 'lora' }])
    draft.radio.setHeight(8)
    const again = draftAfter(offers, draft.scenario()!, []).radio
    expect(again.height).toBe(8)
    again.setHeight(12)
    expect(again.radio['nodes']).toEqual([{ match: '*', antenna_height_m: 12 }])
    again.setHeight(0)
    expect(again.lack).toBe('Correct the settings')
    expect(after(fileOf('masts.csv'), ['radio', { kind: 'lora' }]).radio.asksHeight).toBe(false)
  })
})
