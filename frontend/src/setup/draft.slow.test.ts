/** Tests the draft of the set-up panel with the protocols, networks and schema of the real server. */
import { describe, expect, it, vi } from 'vitest'
import type { Scenario, Topology } from '../run/scenario'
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
    expect(draft.choice).toEqual({ scenario: PRESENT, chosen: 'other', fit_power: false })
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
    const sample = { subscribers: 30, publishers: 3, rate_per_s: 0.1, subscribe_s: 2, start_s: 30 }
    expect(draft.traffic.values).toMatchObject(sample)
  })

  it('counts only the clients of a network for its sample traffic', () => {
    const scenario = after(['network', { kind: 'zones', Z: 6, clients: 2 }]).scenario()
    expect(scenario?.['workload']).toMatchObject({ subscribers: 2, publishers: 1 })
  })

  it('gives no traffic to a large network, or to a protocol without publications', () => {
    expect(after(['network', { kind: 'grid', rows: 30, cols: 30 }]).scenario()).not.toHaveProperty('workload')
    expect(after(GRID, ['protocol', 'token-ring']).scenario()?.['workload']).toBeNull()
  })

  it('does not depend on the order of the choices', () => {
    const steps: Step[] = [GRID, SHARED, ['protocol', 'shen'], ['seed', 9]]
    const { choice } = after(...steps)
    expect(choice).toMatchObject({ chosen: 'network', fit_power: true, scenario: { seed: 9 } })
    expect(after(...steps.toReversed()).choice).toEqual(choice)
  })

  it('keeps a transmit power that was set by hand', () => {
    const draft = after(GRID, SHARED)
    draft.radio.edit({ ...draft.radio.values, tx_dbm: 3 })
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

describe('the choice of a protocol', () => {
  it('keeps only the root parameter when the protocol changes', () => {
    expect(after(['protocol', 'psvr2']).protocol.params).toEqual({ root: 'r' })
    expect(after(['protocol', 'flooding']).protocol.params).toEqual({})
  })

  it('keeps edited parameters after switching protocols and back, and omits defaults', () => {
    const draft = after()
    const { protocol } = draft
    protocol.set(param(draft, 'hello_s'), 0.5)
    protocol.set(param(draft, 'lease_s'), param(draft, 'lease_s').default)
    protocol.choose(protocolOf('flooding'))
    protocol.choose(protocolOf('psvr'))
    expect([protocol.isChanged, protocol.params]).toEqual([true, { root: 'r', hello_s: 0.5 }])
  })

  it('slows the timers on a shared medium, except those that the user has set or declined', () => {
    const draft = after(SHARED)
    const { protocol } = draft
    expect(protocol.params).toMatchObject({ hello_s: 2, lease_s: 14 })
    expect(protocol.isChanged).toBe(false)
    protocol.set(param(draft, 'hello_s'), 0.5)
    protocol.declined['lease_s'] = true
    expect(protocol.params).toMatchObject({ hello_s: 0.5, lease_s: 7 })
    expect(protocol.companions.map((one) => one.param.name)).not.toContain('hello_s')
  })

  it('leaves the thresholds to the engine, and keeps an explicit 0 where links can be weak', () => {
    const draft = after(SHARED)
    const { protocol } = draft
    protocol.automatic = { quality_in: 0.95, quality_out: 0.2 }
    expect(protocol.params).not.toHaveProperty('quality_in')
    expect([protocol.valueOf(param(draft, 'quality_in')), protocol.selectsLinks]).toEqual([0.95, true])
    protocol.set(param(draft, 'quality_in'), 0)
    expect([protocol.params['quality_in'], protocol.isChanged, protocol.selectsLinks]).toEqual([
      0,
      true,
      false,
    ])
    protocol.set(param(draft, 'quality_in'), 0.8)
    expect(protocol.params).toMatchObject({ quality_in: 0.8, quality_out: 0.2 })
    protocol.selectsLinks = true
    expect(protocol.params).toEqual(after(SHARED).protocol.params)
  })

  it('keeps a threshold of 0 and the link selection setting when the network changes', () => {
    const protocol = { name: 'psvr', params: { quality_in: 0, hello_s: 1 } }
    const draft = draftAfter(offers, { ...PRESENT, protocol, link_selection: 'off' }, [GRID])
    expect(draft.scenario()?.protocol.params).toEqual({ quality_in: 0 })
    expect(draft.scenario()?.link_selection).toBe('off')
    draft.protocol.selectsLinks = true
    expect(draft.scenario()?.protocol.params).toEqual({})
    expect(draft.scenario()?.link_selection).toBe('auto')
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
  const measured = { kind: 'lora', measured_tx_dbm: 22, measured_bandwidth_hz: 250_000 }

  it('proposes LoRa and managed flooding, unless the user chooses otherwise', () => {
    expect(after(fileOf('signals.csv')).scenario()).toMatchObject({
      radio: measured,
      protocol: { name: 'managed-flooding' },
    })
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

  it('takes the first preset for that of the measurement, unless the user enters a bandwidth', () => {
    const draft = after(fileOf('signals.csv'), ['radio', { kind: 'lora', preset: 'meshcore' }])
    const radio = { measured_bandwidth_hz: 62_500 }
    expect(draft.scenario()).toMatchObject({ radio })
    for (const rival of [null, { kind: 'lora', preset: 'long-slow' }])
      expect(draft.radioComparison(rival)).toMatchObject({ main: { radio }, radio })
    draft.radio.edit({ ...draft.radio.values, measured_bandwidth_hz: 500_000 })
    draft.radio.take({ kind: 'lora', preset: 'long-slow' }, true)
    expect(draft.radio.radio['measured_bandwidth_hz']).toBe(500_000)
  })

  it('keeps its powers and its measurement under another preset, but not on another network', () => {
    const radio = { kind: 'lora', tx_dbm: 27, measured_tx_dbm: 20, nodes: [{ match: 'a', gain_dbi: 6 }] }
    const present = { ...PRESENT, topology, radio } as Scenario
    expect(draftAfter(offers, present, []).changed).toEqual([])
    const turbo = draftAfter(offers, present, [['radio', { kind: 'lora', preset: 'short-turbo' }]]).radio
    expect(turbo.radio).toEqual({ ...measured, ...radio, preset: 'short-turbo' })
    expect(turbo.preset?.title).toBe('LoRa Short Turbo')
    expect(draftAfter(offers, present, [GRID]).scenario()!['radio']).toEqual({ kind: 'lora', tx_dbm: 27 })
  })
})

describe('a list of the nodes of a mesh', () => {
  it('mutes the companions, rooms and sensors of MeshCore, on its own preset', () => {
    expect(after(fileOf('contacts.json')).scenario()).toMatchObject({
      radio: { kind: 'lora', preset: 'meshcore' },
      protocol: {
        params: { routers: ['role:repeater'], mute: ['role:companion', 'role:room', 'role:sensor'] },
      },
      workload: { rate_per_s: 0.01 },
    })
  })

  it('leaves the preset of MeshCore for a list of Meshtastic, but keeps a preset of Meshtastic', () => {
    const earlier = after(fileOf('contacts.json')).scenario()!
    const radioAfter = (preset: string) =>
      draftAfter(offers, { ...earlier, radio: { kind: 'lora', preset } }, [fileOf('info.json')]).scenario()![
        'radio'
      ]
    expect(radioAfter('meshcore')).toEqual({ kind: 'lora' })
    expect(radioAfter('short-fast')).toEqual({ kind: 'lora', preset: 'short-fast' })
  })

  it('starts with the settings of its device, whatever an earlier file had', () => {
    const earlier = after(fileOf('contacts.json')).scenario()!
    const radio = { kind: 'lora', preset: 'meshcore', spreading_factor: 11, tx_dbm: 27, capture_db: 3 }
    const next = draftAfter(offers, { ...earlier, radio }, [fileOf('info.txt')]).scenario()!
    expect(next['radio']).toEqual({ kind: 'lora', preset: 'medium-fast', tx_dbm: 19, capture_db: 3 })
    expect(next.protocol.params).toMatchObject({ hop_limit: 5 })
  })

  it('keeps what the user has set, but not the settings of an earlier device', () => {
    const earlier = after(fileOf('info.txt')).scenario()!
    const next = (base: typeof earlier) => draftAfter(offers, base, [fileOf('nodes.csv')]).scenario()!
    expect(next(earlier)['radio']).toEqual({ kind: 'lora' })
    expect(next(earlier).protocol.params).not.toMatchObject({ hop_limit: 5 })

    const radio = { kind: 'lora', preset: 'medium-fast', tx_dbm: 14 }
    const changed = next({ ...earlier, radio, protocol: { ...earlier.protocol, params: { hop_limit: 6 } } })
    expect(changed['radio']).toEqual({ kind: 'lora', tx_dbm: 14 })
    expect(changed.protocol.params).toMatchObject({ hop_limit: 6 })
  })

  it('keeps the power of its device under another preset', () => {
    const faster = { kind: 'lora', preset: 'short-fast' }
    expect(after(fileOf('info.txt'), ['radio', faster]).scenario()!['radio']).toEqual({
      ...faster,
      tx_dbm: 19,
    })
  })

  it('follows any radio, protocol and roles that the server proposes', () => {
    const mesh = {
      radio: { kind: 'log-distance' },
      unsuited: {},
      stated: [],
      params: {},
      protocol: 'mft',
      roles: { brokers: ['client'] },
      workload: {},
    }
    const file = { ...uploads['nodes.csv']!, mesh }
    expect(after(['file', file]).scenario()).toMatchObject({
      radio: { kind: 'log-distance' },
      protocol: { name: 'mft', params: { brokers: ['role:client'] } },
    })
  })

  it('starts despite a distant node, with its roles and with all nodes as subscribers', () => {
    expect(after(fileOf('nodes.csv')).scenario()).toMatchObject({
      radio: { kind: 'lora' },
      protocol: { params: { routers: ['role:router'], mute: ['role:client_mute'] } },
      workload: { subscribers: 3 },
    })
  })

  it('gets one height for all antennas, unless it has heights', () => {
    const draft = after(fileOf('nodes.csv'))
    draft.radio.setHeight(8)
    const again = draftAfter(offers, draft.scenario()!, []).radio
    expect(again.height).toBe(8)
    again.setHeight(12)
    expect(again.radio['nodes']).toEqual([{ match: '*', antenna_height_m: 12 }])
    again.setHeight(0)
    expect(again.lack).toBe('Correct the settings')
    expect(after(fileOf('masts.csv')).radio.asksHeight).toBe(false)
  })
})
