/**
 * Words an unsubscription: what the node sent, the old entries that still point at it, and what they cost. All counts and
 * rules are the engine's, and a sentence is left out if its fact is not known.
 */
import { isWrong } from '../run/measures/headline'
import { returnedAt } from '../run/measures/stopwatch'
import { andList, count, plural } from '../util/format'
import { timeText } from '../util/timeText'
import type { OldEntries, Publication, Routes } from '../wire/messages.gen'
import type { Leaving, Scene, Status } from './scene'
import { are, doubtOf, have, joined, share } from './status'
import { channelText, nodeList, nodeWords, plainText, say, sentence } from './words'

const MOST_RANGES = 2

export function leavingOf(routes: Routes | null, ids: readonly string[]): Leaving | null {
  if (!routes?.unsubscription) return null
  const { unsubscription, leases = null } = routes
  const idsOf = (nodes: readonly number[] = []): string[] => nodes.map((v) => ids[v] ?? '')
  const nextIds = idsOf(unsubscription.old?.replaced?.next_nodes)
  return { ...unsubscription, ids: idsOf(unsubscription.nodes), nextIds, leases }
}

const entries = (k: number): string => plural(k, 'entry', 'entries')
const nodeOf = ({ name }: Scene, id = ''): string => plainText(nodeWords(id, name))

/** Lists ascending positions, as in ": p15 to p28", or returns '' if they form too many ranges. */
function rangesText(positions: readonly number[]): string {
  const firsts = positions.filter((p, k) => positions[k - 1] !== p - 1)
  const lasts = positions.filter((p, k) => positions[k + 1] !== p + 1)
  const range = (first: number, last = first): string[] =>
    last > first + 1 ? [`p${first} to p${last}`] : [...new Set([`p${first}`, `p${last}`])]
  return firsts.length > MOST_RANGES ? '' : `: ${andList(firsts.flatMap((p, k) => range(p, lasts[k])))}`
}

/** Says what the only node that has left has sent for that. */
function sentText(scene: Scene, { ids, sent, is_silent, leaving_text }: Leaving): string {
  if (ids.length !== 1 || (!sent && !is_silent)) return ''
  const messages = sent?.map(({ message, count: k }) => plural(k, `${message} message`)) ?? []
  const what = andList(messages) || 'no message'
  const when = is_silent || messages.length ? 'to unsubscribe' : 'when it unsubscribed'
  return joined(
    plainText(sentence(say`${nodeWords(ids[0] ?? '', scene.name)} sent ${what} ${when}`)),
    leaving_text,
  )
}

/** Says how many of the old entries are fresh or stale, and how many have a candidate. */
function agesText({ positions, fresh, stale, with_candidate }: OldEntries): string {
  if (fresh === null || stale === null || !positions.length) return ''
  const all = share(positions.length, positions.length, 'entry', 'entries')
  const states =
    fresh && stale
      ? `${entries(fresh)} ${are(fresh)} fresh, ${count(stale)} ${are(stale)} stale`
      : `${all} ${are(positions.length)} ${fresh ? 'still fresh' : 'stale'}`
  if (!with_candidate) return `${states}.`
  const who = with_candidate < positions.length ? `${count(with_candidate)} ` : fresh && stale ? 'all ' : ''
  return `${states}, and ${who}${have(with_candidate)} a candidate.`
}

/** Says what has become of the entries that were old. */
function replacedText(scene: Scene, { nextIds }: Leaving, { positions, replaced }: OldEntries): string {
  if (!replaced?.count) return ''
  const { count: k, expired, empty } = replaced
  if (positions.length) return `${plural(k, 'other')} no longer point${k > 1 ? '' : 's'} at it.`
  const all = `${share(k, k, 'entry', 'entries')} ${expired === k ? 'expired' : 'changed'}`
  if (empty) return `${all}, and ${empty < k ? `${count(empty)} ` : ''}${are(empty)} empty now.`
  // A wrong entry may point at a position that no subscriber has.
  const isOne = nextIds.length === 1 && !replaced.wrong
  return isOne ? `${all}, and now point${k > 1 ? '' : 's'} at ${nodeOf(scene, nextIds[0])}.` : `${all}.`
}

/** Whether the current errors, or the relapses in the chart, have another origin than the unsubscription. */
function isOver({ facts, repair }: Scene, { old }: Leaving): boolean {
  const { stopwatch } = facts.summary
  if (old?.positions.length) return false
  const isLater = stopwatch.phase === 'relapse' || !!repair.steps?.relapses || returnedAt(stopwatch) !== null
  return isLater || (!!old?.other_wrong && old.replaced?.wrong === 0)
}

/** Tells of the old entries in the quiet layout, whose first line may be about a publication. */
function asideText(scene: Scene, { old, ids, t, channel }: Leaving): string {
  const [k, from] = [old?.positions.length, channelText('from', channel, scene.topics)]
  if (k === 0 || scene.facts.hunting || !isWrong(scene.facts)) return ''
  if (ids.length > 1) return `${count(ids.length)} nodes have unsubscribed${from}.`
  const rest = k ? `, and ${plural(k, 'position')} still point${k > 1 ? '' : 's'} at it` : ''
  return plainText(sentence(say`${nodeList(ids, scene.name)} unsubscribed${from} at ${timeText(t)}${rest}`))
}

/** Returns the second statement after an unsubscription. `step` is that statement for any other event. */
export function withOldEntries(scene: Scene, step: Status): Status {
  const { leaving } = scene
  if (!leaving || isOver(scene, leaving)) return step
  if (!scene.hasChart) return { ...step, text: joined(asideText(scene, leaving), step.text) }
  const { old, ids, wrong_elsewhere: far } = leaving
  const elsewhere = far > 0 && `${entries(far)} for other channels ${are(far)} wrong.`
  const wrong = old ? old.other_wrong : leaving.wrong_entries
  const [sent, channel] = [sentText(scene, leaving), channelText('for', leaving.channel, scene.topics)]
  // Without the history of the entries, as on a renumbered ring, a wrong entry may hold a former position of the node.
  if (!old || (!old.positions.length && old.other_wrong && !old.replaced))
    return {
      ...step,
      text: joined(step.text, !!wrong && `${entries(wrong)}${channel} ${are(wrong)} wrong.`, elsewhere, sent),
    }
  const [k, others, node] = [old.positions.length, old.other_wrong, nodeOf(scene, ids[0]) + channel]
  const lead = k
    ? `${plural(k, 'position')} still point${k > 1 ? '' : 's'} at ${node}${rangesText(old.positions)}`
    : `No position points at ${node}${old.replaced?.count ? ' any more' : ''}`
  const text = joined(
    // Without an old entry, only these errors explain why the network is not up to date.
    !k && elsewhere,
    sent,
    agesText(old),
    replacedText(scene, leaving, old),
    others > 0 &&
      `${plural(others, `${k ? 'other ' : ''}entry`, `${k ? 'other ' : ''}entries`)} ${are(others)} wrong.`,
    k > 0 && elsewhere,
    doubtOf(scene).text,
  )
  return { ...step, glyph: k || others || far ? 'wrong' : step.glyph, lead, text }
}

/** Says which transmissions of a completed publication served nobody, or returns '' if that is not known. */
export function wasteText(scene: Scene, p: Publication): string {
  const { old, ids = [], leases } = scene.leaving ?? {}
  const waste = old?.publications.find(({ number }) => number === p.number)
  if (!old || !waste) return ''
  const [k, node] = [waste.route.length, nodeOf(scene, ids[0])]
  const inVain = `followed an entry for ${node} and served no subscriber.`
  // The engine counts a message once, however often the radio repeats it.
  const noun = waste.sent === p.messages ? 'transmission' : 'message'
  const all = plural(waste.sent, noun)
  if (k)
    return joined(
      `${k < waste.sent ? `${count(k)} of its` : 'Its'} ${all} ${inVain}`,
      old.positions.length > 0 && (leases?.stale_text ?? ''),
    )
  return joined(
    `It took ${all}.`,
    !!old.wasted && `Since the unsubscription, ${plural(old.wasted, noun)} ${inVain}`,
  )
}
