/** Holds the words that a saved picture takes from the story line, *Why?*, a preview and the heads of compared runs. */
import type { Run } from '../run/run.svelte'
import type { SubscriberState } from '../run/subscribers'
import type { Publication } from '../wire/messages.gen'

/** A publisher and its subscribers. */
export interface Receivers extends Pick<Publication, 'node' | 'channel' | 'is_by_subscriber'> {
  t?: number
  /** Returns the ids of the subscribers in a state. */
  having: (state: SubscriberState) => string[]
}

export interface Caption {
  title: string
  /** The line below the title. */
  text: string
  /** The number of the publication that the title is about. */
  publication?: number | undefined
  /** The receivers of the publication that is drawn instead of the run's own publication. */
  receivers?: Receivers | undefined
}

/** A run stands for its head in a comparison. */
export type CaptionSource = 'story' | 'why' | 'preview' | Run

const sources = new Map<CaptionSource, () => Caption | null>()

/** Offers a caption for as long as the calling component lives. Call it while the component is set up. */
export function offerCaption(source: CaptionSource, caption: () => Caption | null): void {
  $effect(() => {
    sources.set(source, caption)
    return () => sources.get(source) === caption && sources.delete(source)
  })
}

export const captionFrom = (source: CaptionSource): Caption | null => sources.get(source)?.() ?? null
