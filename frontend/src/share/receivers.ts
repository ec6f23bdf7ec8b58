/** Names the publisher and the subscribers below a saved picture, because a large map has no room for their names. */
import { missedBy } from '../run/measures/misses'
import type { CaptionSource, Receivers } from '../state/captions.svelte'
import { andList, called, count, plural, secondsText } from '../util/format'
import type { Publication } from '../wire/messages.gen'

/** A longer list would crowd out the map. */
const MOST_NAMED = 60

/** A sentence whose first words are emphasised. */
export interface Listing {
  lead: string
  text: string
  isMiss: boolean
}

export const receiversOf = (p: Publication): Receivers & Pick<Publication, 't' | 'is_by_subscriber'> => ({
  ...p,
  arrived: Object.keys(p.delivered),
  missed: missedBy(p),
})

const inOrder = new Intl.Collator('en', { numeric: true }).compare

/** Words who has published, and what has become of the publication at each subscriber. */
export function listingsOf(
  of: Receivers & Partial<Pick<Publication, 't' | 'is_by_subscriber'>>,
  name: (id: string) => string,
  source: CaptionSource = 'story',
): Listing[] {
  const groups: [ids: string[], real: string, previewed: string][] = [
    [of.missed, 'missed it', 'would miss it'],
    [of.arrived, 'got it', 'would get it'],
    [of.on_its_way, 'still waiting', 'would get it late'],
    [of.kept, 'for which it is kept', 'for which it would be kept'],
    [of.out_of_reach, 'out of reach did not get it', 'out of reach would not get it'],
  ]
  // The publisher is named once, and so is a subscriber that was out of reach and has been served since.
  const named = new Set([of.node])
  const listings = groups.flatMap(([all, real, previewed]): Listing[] => {
    const ids = all.filter((id) => !named.has(id))
    for (const id of ids) named.add(id)
    const names = ids.map(name).toSorted(inOrder)
    const more = names.length - MOST_NAMED
    const list = more > 1 ? andList([...names.slice(0, MOST_NAMED), `${count(more)} more`]) : called(...names)
    // The map of an explanation shows an earlier moment than its result.
    const isLater = source === 'why' && (all === of.missed || all === of.arrived)
    const result = source === 'preview' ? previewed : isLater ? `${real} in the end` : real
    const lead = `${plural(ids.length, 'subscriber')} ${result}:`
    return ids.length ? [{ lead, text: `${list}.`, isMiss: all === of.missed }] : []
  })
  const publisher = [
    called(name(of.node)),
    of.is_by_subscriber && 'which also subscribes',
    `on the channel “${of.channel}”${of.t === undefined ? '' : ` at ${secondsText(of.t)}`}.`,
  ]
  return [{ lead: 'Publisher:', text: publisher.filter(Boolean).join(', '), isMiss: false }, ...listings]
}
