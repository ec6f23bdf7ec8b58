/** Turns the server's answer about one subscriber into the sentence and the steps that the stage shows. */
import type { OwnMark } from '../state/openPanels.svelte'
import { nodeWords, plainText, say, sentence, type Name, type Words } from '../story/words'
import { capitalise, plural, secondsText } from '../util/format'
import { ACCOUNTS } from '../wire/accounts.gen'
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

/** A quotation, or a word with the noun before it. Links such as e–c, decimal numbers and units are not words. */
const TOKENS =
  /“.*”|\d[\d.]* s\b|(\b[Nn]ode |\b[Nn]odes (?=\S+(?:,| and) ))?([\p{L}\p{N}_]+(?:[–.-][\p{L}\p{N}_]+)*)(?:['’]s\b)?/gsu
/** These names could be a number or an ordinary word. */
const AMBIGUOUS = /^(\d+|[aAI]|[A-Za-z][a-z])$/
/** After the article "a", a sentence cannot go on like this. */
const AFTER_NAME = /^([,.:'’]|$| (and|did|had|has|heard|is|to|was|sent|missed|failed|believed|subscribed)\b)/

/**
 * Splits a sentence of the server where it names one of these nodes, so that they are drawn as on the map. A name stays
 * text in a quotation, and where it could be a number or an ordinary word.
 */
export function withNodes(text: string, ids: readonly string[], name: Name): Words {
  const byName = new Map(ids.map((id) => [name(id), id]))
  const words: Words[number][] = []
  let done = 0
  /** Where the next name begins in a list such as "nodes 2, 14 and 26", whose names share the noun. */
  let nextInList = -1
  for (const { 1: noun = '', 2: word = '', index } of text.matchAll(TOKENS)) {
    const [id, end] = [byName.get(word), index + noun.length + word.length]
    const isListed = index === nextInList
    if (noun.endsWith('s ') || (isListed && !text.endsWith(' and ', index)))
      nextInList = end + (/^(, | and )/.exec(text.slice(end))?.[0].length ?? -1)
    const isClear = noun || isListed || !AMBIGUOUS.test(word)
    const isNode =
      isClear || (/^a$/i.test(word) ? AFTER_NAME.test(text.slice(end)) : !index && /\D/.test(word))
    if (id === undefined || !isNode) continue
    words.push(text.slice(done, index), { id, name: word, noun })
    done = end
  }
  return [...words, text.slice(done)].filter((part) => part !== '')
}

/** Returns how many decimals tell these times apart: one, or two if the second decimal makes a difference. */
export function decimalsFor(times: readonly number[]): number {
  const distinct = (decimals: number): number => new Set(times.map((t) => secondsText(t, decimals))).size
  return distinct(2) > distinct(1) ? 2 : 1
}

/** Returns the account for a subscriber's row. `own` has the viewer's commands, which are then called "You cut e–c". */
export function accountOf(why: Why, row: WhyRow | undefined, name: Name, own: readonly OwnMark[]): Account {
  const { cause } = why
  if (cause) {
    const titleOf = ({ kind, t, title }: WhyStep): string => {
      const [deed, other] = own.filter((mark) => kind === 'fault' && Math.abs(mark.t - t) < 1e-6)
      return deed && !other ? deed.label : title
    }
    const named = [cause.subscriber, cause.node, ...cause.also, ...cause.steps.flatMap(({ nodes }) => nodes)]
    return {
      words: withNodes(cause.sentence, named, name),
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

/** Says at which obstacle the publication stopped for a subscriber, or returns '' unless the subscriber has missed it. */
export function stoppedText(row: WhyRow | undefined): string {
  const causes: Partial<Record<string, { obstacle: string }>> = ACCOUNTS.causes
  const cause = causes[row?.stopped_at ?? '']
  return cause ? `Stopped at ${cause.obstacle}.` : ''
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
