/** Fills in a draft as the sections of the set-up panel do. The front-end tests and tests/backend/choices use it. */
import { run } from '../run/run.svelte'
import type { Radio, Scenario, Topology } from '../run/scenario'
import { upload } from '../state/upload.svelte'
import { Draft } from './draft.svelte'
import { offersOf, type Offers } from './offers'

export { chosenRadio } from '../state/nextScenario'
export { offersOf }

type Values = Record<string, unknown>
export type Step =
  | ['network', Topology]
  | ['file', { topology: Topology; workload: Values; facts: { nodes: number } }]
  | ['protocol', string]
  | ['radio', Radio | null]
  | ['mobility', Values & { kind: string }]
  | ['workload', Values]
  | ['seed', number]

function chooseNetwork({ network, offers }: Draft, { kind, ...values }: Topology): void {
  if (kind === 'builtin') return network.choose(offers.networks.find(({ name }) => name === values['name'])!)
  const generators = offers.generators.filter((one) => one.kind === kind)
  const preset = generators.find(({ settings }) => JSON.stringify(settings) === JSON.stringify(values))
  network.source = 'generate'
  network.generate(preset ?? generators[0])
  network.values = { ...network.values, ...values }
}

/** Applies one choice to the draft. */
function take(draft: Draft, [part, value]: Step): void {
  switch (part) {
    case 'network':
      return chooseNetwork(draft, value)
    case 'file':
      Object.assign(upload, { network: value, file: 'upload.json' })
      draft.network.source = 'file'
      return
    case 'protocol':
      return draft.protocol.choose(draft.offers.protocols.find(({ name }) => name === value)!)
    case 'radio':
      return draft.radio.take(value, true)
    case 'mobility':
      draft.mobility.choose(value.kind)
      return draft.mobility.edit({ ...draft.mobility.values, ...value })
    case 'workload':
      return draft.traffic.edit({ ...draft.traffic.values, ...value })
    case 'seed':
      draft.seed.value = value
  }
}

/** Returns the draft after these steps, in a run of `scenario`. The test must mock `run` and `upload` as plain objects. */
export function draftAfter(
  offers: Offers,
  scenario: Scenario,
  steps: readonly Step[],
  automatic: Values = {},
): Draft {
  const protocol = offers.protocols.find(({ name }) => name === scenario.protocol.name)
  Object.assign(run, {
    scenario,
    effective: scenario,
    automatic,
    protocol,
    present: 0,
    world: { n: 6, ids: [], z: null },
  })
  const draft = new Draft(offers)
  for (const step of steps) take(draft, step)
  return draft
}
