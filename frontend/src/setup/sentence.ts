/** Builds the sentence in the header that says what is simulated, such as "PSVR on Fig. 5 with an ideal radio". */
import { radioFacts, radioOf } from '../run/scenario'
import type { Radio, Scenario } from '../run/scenario'
import type { Described } from '../state/titles'
import { capitalise, plural } from '../util/format'

export interface Sentence {
  protocol: string
  /** What follows the protocol in brackets; empty for a protocol as it comes. */
  variant: string
  network: string
  radio: string
}

/** Built-in networks that are not called by their capitalised names. */
const BUILT_IN = new Map([
  ['psvr-fig5', 'Fig. 5'],
  ['psvr-fig4', 'Fig. 4'],
  ['mesh-17', 'the 17-node mesh'],
  ['iotlab-lille', 'IoT-LAB Lille'],
  ['iotlab-grenoble', 'IoT-LAB Grenoble'],
])

const GENERATED = new Map([
  ['geometric', 'a random network'],
  ['gnp', 'a random network'],
  ['grid', 'a grid'],
  ['line', 'a line'],
  ['ring', 'a circle'],
  ['star', 'a star'],
  ['zones', 'a grid of zones'],
])

/** A name such as that of a file continues the sentence. A title needs quotation marks, and must leave room for the rest. */
const ONE_WORD = /^\S{1,24}$/
const SHORT_TITLE = /^[^:]{1,30}$/

export function networkPhrase({ topology, name = '' }: Scenario, nodes: number): string {
  if (topology.kind === 'builtin') return BUILT_IN.get(topology.name ?? '') ?? capitalise(topology.name ?? '')
  const titled = SHORT_TITLE.test(name) ? `“${name}”` : plural(nodes, 'node')
  return GENERATED.get(topology.kind) ?? (ONE_WORD.test(name) ? name : titled)
}

export function radioPhrase(radio: Radio): string {
  const { phrase, phrases, is_lossless } = radioFacts(radio)
  for (const [setting, value, text] of phrases)
    if (value === null ? radio[setting] : radio[setting] === value) return text
  const loss = is_lossless && Number(radio['loss'] ?? 0)
  return loss ? `${Number((100 * loss).toPrecision(3))}\u00a0% loss` : phrase
}

/** Names the protocol's variant after its first parameter with choices. Returns an empty string if that has its default. */
function variantOf({ protocol, effective }: Described): string {
  const param = protocol?.params.find(({ kind }) => kind === 'choice')
  const value = param && effective?.protocol.params?.[param.name]
  if (!param || value === undefined || value === param.default) return ''
  return param.name === 'rule'
    ? `${String(value)} rule`
    : `${param.title.toLowerCase()}: ${String(value ?? 'none')}`
}

/** Two protocols whose titles have more characters together are counted instead of named. */
const LONGEST_PAIR = 24

const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)]

/** Returns the phrases of the sentence, or null if no run is known yet. `runs` has the main run, then the compared runs. */
export function sentenceOf(runs: readonly Described[], nodes: number, isEdited: boolean): Sentence | null {
  const known = runs.filter(({ protocol, effective }) => protocol && effective)
  const [first] = known
  if (!first?.effective) return null
  const titles = distinct(known.map(({ protocol }) => protocol?.title))
  const radios = distinct(known.map(({ effective }) => JSON.stringify(radioOf(effective))))
  const phrases = distinct(known.map(({ effective }) => radioPhrase(radioOf(effective))))
  const differsInParams = known.length > 1 && titles.length === 1 && radios.length === 1
  const variant = differsInParams ? `${known.length} variants` : known.length > 1 ? '' : variantOf(first)
  const isListed = titles.length === 1 || (titles.length === 2 && titles.join('').length <= LONGEST_PAIR)
  return {
    protocol: isListed ? titles.join(' and ') : `${titles.length} protocols`,
    variant: isEdited ? (titles.length > 1 ? 'with your code' : 'your code') : variant,
    network: networkPhrase(first.effective, nodes),
    radio: phrases.length > 1 ? `${radios.length} radios` : phrases.join(),
  }
}
