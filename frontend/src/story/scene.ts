/** Declares the input of the story line (`Scene`) and its output (`Story`). */
import type { Comparing } from '../compare/firstDifference.svelte'
import type { Facts, Topic } from '../run/measures/headline'
import type { Glyph } from '../run/symbols'
import type { Protocol, Publication, RunState, Why } from '../wire/messages.gen'
import type { Deed } from './deeds'
import type { Name, Words } from './words'

export interface Scene {
  facts: Facts
  topic: Topic
  protocol: Pick<Protocol, 'overlays' | 'services'>
  name: Name
  /** All deeds, including those that lie in the future. */
  deeds: readonly Deed[]
  /** The latest publications as they stand at the moment shown, the oldest first. */
  publications: readonly Publication[]
  /** The number of the latest publication that the viewer has asked for. */
  ownPublication: number | null
  /** The number of the publication that is told while nothing else matters; null: the latest. */
  followed: number | null
  /** The number of the publication that the pictures show; null: the latest. */
  pictured: number | null
  /** What the server has answered to *Why?*, by the number of the publication. */
  answers: ReadonlyMap<number, Why>
  /** false: the server cannot explain publications, as on a testbed. */
  explains: boolean
  owner: boolean
  playback: Pick<RunState, 'playing' | 'speed' | 'present'> & { hurrying?: number | null }
  routing: Pick<RunState, 'flooded' | 'travel'>
  /** How many nodes are switched off. */
  failed: number
  hasFailed(id: string): boolean
  /** The run has been paused since its latest command, so the layers have not been checked after it. */
  awaitsCheck: boolean
  /** The working nodes whose lowest layer is wrong. */
  unaware: readonly string[]
  /** The links that the latest healing has added to the tree. */
  newTreeLinks: readonly (readonly string[])[]
  /** After a fault in a quiet run: the id of a publisher, and the command that publishes. */
  offer?: { node: string; publish: () => void } | null
  /** Says how many nodes have sent a publication that was broadcast. */
  spreadText?: ((publication: Publication) => string) | undefined
  disconnected: boolean
  comparing: Comparing | null
}

export type Link =
  | { label: 'Why?' | 'Its route'; publication: number }
  | { label: 'Back to now' }
  | { label: 'Go there'; t: number }
  | { label: `Publish from ${string}`; run: () => void }

/** A sentence, and where it leads. */
export interface Told {
  words: Words
  link?: Link | undefined
  /** Stays the same while only numbers change, so that a screen reader hears the sentence once. Empty: it is routine. */
  key: string
  /** The publication whose explanation may establish a cause. */
  asks?: number | undefined
  /** How many missed deliveries the sentence accounts for. */
  missed?: number
  /** The sentence tells a healing that further commands may have brought about. */
  helped?: boolean
  /** A healing that has ended since, which the second line tells. */
  healing?: Words
  /** The publication that the sentence is about. */
  about?: Publication
}

/** The second line. */
export interface Status {
  glyph: Glyph | 'branch' | 'info'
  /** A warning that comes first, such as "Healing for 2.0 s."; empty: none. */
  lead: string
  text: string
  /** Further sentences, which are shown on request. */
  details: string[]
  link?: Link | undefined
}

export interface Story {
  main: Told
  status: Status
  /** While a past moment is shown: the story as it was told at that moment. */
  atMoment?: Story
}
