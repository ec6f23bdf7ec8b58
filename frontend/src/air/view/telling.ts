/** Declares what the sentences of the air view are made from. */
import type { Run } from '../../run/run.svelte'
import { radioFacts, radioOf } from '../../run/scenario'
import { called } from '../../util/format'
import type { Air } from '../../wire/messages.gen'

export interface Telling {
  air: Air
  names: readonly string[]
  /** Whether the radios listen before they send. */
  listens: boolean
}

/** An explanation, whose first words are bold. */
export interface Said {
  lead: string
  text: string
}

export const tellingOf = (air: Air, { world, effective }: Run): Telling => ({
  air,
  names: world.names,
  listens: Boolean(radioOf(effective)['carrier_sense'] ?? radioFacts(radioOf(effective)).carrier_sense),
})

/** Names nodes inside a sentence, each once. */
export const who = ({ names }: Telling, ...nodes: number[]): string =>
  called(...[...new Set(nodes)].map((node) => names[node] ?? '?'))

/** Begins a sentence that starts with a node. A name keeps its case, because "a" and "A" may be different nodes. */
export const begin = (text: string): string => text.replace(/^n(?=odes? )/, 'N').replace(/^the /, 'The ')
