/** Declares the input of the story line (`Scene`) and its output (`Story`). */
import type { Comparing } from '../compare/firstDifference.svelte'
import type { PeriodDeliveries } from '../repair/misses'
import type { Facts, Topic } from '../run/measures/headline'
import type { Glyph } from '../run/symbols'
import type {
  LayerStep,
  LeaseRules,
  Protocol,
  Publication,
  RepairSteps,
  RunState,
  Unsubscription,
  Why,
} from '../wire/messages.gen'
import type { Deed } from './deeds'
import type { Name, Words } from './words'

/** What is known of the recovery from the start, the latest fault or the latest change of subscriptions. */
export interface Repair {
  /** The time of that event. */
  from_s: number
  /** null: no layer is judged. */
  steps: RepairSteps | null
  /** The step of each judged layer. */
  phrases: readonly LayerStep[]
  /** The working nodes that are wrong in the current step's layer. */
  wrong: readonly string[]
  deliveries: PeriodDeliveries
  /** The share of frames that every link loses; 0: none, or the links differ. */
  loss: number
}

export interface Leaving extends Omit<Unsubscription, 'nodes'> {
  ids: string[]
  nextIds: string[]
  leases: LeaseRules | null
}

export interface ComparedRun extends Pick<Repair, 'steps' | 'phrases'> {
  title: string
  facts: Facts
}

export interface Scene {
  facts: Facts
  topic: Topic
  protocol: Pick<Protocol, 'overlays' | 'services'>
  name: Name
  /** The channels of the run. */
  topics: readonly string[]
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
  /** The time at which a lesson's step begins. An older publication must not seem to answer the step's question. */
  stepStart?: number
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
  repair: Repair
  /** A chart stands beside the story, so each statement has its place. */
  hasChart: boolean
  /** The latest unsubscription, with the ids of its nodes and of the subscribers at which its old entries point now. */
  leaving: Leaving | null
  /** Why a publication has caused duplicates, as a clause. */
  duplicated?: { number: number; because: Words } | null | undefined
  /** The links that the latest healing has added to the tree. */
  newTreeLinks: readonly (readonly string[])[]
  /** After a fault in a quiet run: the id of a publisher, and the command that publishes. */
  offer?: { node: string; publish: () => void } | null
  /** Says how many nodes have sent a publication that was broadcast. */
  spreadText?: ((publication: Publication) => string) | undefined
  disconnected: boolean
  comparing: Comparing | null
  /** All runs of a comparison; empty: there is a single run. */
  compared: readonly ComparedRun[]
}

export type Link =
  | { label: 'Why?' | 'Its route'; publication: number }
  | { label: 'Back to now' }
  | { label: 'Go there' | 'First difference'; t: number }
  | { label: `Publish from ${string}`; run: () => void }

/** Whether the network has healed. */
export interface Verdict {
  text: string
  tone: 'wrong' | 'correct' | 'plain'
  /** Says that a time may still grow. */
  caveat?: string | undefined
}

/** A sentence, and where it leads. */
export interface Told {
  words: Words
  /** Beside a chart: the symbol of the event. */
  symbol?: Glyph | undefined
  verdict?: Verdict | null
  link?: Link | undefined
  /** Stays the same while only numbers change, so that a screen reader hears the sentence once. Empty: it is routine. */
  key: string
  /** The publication whose explanation may establish a cause. */
  asks?: number | undefined
  /** How many missed deliveries the sentence accounts for. */
  missed?: number
  /** The deeds that the sentence names. */
  deeds?: readonly Deed[]
  /** The publication that the sentence is about. */
  about?: Publication
  /** The sentence may count the transmissions of a publication, so that its optimum can follow. */
  hasCost?: boolean
}

/** The second line. */
export interface Status {
  glyph: Glyph | 'info'
  /** The title of a place, or a warning that comes first, such as the step that is running; empty: none. */
  lead: string
  text: string
  /** Further sentences, which are shown on request. */
  details: string[]
  link?: Link | undefined
}

export interface Story {
  main: Told
  status: Status
  /** Beside the chart of a single run, `status` is the current step, and this is the latest publication. */
  places?: { publication: Status | null }
  /** While a past moment is shown: how long before the present it lies. */
  past?: string
}
