/** Names the publisher and the subscribers below a saved picture, because a large map has no room for their names. */
import { idsOf, type SubscriberState } from '../run/subscribers'
import type { CaptionSource, Receivers } from '../state/captions.svelte'
import { andList, called, count, plural, secondsText } from '../util/format'
import type { PreviewOutcome, Publication } from '../wire/messages.gen'

/** A longer list would crowd out the map. */
const MOST_NAMED = 60

/** A sentence whose first words are emphasised. */
export interface Listing {
  lead: string
  text: string
  isMiss: boolean
}

export const receiversOf = (p: Publication | PreviewOutcome): Receivers => ({
  ...p,
  having: (state) => idsOf(p, state),
})

const RESULTS: [SubscriberState, real: string, previewed: string][] = [
  ['missed', 'missed it', 'would miss it'],
  ['arrived', 'got it', 'would get it'],
  ['on-its-way', 'still waiting', 'would get it late'],
  ['kept', 'for which it is kept', 'for which it would be kept'],
  ['out-of-reach', 'out of reach did not get it', 'out of reach would not get it'],
  ['switched-off', 'switched off', 'switched off'],
]

const inOrder = new Intl.Collator('en', { numeric: true }).compare

/** Words who has published, and what has become of the publication at each subscriber. */
export function listingsOf(
  of: Receivers,
  name: (id: string) => string,
  source: CaptionSource = 'story',
): Listing[] {
  const listings = RESULTS.flatMap(([state, real, previewed]): Listing[] => {
    const ids = of.having(state)
    const names = ids.map(name).toSorted(inOrder)
    const more = names.length - MOST_NAMED
    const list = more > 1 ? andList([...names.slice(0, MOST_NAMED), `${count(more)} more`]) : called(...names)
    // The map of an explanation shows an earlier moment than its result.
    const isLater = source === 'why' && (state === 'missed' || state === 'arrived')
    const result = source === 'preview' ? previewed : isLater ? `${real} in the end` : real
    const lead = `${plural(ids.length, 'subscriber')} ${result}:`
    return ids.length ? [{ lead, text: `${list}.`, isMiss: state === 'missed' }] : []
  })
  const publisher = [
    called(name(of.node)),
    of.is_by_subscriber && 'which also subscribes',
    `on the channel “${of.channel}”${of.t === undefined ? '' : ` at ${secondsText(of.t)}`}.`,
  ]
  return [{ lead: 'Publisher:', text: publisher.filter(Boolean).join(', '), isMiss: false }, ...listings]
}
