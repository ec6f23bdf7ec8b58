/**
 * Holds one track of a session: its connection, its model and its selection. The state that all tracks share is in
 * `session.svelte.ts`.
 *
 * `model` holds typed arrays for the pictures. Frames write into them about twenty times a second; they are not reactive.
 * The `$state` fields are small, and are for the panels.
 */
import { untrack } from 'svelte'
import { inWords, parseTopic, topicsOf, type Topic } from './topics'
import { isEdited } from '../wire/diversion.svelte'
import { FrameError, apply, decode, type Frame, type Model } from './frames'
import type {
  Air,
  ClientMessage,
  CommandEffect,
  EventMessage,
  History,
  Inspect,
  Intervals,
  Previewed,
  Protocol,
  Publication,
  RadioUse,
  Routes,
  RunState,
  ServerMessage,
  Show,
  Verdict,
  Welcome,
  World as WorldMessage,
} from '../wire/messages.gen'
import { Socket, type Link } from '../wire/socket'
import { withIntervals, withNews } from './airs'
import { Attachments } from './attachments'
import { filledIn, type Automatic } from './automatic'
import { changeOf } from './commands'
import { hasShown } from './counterexample'
import { withEffects } from './effects'
import { structuralLayers } from './measures/healing'
import { factsOf, topicOf, type Ranked } from './measures/headline'
import { previewEffect } from './measures/history'
import { Measures } from './measures/measures.svelte'
import { clearFlights, createCurves, createFlights, createState, LINK } from './model'
import type { MessageKind, World } from './model'
import { carryOver, emptyWorld, sameLink, toWorld } from './network'
import { radioFacts, radioOf, asEvent, asScenario, type Scenario, type ScenarioEvent } from './scenario'

/** Called when the model changes. */
export interface Viewer {
  world?(): void
  /** Curves or marks were replaced. */
  history?(): void
  marks?(): void
  /** Time went back: forget paths and deliveries. */
  forget?(): void
  publish?(node: number, publication: number, t: number): void
  deliver?(node: number, publication: number): void
}

/** The id of a track, and the owner's token, which is null for other viewers. */
export type TrackAddress = { id: string; token: string | null }

/** Gets what the server sends before the run does. `again`: the same session welcomes after a lost connection. */
export interface Listener {
  welcome(message: Welcome, again: boolean): void
  message(message: ServerMessage): void
  frame(t: number): void
  disconnected(): void
  /** These actions may have been lost with the connection. */
  unconfirmed?(actions: string[]): void
}

export type Selection = { node: number } | { link: number } | null

const MOST_PUBLICATIONS = 60
const MOST_EFFECTS = 2000
const FLIGHTS = 24_000

const DISCONNECTED = {
  kind: 'disconnected',
  reason: 'the connection is lost',
  text: 'The connection is lost.',
} as const

export class Run {
  readonly model: Model = {
    world: emptyWorld,
    state: createState(0, 0),
    flights: createFlights(FLIGHTS),
    curves: createCurves([]),
    columns: [],
    frame: -1,
  }
  kinds: MessageKind[] = []
  readonly attachments = new Attachments()
  readonly measures: Measures = new Measures(this, () => this.viewers.forEach((viewer) => viewer.marks?.()))
  private readonly viewers = new Set<Viewer>()
  private socket: Socket | null = null
  private index = new Map<string, number>()
  /** The pictures have forgotten who got the latest publication. */
  private cleared = false
  private wanted: Pick<Show, 'tint' | 'totals' | 'towards' | 'entries'> = {}

  link = $state.raw<Link>({ state: 'connecting' })
  welcomed = $state(false)
  session = $state('')
  /** The written document, from which every edit, link, download and sweep starts. */
  scenario = $state.raw<Scenario | null>(null)
  /** The values that Ringcast has chosen for this run. */
  automatic = $state.raw<Automatic>({})
  #defaults = $state.raw<Automatic>({})
  /** The scenario with all values: written, else automatic, else the default. `paramValue` adds those of parameters. */
  readonly effective = $derived(
    this.scenario && filledIn(this.scenario, { ...this.#defaults, ...this.automatic }),
  )
  protocol = $state.raw<Protocol | null>(null)
  /** The phrase and the timers of each judged layer's step. */
  layerSteps = $state.raw<NonNullable<Welcome['layer_steps']>>([])
  /** The factor by which the radio stretches all times that assume hops of milliseconds. */
  timeScale = $state(1)
  /** The factor for the time that a publication travels, which leaves out the long periods of `timeScale`. */
  hopScale = $state(1)
  /** The publishers and the first subscribers that the workload has with this run's seed. */
  workloadNodes = $state.raw<Welcome['workload_nodes']>({})
  hasAirTime = $state(false)
  /** If the nodes are real processes, which cannot be paused or replayed: the commands that they can carry out. */
  real = $state.raw<string[] | null>(null)
  world = $state.raw<World>(emptyWorld)
  state = $state.raw<RunState | null>(null)
  publications = $state.raw<Publication[]>([])
  /** The frames of the latest publications that were watched from their start. */
  airs = $state.raw<Air[]>([])
  /** The copies on the ring of the same publications. */
  intervals = $state.raw<Intervals[]>([])
  /** The routing entries that the pictures draw. */
  routes = $state.raw<Routes | null>(null)
  /** Whether the server has announced descriptions of earlier publications that have yet to arrive. */
  awaitsDeferred = $state(false)
  inspect = $state.raw<Inspect | null>(null)
  /** The latest bytes, air time and energy, if `want` has asked for them. */
  radioUse = $state.raw<RadioUse | null>(null)
  /** The latest answer to a request for a preview. */
  previewed = $state.raw<Previewed | null>(null)
  selection = $state.raw<Selection>(null)
  hovered = $state.raw<Selection>(null)
  channel = $state<string | null>(null)
  /** The publication whose path is shown; null: the latest. */
  shownPublication = $state<number | null>(null)
  shownMessages = $state.raw<string[]>([])
  lossesShown = $state(false)
  /** Set while the connection is missing, also during a new try. `reason` is what the server said, if anything. */
  outage = $state.raw<{ reason: string } | null>(null)
  /** Whether the protocol fails in this counterexample; undefined: not known yet; null: it cannot be tested. */
  verdict = $state.raw<Verdict | null>()
  /** The owner has given commands and has not undone them, so the verdict on a counterexample does not apply. */
  readonly changed = $derived(this.state?.changed ?? false)

  /** The id of the node at which a counterexample has failed by now; null: none. */
  readonly failedAt = $derived(
    this.verdict?.fails && !this.changed && hasShown(this.verdict, this.state?.t ?? 0)
      ? this.verdict.node
      : null,
  )
  /** Whether the run executes edited code, in the sandbox. */
  readonly edited = $derived(isEdited(this.session))
  /** Whether an exercise is open, which shows this run. */
  isExercise = $state(false)
  /** Whether a message of the protocol declares that its copies serve intervals of the ring. */
  readonly hasIntervals = $derived(Boolean(this.protocol?.messages.some(({ interval }) => interval?.length)))
  /** The session shows a moment of the past. */
  readonly looksBack = $derived(this.state !== null && this.state.present !== null)
  /** Whether a new run is going faster than `state.speed` through its start-up. */
  readonly hurrying = $derived(Boolean(this.state?.hurrying))
  /** The latest simulated time, even while a past moment is shown. */
  readonly present = $derived(this.state?.present ?? this.state?.t ?? 0)
  readonly summary = $derived(this.measures.summary)
  readonly delivery = $derived(this.measures.delivery)
  readonly log = $derived(this.measures.log)
  readonly facts = $derived(this.summary && factsOf(this.summary, this))
  readonly headline = $derived.by((): Ranked | null => {
    const isCut = this.outage !== null || this.link.state === 'closed'
    const stopped = isCut ? { stopped: DISCONNECTED } : {}
    // A compared run shares the scenario, but the checker's verdict is about the main run.
    const compared = this === run && !this.changed ? {} : { failure: '' }
    const facts = this.facts && { ...this.facts, ...stopped, ...compared }
    return facts && { topic: topicOf(facts), facts }
  })
  /** A hidden fault has yet to be found, so nothing says which nodes are wrong. */
  readonly hunting = $derived(this.state?.hunt?.state === 'open')
  readonly #written = $derived(this.scenario?.events ?? [])
  #named = $state.raw<History['named']>({})
  /** What the latest commands have taken out of service or restored, and which of them have changed nothing. */
  effects = $state.raw<CommandEffect[]>([])
  /** Kept apart, so that the faults of a storm do not renew `events`. */
  #inVain = $state.raw<CommandEffect[]>([])
  /** The commands of the document. A command names the nodes that it has chosen, and is a note if its link is left out. */
  readonly events = $derived(
    withEffects(
      this.#written.map((event, k) => (this.#named[k] ? asEvent(this.#named[k]) : event)),
      this.#inVain,
    ),
  )
  readonly live = $derived(this.link.state === 'live')
  /** The number of other viewers that are known to be connected. */
  readonly watchers = $derived(this.outage ? 0 : (this.state?.viewers ?? 1) - 1)
  readonly topics = $derived(topicsOf(this.world.channels, this.events, this.protocol?.by_content ?? false))
  readonly node = $derived(this.selection && 'node' in this.selection ? this.selection.node : -1)

  /** Connects to a track, and closes the one before. */
  open({ id, token }: TrackAddress, listener?: Listener): void {
    this.close()
    this.session = id
    this.socket = new Socket(`/ws/${encodeURIComponent(id)}`, token, {
      welcome: (message) => {
        const again = this.welcomed && this.session === message.session
        listener?.welcome(message, again)
        this.welcome(message, again)
      },
      message: (message) => {
        listener?.message(message)
        this.receive(message)
      },
      frame: (bytes) => {
        try {
          const frame = decode(bytes)
          this.frame(frame)
          listener?.frame(frame.t)
        } catch (error) {
          if (!(error instanceof FrameError)) throw error
          this.socket?.restart(error.message)
        }
      },
      link: (link) => {
        this.link = link
        if (link.state === 'waiting' && link.isOutage)
          this.outage = { reason: link.reason.replace(/\.$/, '') }
        else if (link.state === 'live' || link.state === 'closed') this.outage = null
        if (link.state !== 'live') listener?.disconnected()
      },
      unconfirmed: (actions) => listener?.unconfirmed?.(actions),
    })
  }

  close(): void {
    this.socket?.close()
    this.socket = null
    this.welcomed = false
    this.selection = this.hovered = this.inspect = this.radioUse = this.outage = null
    this.channel = this.shownPublication = null
    this.shownMessages = []
    this.verdict = undefined
  }

  /** Whether the run has a socket, live or not. */
  get connected(): boolean {
    return this.socket !== null
  }

  /**
   * Registers callbacks for changes of the model, and calls them for the current state. Returns a function to unregister.
   */
  addViewer(viewer: Viewer): () => void {
    this.viewers.add(viewer)
    // An effect that adds a viewer must not run again for what is read here: it would replace a picture while it is dragged.
    untrack(() => {
      if (!this.welcomed) return
      viewer.world?.()
      viewer.history?.()
      viewer.marks?.()
      if (!this.cleared) this.restoreDeliveries()
    })
    return () => this.viewers.delete(viewer)
  }

  // ── What the user asks for ────────────────────────────────────────────────────────────────────

  retry(): void {
    this.socket?.retryNow()
  }
  /** Asks the server to stream these message types. */
  show(messages: string[]): void {
    this.shownMessages = messages
    this.send({ type: 'show', messages, losses: this.lossesShown, ...this.wanted })
  }
  /** Asks for bytes, air time and energy, or for routing entries, or for no more of them. */
  want(change: typeof this.wanted): void {
    this.wanted = { ...this.wanted, ...change }
    if (!this.counts) this.radioUse = null
    untrack(() => this.show(this.shownMessages))
  }
  /** Whether bytes, air time and energy are wanted. */
  private get counts(): boolean {
    return Boolean(this.wanted.tint || this.wanted.totals)
  }
  /** Shows losses of beacons and other structure messages, too. */
  showLosses(lossesShown: boolean): void {
    this.lossesShown = lossesShown
    this.show(this.shownMessages)
  }

  select(wanted: Selection): void {
    const selection = this.isRemoved(wanted) ? null : wanted
    this.selection = selection
    const id = selection && 'node' in selection ? (this.world.ids[selection.node] ?? null) : null
    if (this.inspect && this.inspect.node !== id) this.inspect = null
    this.send({ type: 'select', node: id, channel: this.channel })
  }

  /** Returns whether a node or link was removed. A link whose nodes are merely out of range still exists. */
  private isRemoved(target: Selection): boolean {
    if (!target) return false
    const { world, state } = this.model
    if ('node' in target) return world.removed?.has(target.node) ?? false
    if (!((state.link[target.link] ?? 0) & LINK.away)) return false
    const ends = [world.from[target.link]!, world.to[target.link]!]
    return (
      ends.some((node) => this.isRemoved({ node })) ||
      this.events.some(
        (e) => changeOf(e) === 'removes' && e.link?.every((id) => ends.includes(this.indexOf(id))),
      )
    )
  }

  private deselectRemoved(): void {
    if (this.isRemoved(this.selection)) this.select(null)
  }

  chooseChannel(channel: string | null): void {
    this.channel = channel
    this.select(this.selection)
  }

  /** Whether the protocol offers this service. */
  offers(service: Protocol['services'][number]): boolean {
    return this.protocol?.services.includes(service) ?? false
  }

  /** Whether the protocol builds this overlay, such as a tree or ring. */
  builds(overlay: string): boolean {
    return this.protocol?.overlays[overlay] !== undefined
  }

  /** Name of the first message with this shape; null: none. */
  messageOf(shape: MessageKind['shape']): string | null {
    return this.protocol?.messages.find((m) => m.shape === shape)?.name ?? null
  }

  name(id: string): string {
    return this.world.names[this.indexOf(id)] ?? id
  }

  indexOf(id: string): number {
    return this.index.get(id) ?? -1
  }

  /** The channel, or the attributes in words, that commands are about. */
  defaultChannel(): string {
    return this.channel ?? this.topics[0] ?? 'news'
  }

  /** The fields that commands about this channel or these attributes have. */
  topic(words = this.defaultChannel()): Topic {
    if (!this.protocol?.by_content) return { channel: words }
    const planned = this.events.find((event) => inWords(event) === words)
    if (planned?.channel !== undefined) return { channel: words }
    return planned?.content ? { content: planned.content } : parseTopic(words)
  }

  /** Sends a message to the server. Returns false if there is no connection. */
  send(message: ClientMessage): boolean {
    return this.socket?.send(message) ?? false
  }

  // ── What the server says ──────────────────────────────────────────────────────────────────────

  /** Replaces the whole state by the server's welcome message. `again` means a reconnection to the same session. */
  private welcome(message: Welcome, again: boolean): void {
    this.session = message.session
    this.scenario = asScenario(message.scenario)
    this.protocol = message.protocol
    this.automatic = message.automatic
    this.#defaults = message.defaults
    this.layerSteps = message.layer_steps ?? []
    this.timeScale = this.measures.deliveryRatio.timeScale = message.time_scale
    this.hopScale = message.hop_scale
    this.workloadNodes = message.workload_nodes
    this.hasAirTime = message.has_air_time
    this.real = message.real_commands ?? null
    this.kinds = message.protocol.messages.map(({ name, shape }) => ({
      name,
      shape: shape === 'local' ? 'structure' : shape,
    }))
    this.model.columns = message.columns
    this.model.curves = createCurves(message.layers)
    clearFlights(this.model.flights)
    this.airs = []
    this.intervals = []
    this.routes = null
    this.awaitsDeferred = false
    this.publications = message.publications.slice(-MOST_PUBLICATIONS)
    this.measures.jump(message.publications)
    if (!again) this.attachments.forget()
    const { selection, world } = this
    this.setWorld(message.world, !again)
    const link = selection && 'link' in selection ? sameLink(selection.link, world, this.world) : -1
    if (link >= 0) this.selection = { link }
    for (const publication of message.publications)
      this.attachments.note(publication, (id) => this.indexOf(id))
    this.state = message.run
    this.history(message.history)
    this.welcomed = true
    for (const viewer of this.viewers) {
      viewer.forget?.()
      viewer.world?.()
      viewer.history?.()
      viewer.marks?.()
    }
    this.restoreDeliveries()
    if (this.selection || this.channel) this.select(this.selection)
    if (!again) this.lossesShown = !radioFacts(radioOf(this.effective)).is_lossless
    const isWanted = Object.values(this.wanted).some(Boolean)
    if (this.shownMessages.length || this.lossesShown || isWanted) this.show(this.shownMessages)
    this.measures.summarise()
  }

  /** Shows who has published, and who has received the latest publication, after joining late. */
  private restoreDeliveries(): void {
    this.cleared = false
    for (const publication of this.publications) this.notifyPublication(publication)
    for (const { delivered, number } of this.publications.slice(-1))
      for (const id of Object.keys(delivered)) this.notifyDelivery(this.indexOf(id), number)
  }

  private notifyPublication({ node, number, t }: Publication): void {
    for (const viewer of this.viewers) viewer.publish?.(this.indexOf(node), number, t)
  }

  private notifyDelivery(node: number, publication: number): void {
    if (node >= 0) for (const viewer of this.viewers) viewer.deliver?.(node, publication)
  }

  private setWorld(message: WorldMessage, fresh: boolean): void {
    const selected = this.node >= 0 ? (this.world.ids[this.node] ?? null) : null
    const world = toWorld(message)
    this.index = new Map(message.ids.map((id, v) => [id, v]))
    this.model.world = world
    this.model.state = fresh ? createState(world.n, world.m) : carryOver(this.model.state, world.n, world.m)
    this.model.frame = -1
    this.model.state.structural = structuralLayers(this.model.curves.layers, this.protocol)
    this.world = world
    if (selected !== null) {
      const node = this.indexOf(selected)
      this.selection = node < 0 || world.removed?.has(node) ? null : { node }
    } else if (this.selection && 'link' in this.selection) this.selection = null
    this.hovered = null
  }

  private history(message: History): void {
    this.#named = message.named
    this.effects = message.effects
    this.#inVain = message.effects.filter(({ has_effect }) => !has_effect)
    this.attachments.restore(message.attached, this.present)
    this.measures.restore(message)
  }

  private setEvents(events: ScenarioEvent[]): void {
    if (this.scenario) this.scenario = { ...this.scenario, events }
    this.deselectRemoved()
  }

  private receive(message: ServerMessage): void {
    switch (message.type) {
      case 'run':
        if (message.jumps !== this.state?.jumps) this.jumped(message)
        this.state = message
        return
      case 'world':
        this.setWorld(message, false)
        for (const viewer of this.viewers) viewer.world?.()
        if (!this.cleared) this.restoreDeliveries()
        return
      case 'history':
        this.history(message)
        for (const viewer of this.viewers) viewer.history?.()
        return this.measures.summarise()
      case 'document':
        this.setEvents([...this.#written.slice(0, message.common), ...message.events.map(asEvent)])
        return this.measures.replay()
      case 'automatic':
        this.automatic = { ...this.automatic, ...message.values }
        return
      case 'compared':
        if (this.scenario) this.scenario = { ...this.scenario, compare: message.runs.map((r) => r.variant) }
        return
      case 'event':
        return this.receiveEvent(message)
      case 'publication':
        return this.receivePublication(message)
      case 'air':
        this.airs = withNews(this.airs, message)
        return
      case 'intervals':
        this.intervals = withIntervals(this.intervals, message)
        return
      case 'routes':
        this.routes = message
        return
      case 'deferred':
        this.awaitsDeferred = message.left > 0 && this.send({ type: 'more' })
        return
      case 'log':
        return this.measures.addLines(message.lines)
      case 'inspect':
        if (message.node === this.world.ids[this.node]) this.inspect = message
        return
      case 'previewed':
        this.previewed = message
        return
      case 'radio-use':
        if (this.counts) this.radioUse = message
        return
      default:
    }
  }

  /** Clears messages and publications after a jump in time. The server then sends those of the new moment. */
  private jumped({ t }: RunState): void {
    this.model.state.t = t
    clearFlights(this.model.flights)
    this.publications = []
    this.airs = []
    this.intervals = []
    this.routes = null
    this.measures.jump()
    this.cleared = true
    for (const viewer of this.viewers) viewer.forget?.()
  }

  private receiveEvent({ index, by, event: plain, named, effect }: EventMessage): void {
    const event = asEvent(named ?? plain)
    if (named && index !== null) this.#named = { ...this.#named, [index]: named }
    if (effect) this.effects = [...this.effects.slice(1 - MOST_EFFECTS), effect]
    if (effect?.has_effect === false && effect.index !== null) this.#inVain = [...this.#inVain, effect]
    if (by === 'owner' && index !== null) {
      const known = this.events[index]
      this.setEvents(this.#written.toSpliced(index, known && same(known, event) ? 1 : 0, asEvent(plain)))
    }
    if (effect) previewEffect(this.model.state, effect, this)
    this.measures.addEvent(event, by === 'scenario')
  }

  private receivePublication(message: Publication): void {
    this.measures.addPublication(message)
    if (!this.looksBack) this.attachments.note(message, (id) => this.indexOf(id))
    const list = this.publications
    const at = list.findIndex((p) => p.number === message.number)
    if (at >= 0) this.publications = list.with(at, message)
    else if (message.number > (list.at(-1)?.number ?? 0)) {
      this.publications = [...list, message].slice(-MOST_PUBLICATIONS)
      this.notifyPublication(message)
    }
  }

  /** Applies a binary frame to the model, and notifies the viewers of its deliveries. */
  private frame(frame: Frame): void {
    const { deliveries } = frame
    // In the past, the curves have the samples already.
    apply(this.looksBack ? { ...frame, samples: null } : frame, this.model)
    this.deselectRemoved()
    if (this.builds('brokers')) this.attachments.follow(this.model.state)
    this.measures.addFrame(frame)
    if (this.cleared && frame.full) this.restoreDeliveries()
    deliveries?.node.forEach((node, i) => this.notifyDelivery(node, deliveries.publication[i] ?? -1))
  }

  /** Called with every animation frame; `wall` in seconds. */
  tick(wall: number): void {
    this.measures.tick(wall)
  }
}

/** Returns whether two events have the same command, time, node and channel. */
function same(a: ScenarioEvent, b: ScenarioEvent): boolean {
  return a.do === b.do && a.t === b.t && a.node === b.node && a.channel === b.channel
}

/** The first track of the session. Commands act on it, and compared runs follow it. */
export const run = new Run()
