/** Chooses the network, radio and protocol for a question. They are those of the run, as far as these suit the question. */
import { withoutExpectation } from '../../run/counterexample'
import { mobilityOf } from '../../run/mobility'
import { radioModels, withoutMesh } from '../../run/radios'
import { radioFacts, radioOf, withoutDefaults } from '../../run/scenario'
import type { Radio, Scenario, Topology } from '../../run/scenario'
import { generatorsOf } from '../../setup/network/generators'
import type { Param, Protocol } from '../../wire/messages.gen'
import type { Schema } from '../../wire/schema'
import type { Extent, Situation } from './situation'

export interface Setting {
  /** A scenario without traffic, events and duration. */
  scenario: Scenario
  extent: Extent
  /** Whether this is the network of the run, so that its nodes can be named. */
  own: boolean
  /** Sentences that say what differs from the run. */
  notes: string[]
  /** The radio that the runs will have, also if the scenario omits it. */
  radio: Radio
}

const MEAN_DEGREE = 7
/** The size of the network that stands in for an unsuitable network. */
export const USUAL_NODES = 30
/** Larger networks take too long. The cost of mobility and of routed overlays grows with the square of the size. */
const MOST_NODES = { usual: 900, routed: 250, mobile: 100, interpreted: 100 }

export const isMobile = (scenario: Scenario): boolean => mobilityOf(scenario).kind !== 'static'

export const publishes = ({ services }: Protocol): boolean =>
  services.includes('publish') && services.includes('subscribe') && services.includes('unsubscribe')

/**
 * Loss, movement and fault storms make links come and go. In a broker tree that does not survive this, subscriptions can
 * then circle and multiply, and the simulation of that message storm would never finish.
 */
export const risksMessageStorm = ({ overlays, weaknesses }: Protocol): boolean =>
  'brokers' in overlays && 'link-fails' in weaknesses

/** Whether other seeds would generate other networks. Mobile nodes leave their first network anyway. */
export const needsWriting = (scenario: Scenario, schema: Schema, nodes: number): boolean =>
  nodes <= MOST_NODES.usual &&
  !isMobile(scenario) &&
  generatorsOf(schema).some(({ kind, random }) => random && kind === scenario.topology.kind)

/** Returns the schema of the run's radio, which says what the radio needs from a network. */
export const radioSchema = ({ radio, schema }: Situation): Schema =>
  radioModels(schema).find(({ name }) => name === radio.kind)?.schema ?? {}

/** Returns why the run's network is too small or too large for a question, or an empty string if it is suitable. */
export function unsuitable({ scenario, protocol, network }: Situation): string {
  if (network.connected.length < 2 && !isMobile(scenario)) return 'has no links'
  if (network.nodes < 2) return 'has only one node'
  const most = Math.min(
    MOST_NODES.usual,
    isMobile(scenario) ? MOST_NODES.mobile : Infinity,
    protocol.by_content ? MOST_NODES.routed : Infinity,
    protocol.compiled ? Infinity : MOST_NODES.interpreted,
  )
  // A mobile network lists a link for every two nodes that may ever meet, so only its nodes count.
  if (isMobile(scenario)) return network.nodes > most ? 'has too many mobile nodes for a quick answer' : ''
  return network.nodes > most || network.links > 5 * most ? 'is too large for a quick answer' : ''
}

/** The run's own setting, or random networks if its network is unsuitable. */
export function settingOf(situation: Situation): Setting {
  const { scenario, protocol, network, written } = situation
  const why = unsuitable(situation)
  if (why) {
    const other = onRandomNetworks(situation)
    const note = `This network ${why}, so random networks of ${USUAL_NODES} nodes stand in for it.`
    return { ...other, notes: [note, ...other.notes] }
  }
  const { version, name, clients, radio, mobility, link_selection, protocol_defaults } =
    withoutExpectation(scenario)
  // The tables that the run has sized for its own traffic are sized again.
  const choice = keeping(situation, ({ role }) => role !== 'records')
  const own = {
    version,
    name,
    topology: written ?? scenario.topology,
    clients,
    radio,
    mobility,
    link_selection,
    protocol_defaults,
  }
  // Mobile nodes may spread out, and any two of them may come within range.
  const extent = isMobile(scenario)
    ? { ...randomExtent(network.nodes), links: Math.min(network.nodes ** 2 / 2, 10 * network.nodes) }
    : network
  const kept = { ...own, protocol: withoutDefaults(choice, protocol.params) } as Scenario
  return { scenario: kept, extent, own: true, notes: [], radio: situation.radio }
}

/**
 * Returns a setting with random geometric networks of n nodes. `degree` is the mean degree that an axis will set, and
 * changes only the size estimate.
 */
export const onRandomNetworks = (situation: Situation, n = USUAL_NODES, degree = MEAN_DEGREE): Setting =>
  generated(situation, { kind: 'geometric', n, mean_degree: MEAN_DEGREE }, randomExtent(n, degree))

const randomExtent = (nodes: number, degree = MEAN_DEGREE): Extent => ({
  nodes,
  links: (nodes * degree) / 2,
  diameter: Math.ceil(3.5 * Math.sqrt(nodes / degree)),
})

/** The run's protocol on generated, static networks. It keeps the radio, unless that depends on the run's network. */
export function generated(situation: Situation, topology: Topology, extent: Extent): Setting {
  const { scenario, protocol } = situation
  // Nodes, and limits that were chosen for one network, do not carry over to other networks.
  const choice = keeping(situation, ({ kind }) => kind === 'float' || kind === 'choice')
  const setting: Setting = {
    scenario: {
      version: scenario.version,
      topology,
      radio: scenario['radio'] && withoutMesh(scenario['radio'] as Radio),
      link_selection: scenario.link_selection,
      protocol_defaults: scenario.protocol_defaults,
      protocol: withoutDefaults(choice, protocol.params),
    },
    extent,
    own: false,
    notes: isMobile(scenario) ? ['The nodes do not move.'] : [],
    radio: situation.radio,
  }
  // An automatic kind other than the ideal radio follows from what was measured in the run's network.
  if (radioSchema(situation).needs_quality || radioOf(scenario).kind !== situation.radio.kind)
    return withIdealRadio(setting, protocol, 'The radio is ideal, because this radio depends on the network.')
  if (!risksMessageStorm(protocol)) return setting
  return withoutLoss(setting, protocol, `loss can cause a message storm in ${protocol.title}`)
}

/**
 * Returns the setting with a lossless radio. Messages that are lost during a recovery lengthen it by chance, which
 * would hide the differences that a question about healing asks for.
 */
export function withoutLoss(
  setting: Setting,
  protocol: Protocol,
  reason = 'lost messages would lengthen the recovery by chance',
): Setting {
  const { radio } = setting
  if (radioFacts(radio).is_lossless && !radio['loss']) return setting
  return withIdealRadio(setting, protocol, `The radio is ideal, because ${reason}.`)
}

/**
 * Returns the setting with an ideal radio, and leaves out the timers and thresholds that were written for another kind of
 * radio.
 */
function withIdealRadio(setting: Setting, protocol: Protocol, note: string): Setting {
  const { scenario, notes } = setting
  const { loss: _, ...lossless } = radioOf(scenario)
  const wasIdeal = radioFacts(setting.radio).is_lossless
  const radio: Radio = wasIdeal ? lossless : { kind: 'ideal' }
  const choice = keeping({ scenario, protocol }, ({ kind }) => wasIdeal || kind !== 'float')
  return {
    ...setting,
    scenario: { ...scenario, radio, protocol: choice },
    notes: [...notes, note],
    radio,
  }
}

/** Returns the scenario's protocol setting with only the parameters that `keeps` accepts. */
export function keeping(
  { scenario, protocol }: Pick<Situation, 'scenario' | 'protocol'>,
  keeps: (param: Param) => boolean,
): Scenario['protocol'] {
  const kept = new Set(protocol.params.filter(keeps).map(({ name }) => name))
  const params = Object.entries(scenario.protocol.params ?? {}).filter(([name]) => kept.has(name))
  return { name: scenario.protocol.name, params: Object.fromEntries(params) }
}
