/** Keeps the values of a user's own mesh when its radio is replaced, and proposes a radio for its file. */
import { radioOf } from '../../run/scenario'
import type { Radio, Scenario, Topology } from '../../run/scenario'
import type { MeshProposal, UploadedNetwork } from '../../wire/messages.gen'
import type { Variant } from '../../wire/schema'

const POWERS = ['tx_dbm', 'gain_dbi', 'antenna_height_m']
/** Signals replace these settings. */
const PATH_LOSS = ['exponent', 'path_loss_db', 'shadowing_db']

export const hasSignals = (topology?: Topology): boolean => Boolean(topology?.['snr'] ?? topology?.['rssi'])

function nodesHave(topology: Topology | undefined, keys: readonly string[]): boolean {
  const nodes = topology?.['nodes']
  return Array.isArray(nodes) && nodes.some((node) => keys.some((key) => node[key] !== undefined))
}

/** Whether links or nodes have their own powers, so that no single range describes the radio. */
export const hasOwnPowers = (topology: Topology | undefined, radio: Radio): boolean =>
  hasSignals(topology) || nodesHave(topology, POWERS) || Boolean(radio['nodes'])

/** Whether a network lists its nodes with positions that decide the links, but without antenna heights. */
export const lacksHeights = (topology?: Topology): boolean =>
  topology?.kind === 'explicit' &&
  Boolean(topology['unit'] ?? topology['range_m']) &&
  !hasSignals(topology) &&
  !nodesHave(topology, ['antenna_height_m'])

/** Returns the parameters of the proposed protocol that make these nodes act on their roles. */
export function paramsForRoles(
  { roles }: MeshProposal,
  nodes: readonly { role?: string }[],
): Record<string, string[]> {
  // A role that no node has would only clutter the form.
  const present = new Set(nodes.map(({ role }) => role?.toLowerCase()))
  return Object.fromEntries(
    Object.entries(roles).flatMap(([name, all]) => {
      const patterns = all.filter((role) => present.has(role)).map((role) => `role:${role}`)
      return patterns.length ? [[name, patterns]] : []
    }),
  )
}

/** Whether a setting of the radio has any effect on this network. */
export function applies(name: string, topology?: Topology): boolean {
  if (name === 'measured_bandwidth_hz') return Boolean(topology?.['snr'])
  return hasSignals(topology) ? !PATH_LOSS.includes(name) : name !== 'measured_tx_dbm'
}

/**
 * Adds to a radio what `base` says about its mesh: the nodes' own values, the power, and how the signals were measured.
 * The measurement is spelled out, because the engine otherwise refuses another power or bandwidth.
 */
export function onMeshOf(base: Scenario | null, radio: Radio, models: readonly Variant[]): Radio {
  const before = radioOf(base)
  const schema = models.find(({ name }) => name === radio.kind)?.schema
  const settings = schema?.properties ?? {}
  const usualHz = schema?.bandwidths_hz?.[String(settings['preset']?.default)]
  // The power of a file's device is a fact about the mesh too.
  if (!hasOwnPowers(base?.topology, before) && !base?.topology['device']) return radio
  const same: Partial<Radio> = before.kind === radio.kind ? before : {}
  const kept = Object.entries({
    nodes: before['nodes'],
    tx_dbm: same['tx_dbm'],
    measured_tx_dbm: same['measured_tx_dbm'] ?? settings['tx_dbm']?.default,
    measured_bandwidth_hz: same['measured_bandwidth_hz'] ?? usualHz,
  }).filter(([name, value]) => value !== undefined && name in settings && applies(name, base?.topology))
  return { ...Object.fromEntries(kept), ...radio }
}

type Values = Record<string, unknown>
const deviceOf = (scenario: Scenario | null) =>
  scenario?.topology['device'] as { radio?: Values; hop_limit?: number } | undefined

/** Returns the values without those that the device of an earlier file has supplied. */
const without = <T>(values: Record<string, T>, ofDevice: Values = {}): Record<string, T> =>
  Object.fromEntries(Object.entries(values).filter(([name, value]) => value !== ofDevice[name]))

/** Returns the parameters that stay for another file, which the hop limit of the present file's device does not. */
export const paramsForNextFile = <T>(
  params: Record<string, T>,
  present: Scenario | null,
): Record<string, T> => without(params, { hop_limit: deviceOf(present)?.hop_limit })

/** Returns the radio that the server proposes for the file of a mesh, or null for any other file. */
export function radioForFile(file: UploadedNetwork, present: Scenario | null): Radio | null {
  if (!file.mesh) return null
  const [topology, proposed] = [file.topology as Topology, file.mesh.radio as Radio]
  const { unsuited, stated } = file.mesh
  // The user's settings for an earlier file stay, whereas the power of a generated network may have been raised for it.
  const before = radioOf(present)
  const stays =
    before.kind === proposed.kind &&
    present?.topology.kind === 'explicit' &&
    hasSignals(present.topology) === hasSignals(topology)
  const kept = Object.entries(stays ? without(before, deviceOf(present)?.radio) : {}).filter(
    ([name, value]) =>
      name !== 'nodes' && !stated.includes(name) && value !== unsuited[name] && applies(name, topology),
  )
  return { ...Object.fromEntries(kept), ...proposed }
}
