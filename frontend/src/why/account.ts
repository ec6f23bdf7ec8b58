/** Turns the server's answer about one subscriber into the sentence and the steps that the stage shows. */
import type { OwnMark } from '../state/openPanels.svelte'
import { nodeWords, plainText, say, sentence, type Name, type NamedNode, type Words } from '../story/words'
import { capitalise, plural } from '../util/format'
import type { Why, WhyBelief, WhyEntry, WhyRow, WhyStep } from '../wire/messages.gen'
import { seconds } from '../story/whyWords'

/** A delivery that succeeded has steps too, which the server does not supply. */
export type Step = Omit<WhyStep, 'kind'> & { kind: WhyStep['kind'] | 'published' | 'arrived' }

export interface Account {
  words: Words
  steps: Step[]
  /** The index of the step that is shown first. */
  deciding: number
}

/**
 * Splits a sentence of the server where it names the subscriber and the node that believed something, so that they are
 * drawn as on the map. A name elsewhere stays text, because it could be an article or a position.
 */
export function withNodes(text: string, subscriber: string, believer: string, name: Name): Words {
  const node = (id: string): NamedNode => ({ id, name: name(id), noun: '' })
  const start = [`${name(subscriber)} `, `Node ${name(subscriber)} `].find((one) => text.startsWith(one))
  const rest = start ? text.slice(start.length - 1) : text
  const belief = ['', 'node ']
    .map((noun) => `because ${noun}${name(believer)} believed`)
    .find((one) => rest.includes(one))
  const at = belief ? rest.indexOf(belief) : -1
  return [
    ...(start ? [{ ...node(subscriber), noun: start.startsWith('Node ') ? 'Node ' : '' }] : []),
    ...(belief
      ? [`${rest.slice(0, at)}because `, node(believer), ` believed${rest.slice(at + belief.length)}`]
      : [rest]),
  ]
}

/** Returns the account for a subscriber's row. `own` has the viewer's commands, which are then called "You cut e–c". */
export function accountOf(why: Why, row: WhyRow | undefined, name: Name, own: readonly OwnMark[]): Account {
  const { cause } = why
  if (cause) {
    const titleOf = ({ kind, t, title }: WhyStep): string => {
      const [deed, other] = own.filter((mark) => kind === 'fault' && Math.abs(mark.t - t) < 1e-6)
      return deed && !other ? deed.label : title
    }
    return {
      words: withNodes(cause.sentence, cause.subscriber, cause.node, name),
      steps: cause.steps.map((step) => Object.assign({}, step, { title: titleOf(step) })),
      deciding: cause.deciding_step,
    }
  }
  const publisher = nodeWords(why.node, name)
  const published: Step = {
    kind: 'published',
    t: why.t,
    title: `${capitalise(plainText(publisher))} publishes`,
    text: `The publication is meant for ${plural(why.expected, 'subscriber')}.`,
    nodes: [why.node],
    link: null,
  }
  if (!row) {
    const nobody = why.out_of_reach ? 'no subscriber was in reach' : 'nobody had subscribed'
    return { words: sentence(say`${nobody} when ${publisher} published`), steps: [published], deciding: 0 }
  }
  const subscriber = nodeWords(row.node, name)
  const remark = `${row.title} ${row.text}`.trim()
  if (row.t === null) {
    const words = sentence(say`${subscriber} does not have the publication from ${publisher}`)
    return { words, steps: [{ ...published, text: remark }], deciding: 0 }
  }
  const hops = row.way.length ? ` and ${plural(row.way.length, 'hop')}` : ''
  const arrived: Step = {
    kind: 'arrived',
    t: why.t + row.t,
    title: `${capitalise(plainText(subscriber))} gets it`,
    text: remark || `It arrives after ${seconds(row.t)}${hops}.`,
    nodes: [row.node],
    link: null,
  }
  const words = sentence(
    say`the publication from ${publisher} reached ${subscriber} after ${seconds(row.t)}${hops}`,
  )
  return { words, steps: [published, arrived], deciding: 1 }
}

/** Whether a step of this kind shows what a node did because of a wrong value. */
export const isDecision = (kind: Step['kind']): boolean => kind === 'omitted' || kind === 'misdirected'

/** Returns the belief that a step shows: that of the deciding node, when it acquires the belief or acts on it. */
export function beliefAt({ cause }: Why, { kind, t, nodes }: Step): WhyBelief | null {
  if (!cause || (kind !== 'belief' && !isDecision(kind))) return null
  if (kind === 'belief' || (nodes[0] === cause.node && t === cause.t)) return cause.belief
  return cause.corrections.find((one) => one.node === nodes[0] && one.t === t)?.beliefs[0] ?? null
}

/** Returns the table entry for a hop. At the end of a route, the entry of a node that is not to blame would mislead. */
export function entryAt({ cause, hops }: Why, row: WhyRow | undefined, hop: number | null): WhyEntry | null {
  const ofHop = hop === null ? null : (hops[hop]?.entry ?? null)
  if (!row || hop !== (row.way.at(-1) ?? null)) return ofHop
  const entry = row.entry ?? ofHop
  return cause?.belief && entry?.node !== cause.node ? null : entry
}
