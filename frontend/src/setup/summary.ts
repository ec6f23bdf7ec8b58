/** Describes a draft in words: the value of each set-up section, and the notice for its new run. */
import { radioLabel } from '../run/radios'
import { run } from '../run/run.svelte'
import type { Scenario } from '../run/scenario'
import type { Setup } from '../state/openPanels.svelte'
import { andList, capitalise, plural } from '../util/format'
import type { Draft } from './draft.svelte'
import type { Offers } from './offers'
import { networkPhrase, radioPhrase } from './sentence'

export interface Notice {
  title: string
  text: string
}

export function networkTitle(scenario: Scenario, { generators }: Offers): string {
  const { kind } = scenario.topology
  if (kind === 'builtin') return capitalise(networkPhrase(scenario, 0).replace(/^the /, ''))
  return generators.find((generator) => generator.kind === kind)?.title ?? (scenario.name || 'Unnamed')
}

function networkValue({ fresh, network, nodes, offers }: Draft): string {
  const scenario = fresh ?? (network.isChanged ? null : run.scenario)
  return scenario ? `${networkTitle(scenario, offers)}, ${plural(nodes, 'node').replace(' ', '\u00a0')}` : '–'
}

function radioValue({ radio, offers }: Draft): string {
  const title = radio.preset?.title ?? radioLabel(radio.radio, offers.models)
  return radio.isAutomatic ? `Automatic: ${title}` : title
}

export const valuesOfSections = (draft: Draft): Record<Setup, string> => ({
  network: networkValue(draft),
  protocol: draft.protocol.chosen.title,
  radio: radioValue(draft),
  traffic: draft.traffic.isAutomatic ? 'Automatic' : 'By hand',
  mobility: draft.mobility.kind === 'static' ? 'None' : (draft.mobility.model?.title ?? ''),
  seed: String(draft.seed.value ?? '–'),
})

/** Returns the notice that lists what a new run changes, or null if only the network or the seed has changed. */
export function noticeOf({ protocol, radio, traffic, mobility }: Draft): Notice | null {
  const parts = [
    protocol.isChanged && protocol.chosen.title,
    radio.isChanged && radioPhrase(radio.radio),
    traffic.isChanged && (traffic.isAutomatic ? 'automatic traffic' : 'no automatic traffic'),
    mobility.isChanged && (mobility.kind === 'static' ? 'static nodes' : 'mobile nodes'),
  ].filter((part) => part !== false)
  return parts.length ? { title: `New run with ${andList(parts)}`, text: '' } : null
}
