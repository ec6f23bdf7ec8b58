/** Keeps the values of a user's own mesh when its radio is replaced, or when another file is opened. */
import { withoutMesh } from '../../run/radios'
import { run } from '../../run/run.svelte'
import { radioOf } from '../../run/scenario'
import type { Radio, Scenario, Topology } from '../../run/scenario'
import type { UploadedNetwork } from '../../wire/messages.gen'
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

/** Whether a setting of the radio has any effect on this network. */
export function applies(name: string, topology?: Topology): boolean {
  if (name === 'measured_bandwidth_hz') return Boolean(topology?.['snr'])
  return hasSignals(topology) ? !PATH_LOSS.includes(name) : name !== 'measured_tx_dbm'
}

/** Adds to a radio what `base` has written about its mesh: the nodes' own values, the power, and the measurement. */
export function onMeshOf(base: Scenario | null, radio: Radio, models: readonly Variant[]): Radio {
  const [before, topology] = [radioOf(base), base?.topology]
  const settings = models.find(({ name }) => name === radio.kind)?.schema.properties ?? {}
  if (!hasOwnPowers(topology, before) && !topology?.['device']) return radio
  const same: Partial<Radio> = before.kind === radio.kind ? before : {}
  const kept = Object.entries({
    nodes: before['nodes'],
    tx_dbm: same['tx_dbm'],
    measured_tx_dbm: same['measured_tx_dbm'],
    measured_bandwidth_hz: same['measured_bandwidth_hz'],
    // An omitted preset would be that of the device.
    preset: topology?.['device'] && settings['preset']?.default,
  }).filter(([name, value]) => value !== undefined && name in settings && applies(name, topology))
  return { ...Object.fromEntries(kept), ...radio }
}

/**
 * Returns the written settings of the radio for a file with measurements, whose kind of radio is automatic.
 * The user's settings for an earlier radio of that kind stay, unless the new file decides them.
 */
export function radioForFile({ mesh, topology }: UploadedNetwork): Record<string, unknown> | null {
  const { scenario, effective } = run
  if (!mesh) return radioOf(scenario).kind === 'measured' ? radioOf(scenario) : null
  if (radioOf(effective).kind !== mesh.radio['kind'] || scenario?.topology.kind !== 'explicit') return null
  const kept = Object.entries(withoutMesh(radioOf(scenario))).filter(
    ([name]) => !(name in mesh.radio) && applies(name, topology as Topology),
  )
  return kept.length ? Object.fromEntries(kept) : null
}
