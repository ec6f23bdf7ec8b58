/** Words what a move would change. */
import { reachOf } from '../preview/words'
import { countOf } from '../run/subscribers'
import { called, count, plural } from '../util/format'
import type { Previewed, PreviewedLink, PreviewedMove } from '../wire/messages.gen'
import { isExact, isWeak, lostOf, type Links } from './links'

export type Sentence = { text: string; tone?: 'pub' | 'miss' | 'good' }[]

export const plain = (sentence: Sentence): string => sentence.map(({ text }) => text).join('')

export const powerText = (link: PreviewedLink): string =>
  `${String(Math.round(link.dbm!)).replace('-', '−')} dBm${isWeak(link) ? ', weak' : ''}`

function partitionsOf({ partitions, joined, split, before }: PreviewedMove): Sentence {
  const all = joined === 2 ? 'the two' : `all ${count(joined)}`
  const which = joined === partitions ? all : `${count(joined)} of the ${count(partitions)}`
  const joins = joined === 2 && !before.length ? 'no longer be isolated' : `join ${which} partitions`
  const splits =
    partitions > 1
      ? `split its partition into ${count(split)}`
      : `split the network into ${count(split)} partitions`
  const parts: Sentence = []
  if (joined > 1) parts.push({ text: ', and ' }, { text: joins, tone: 'good' })
  if (split > 1) parts.push({ text: joined > 1 ? ', but ' : ', and ' }, { text: splits, tone: 'miss' })
  return parts
}

export function headlineOf(name: string, found: Links): Sentence {
  const lead = `Here, ${called(name)} would `
  const [now, was] = [found.links.length, found.before.length]
  const nodes = plural(now, 'node')
  if (!isExact(found)) return [{ text: lead + (now ? `link about ${nodes}` : 'probably have no link') }]
  if (!now)
    return [
      { text: lead },
      { text: 'have no link', tone: 'miss' },
      ...(found.split > 2 ? partitionsOf(found) : []),
    ]
  const change =
    now !== was
      ? `link ${nodes}${was ? ` instead of\u00a0${count(was)}` : ''}`
      : lostOf(found).length
        ? `still link ${nodes}`
        : `keep its ${now > 1 ? plural(now, 'link') : 'link'}`
  return [{ text: lead + change }, ...partitionsOf(found)]
}

/** Says what a publication directly after the move would do. */
export function outcomeOf({ outcomes: [worst] }: Previewed, name: (id: string) => string): Sentence {
  if (!worst) return []
  return [{ text: `If ${called(name(worst.node))} then publishes, ` }, ...reachOf(worst, name), { text: '.' }]
}

/** Returns the reservations about an answer. `adapts`: the protocol repairs its routes after a change. */
export function noteOf(
  found: Links,
  answer: Previewed | null,
  unlabelled: number,
  adapts: boolean,
  hasShadowing = false,
): string {
  const worst = answer?.outcomes[0]
  return [
    answer?.none?.brief,
    adapts && worst && countOf(worst, 'missed') && 'The protocol may need time to adapt.',
    answer?.by_chance && 'One possible outcome.',
    answer && hasShadowing
      ? 'Shadowing changes every 5\u00a0m, so a small move can change the links.'
      : found.links.some(isWeak) && 'A few metres can break a weak link.',
    unlabelled && `${plural(unlabelled, 'link')} ${unlabelled > 1 ? 'have' : 'has'} no label.`,
    worst?.left_out && `The drawing leaves out ${plural(worst.left_out, 'hop')}.`,
  ]
    .filter(Boolean)
    .join(' ')
}
