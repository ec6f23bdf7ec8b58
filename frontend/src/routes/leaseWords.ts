/** Words one entry with its lease and its candidate. Every state is the engine's, and every rule is the protocol's text. */
import { called, capitalise, isAmbiguous, secondsText } from '../util/format'
import type { EntryLease, RingEntry } from '../wire/messages.gen'
import type { Named } from './migrationWords'
import type { Leases } from './stretches'

/** Words in one style. `old` marks what is out of date, and `new` what replaces it. */
export interface Phrase {
  text: string
  tone?: 'strong' | 'old' | 'new' | 'rule'
}

/** The age of an entry, and the ages at which its state changes. */
export interface AgeBar extends Pick<EntryLease, 'stale_s' | 'expiry_s'> {
  age_s: number
  look: 'fresh' | 'stale' | 'right'
}

export interface EntryCard {
  head: Phrase[][]
  bar: AgeBar | null
  /** The paragraphs below the bar, the most important first. */
  notes: Phrase[][]
}

/** Words a position, as in "A at p2". The engine gives its node only if that node subscribes or has just left. */
export const targetText = ({ names }: Named, position: number, node: number | undefined): string =>
  node === undefined ? `p${position}` : `${called(names[node] ?? '?')} at p${position}`

/** Formats the value of a timer, which needs no trailing zeros. */
export const timerText = (seconds: number): string =>
  seconds < 600 ? `${Number(seconds.toFixed(2))} s` : secondsText(seconds, 0)

const oneOf = (message: string): string => `${/^[AEIOU]/.test(message) ? 'an' : 'a'} ${message}`
const rule = (text: string | undefined): Phrase[][] => (text ? [[{ text, tone: 'rule' }]] : [])

/** The clock of a playing run is ahead of the latest message, but the age must not contradict the state in that message. */
function ageOf({ renewed_t, state, stale_s, expiry_s }: EntryLease, now: number): number {
  const most = { fresh: Math.min(stale_s, expiry_s), stale: expiry_s, expired: Infinity }[state]
  return Math.max(0, Math.min(most, now - renewed_t))
}

/** Says where an entry points. */
function pointsAt(world: Named, entry: RingEntry): Phrase[] {
  const { next, next_node, old_node, is_wrong, replaced } = entry
  const remark = old_node !== undefined ? ', which has left' : is_wrong ? ', which is wrong' : ''
  if (next < 0) return [{ text: `is empty${remark}` }]
  const text = targetText(world, next, old_node ?? next_node)
  return [
    { text: replaced ? 'now points at ' : 'points at ' },
    { text, tone: is_wrong ? 'old' : 'new' },
    { text: remark },
  ]
}

/** Says how an entry has stopped pointing at the node that left. */
function replacement(world: Named, entry: RingEntry, { left }: Leases): Phrase[][] {
  if (!entry.replaced || left === undefined) return []
  const { after, age_s, cause, message } = entry.replaced
  const former = `entry for ${called(world.names[left] ?? '?')}`
  const age = age_s === null ? '' : ` at the age of ${secondsText(age_s)}`
  const value: Phrase = {
    text: targetText(world, after, after === entry.next ? entry.next_node : undefined),
    tone: 'new',
  }
  if (cause === 'check')
    return after < 0
      ? [[{ text: `The ${former} expired, and a check emptied it${age}.` }]]
      : [
          [
            { text: `The ${former} expired. A check replaced it${age} with its candidate, ` },
            value,
            { text: '.' },
          ],
        ]
  // A periodic rule may only apply what a message has brought, so it is not named as the cause.
  if (cause === 'timer')
    return after < 0
      ? [[{ text: `The ${former} was emptied${age}.` }]]
      : [[{ text: `The ${former} was replaced${age} with ` }, value, { text: '.' }]]
  const actor = capitalise(`${oneOf(message)} message`)
  return after < 0
    ? [[{ text: `${actor} emptied the ${former}${age}.` }]]
    : [[{ text: `${actor} replaced the ${former}${age} with ` }, value, { text: '.' }]]
}

/** Names an entry's candidate, or says that it has none. */
function candidacy(world: Named, entry: RingEntry, { rules }: Leases, now: number): Phrase[][] {
  const { node, candidate, candidate_node, candidate_t, lease } = entry
  if (!rules?.candidate_text || !lease) return []
  if (candidate < 0)
    return [
      [{ text: `It has no candidate. ${lease.state === 'fresh' ? rules.no_candidate_text : ''}`.trim() }],
    ]
  const source =
    candidate_t === undefined
      ? ''
      : `, from ${oneOf(rules.message)} that ${called(world.names[node] ?? '?')} heard ${secondsText(now - candidate_t)} ago`
  const text = targetText(world, candidate, candidate_node)
  return [[{ text: 'Its candidate is ' }, { text, tone: 'new' }, { text: `${source}.` }]]
}

/** Returns all that is said about an entry at the virtual time `now`. */
export function entryCard(world: Named, entry: RingEntry, leases: Leases, now: number): EntryCard {
  const { node, position, lease, is_wrong, candidate } = entry
  const { rules, left, channel = '' } = leases
  const name = world.names[node] ?? '?'
  const title = `${isAmbiguous(name) ? `Node ${name}` : name}’s entry at p${position}${channel}`
  const head: Phrase[][] = [[{ text: title, tone: 'strong' }], pointsAt(world, entry)]
  const past = replacement(world, entry, leases)
  if (!lease) return { head, bar: null, notes: past }
  const { state, stale_s, expiry_s } = lease
  const age_s = ageOf(lease, now)
  head.push([
    { text: 'Renewed ' },
    { text: secondsText(age_s), tone: 'strong' },
    { text: ' ago: ' },
    { text: state, tone: 'strong' },
  ])
  const look = state !== 'fresh' ? 'stale' : is_wrong ? 'fresh' : 'right'
  const bar: AgeBar = { age_s, stale_s, expiry_s, look }
  if (look === 'right' && candidate < 0) return { head, bar, notes: past }
  const notes = [
    ...past,
    ...candidacy(world, entry, leases, now),
    ...rule(rules?.candidate_text),
    // After a fault, messages correct most wrong entries before they expire, so the rule would mislead.
    ...rule(left === undefined ? '' : rules?.expiry_text),
    ...rule(state === 'fresh' ? '' : rules?.stale_text),
  ]
  return { head, bar, notes }
}

/** Returns the labels of the two marks on the bar. */
export const marksOf = ({ stale_s, expiry_s }: AgeBar): { at_s: number; text: string }[] => [
  { at_s: stale_s, text: `stale at ${timerText(stale_s)}` },
  { at_s: expiry_s, text: `expires at ${timerText(expiry_s)}` },
]

/** Returns a card as sentences, for screen readers. */
export function cardText({ head, bar, notes }: EntryCard): string {
  const plain = (phrases: Phrase[]): string => phrases.map(({ text }) => text).join('')
  const [title, target, age] = head.map(plain)
  const limits =
    bar && `It is stale at an age of ${timerText(bar.stale_s)}, and expires at ${timerText(bar.expiry_s)}.`
  return [`${title} ${target}.`, age && `${age}.`, limits, ...notes.map(plain)].filter(Boolean).join(' ')
}
