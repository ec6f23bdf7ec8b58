/**
 * The run on the page.
 *
 * `model` holds typed arrays for the pictures. Frames write into them about twenty times a second; they are not
 * reactive. The `$state` fields hold small summaries for the panels, updated at most ten times a second.
 */
import { untrack } from 'svelte'
import { OVERLAYS } from '../canvas/overlay/overlays'
import { Attachments } from './attachments'
import { PendingCommands } from './pendingCommands'
import type { Outcome } from './pendingCommands'
import { FrameError, addSample, apply, decode } from '../wire/frames'
import type { Model } from '../wire/frames'
import { clearFlights, createCurves, createFlights, createState } from './model'
import type { Curves, Mark, MessageKind, World } from './model'
import { commandLines, withLines } from '../inspector/eventLog'
import type { LogLine } from '../inspector/eventLog'
import { divideLayers, followHealing } from './measures/healing'
import { movesUntil } from '../setup/mobility'
import { radioOf } from '../setup/radios'
import { ReplayClock } from './replay'
import { DeliveryRatio } from './measures/deliveryRatio'
import { Seeking, neighbour, rightSince, timesOf } from '../playback/past'
import type { Target } from '../playback/past'
import type { DeliveryCounts } from './measures/deliveryRatio'
import { causeOf, previewEvent, marksUntil, replayStopwatch } from './measures/history'
import { asEvent, asScenario } from './scenario'
import type { Scenario, ScenarioEvent, Variant } from './scenario'
import { Socket } from '../wire/socket'
import type { Link } from '../wire/socket'
import { PresenterMap } from './presenterMap.svelte'
import { Stopwatch } from './measures/stopwatch'
import { summarise } from './measures/summary'
import { inWords, parseTopic, topicsOf } from '../commands/topics'
import type { Topic } from '../commands/topics'
import type { Summary } from './measures/summary'
import { carryOver, emptyWorld, toWorld } from './network'
import type {
  Branches,
  ComparedInfo,
  Created,
  EventMessage,
  History,
  Inspect,
  Poll,
  Problem,
  Protocol,
  Publication,
  RunState,
  ServerMessage,
  SharedMoment,
  Step,
  Until,
  Welcome,
  World as WorldMessage,
} from '../wire/messages.gen'

/** Called when the model changes. */
export interface Viewer {
  world?(): void
  /** Curves or marks were replaced. */
  history?(): void
  marks?(): void
  /** Time went back: forget paths and deliveries. */
  forget?(): void
  deliver?(node: number, publication: number): void
}

/** What stands beside a lane of the time line. */
export type Lane = Summary['layers'][number]

export type Selection = { node: number } | { link: number } | null

const MOST_PUBLICATIONS = 60
const FLIGHTS = 24_000
const SUMMARY_MS = 100

export class Run {
  readonly model: Model = {
    world: emptyWorld,
    state: createState(0, 0),
    flights: createFlights(FLIGHTS),
    curves: createCurves([]),
    columns: [],
    frame: -1,
  }
  readonly clock = new ReplayClock(matchMedia('(prefers-reduced-motion: reduce)').matches)
  kinds: MessageKind[] = []
  marks: Mark[] = []
  readonly deliveryRatio = new DeliveryRatio()
  readonly attachments = new Attachments()
  private stopwatch = new Stopwatch()
  private readonly viewers = new Set<Viewer>()
  private socket: Socket | null = null
  private readonly pending = new PendingCommands()
  private index = new Map<string, number>()
  private newLines: LogLine[] = []
  private partsSince: (number | null)[] = []
  private lastSummary = 0
  private summaryStale = false
  /** Time of the latest event, which may be later than the latest frame. */
  private latestEvent = 0
  /** Update the marks with the next summary. */
  private marksStale = false
  /** The pictures have forgotten who got the latest publication. */
  private cleared = false
  /** Wrong variables by layer at the moment of the past that is shown. */
  private wrongThen: number[] = []
  private readonly seeking = new Seeking((t) => this.send({ type: 'seek', t }))
  readonly presenterMap = new PresenterMap((message) => this.send(message))

  link = $state.raw<Link>({ state: 'connecting' })
  welcomed = $state(false)
  session = $state('')
  token = $state<string | null>(null)
  role = $state<'owner' | 'watcher'>('owner')
  engine = $state('')
  note = $state<string | null>(null)
  /** The time at which the server found the run after it had been killed; null: all is there. */
  setBack = $state<number | null>(null)
  expected = $state<string | null>(null)
  /** What the link of this run is about, until the user has dismissed it. */
  moment = $state.raw<SharedMoment | null>(null)
  scenario = $state.raw<Scenario | null>(null)
  protocol = $state.raw<Protocol | null>(null)
  world = $state.raw<World>(emptyWorld)
  components = $state.raw<number[]>([])
  state = $state.raw<RunState | null>(null)
  summary = $state.raw<Summary | null>(null)
  /** Deliveries of the last minute, or why there are none. */
  delivery = $state.raw<DeliveryCounts | string>('no publication')
  private lines = $state.raw<LogLine[]>([])
  branches = $state.raw<Branches>({ type: 'branches', id: 0, name: '', others: [] })
  /** The runs that the server plays beside this one. */
  compared = $state.raw<ComparedInfo[]>([])
  /** Lanes of the time line for all of them, instead of the layers of this run. */
  lanes = $state.raw<{ curves: Curves; labels: () => Lane[] } | null>(null)
  /** Where they first differ from it, for the time line. */
  difference = $state.raw<Mark | null>(null)
  publications = $state.raw<Publication[]>([])
  inspect = $state.raw<Inspect | null>(null)
  selection = $state.raw<Selection>(null)
  hovered = $state.raw<Selection>(null)
  channel = $state<string | null>(null)
  /** The publication whose path is shown; null: the latest. */
  shownPublication = $state<number | null>(null)
  shownMessages = $state.raw<string[]>([])
  lossesShown = $state(false)
  /** Where the owner points, in the network's coordinates. */
  spotlight = $state.raw<{ x: number; y: number } | null>(null)
  /** The presenter's question to all watchers. */
  poll = $state.raw<Poll | null>(null)
  /** The run was changed, so it is no longer the one of its link. */
  diverged = $state(false)

  /** The session shows a moment of the past. */
  readonly looksBack = $derived(this.state !== null && this.state.present !== null)
  /** How far the run is. */
  readonly present = $derived(this.state?.present ?? this.state?.t ?? 0)
  /** What had happened by the moment shown. */
  readonly log = $derived.by(() => {
    const t = this.state?.t ?? 0
    return this.looksBack ? this.lines.filter((line) => line.t <= t) : this.lines
  })
  /** A hidden fault has yet to be found, so nothing says which nodes are wrong. */
  readonly hunting = $derived(this.state?.hunt?.state === 'open')
  readonly owner = $derived(this.role === 'owner')
  readonly live = $derived(this.link.state === 'live')
  readonly topics = $derived(
    topicsOf(this.world.channels, this.scenario?.events ?? [], this.protocol?.by_content ?? false),
  )
  readonly node = $derived(this.selection && 'node' in this.selection ? this.selection.node : -1)

  /** Connects to a session, and closes the one before. */
  open(session: Pick<Created, 'id'> & { token: string | null }): void {
    this.close()
    this.session = session.id
    this.token = session.token
    this.diverged = false
    this.socket = new Socket(`/ws/${encodeURIComponent(session.id)}`, session.token, {
      welcome: (message) => this.welcome(message),
      message: (message) => this.receive(message),
      frame: (bytes) => this.frame(bytes),
      link: (link) => {
        this.link = link
        if (link.state !== 'live') this.pending.refuseAll()
      },
    })
  }

  close(): void {
    this.socket?.close()
    this.socket = null
    this.pending.refuseAll()
    this.welcomed = false
    this.selection = this.hovered = this.inspect = this.poll = null
    this.channel = this.shownPublication = null
    this.shownMessages = []
    this.compared = []
  }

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

  play(): void {
    this.send({ type: 'play' })
  }
  pause(): void {
    this.send({ type: 'pause' })
  }
  toggle(): void {
    if (this.state?.playing) this.pause()
    else this.play()
  }
  /** Plays until this happens: see docs/wire.md. `name`: of the layer, or the id of the node; `t`: the virtual time. */
  playUntil(what: Until['what'], name = '', t = 0): void {
    this.send({ type: 'until', what, name, t })
  }
  step(what: Step['what'], back = false): void {
    this.send({ type: 'step', what, back })
  }
  /** Shows another moment to everybody; null: the present. */
  seek(t: number | null): void {
    this.seeking.to(t === null ? null : Math.max(0, t))
  }
  /** Shows the moment some seconds earlier or later. */
  skip(seconds: number): void {
    this.seek((this.state?.t ?? 0) + seconds)
  }
  /** Shows the previous (-1) or next (1) fault, publication or publication that missed somebody; false: none. */
  jump(target: Target, way: -1 | 1): boolean {
    const t = neighbour(
      timesOf(target, this.marks, this.deliveryRatio.settled(this.present)),
      this.state?.t ?? 0,
      way,
    )
    if (t !== null) this.seek(t)
    return t !== null
  }
  speed(value: number): void {
    this.send({ type: 'speed', value })
  }
  retry(): void {
    this.socket?.retryNow()
  }
  show(messages: string[]): void {
    this.shownMessages = messages
    this.send({ type: 'show', messages, losses: this.lossesShown })
  }
  /** Shows losses of beacons and other structure messages, too. */
  showLosses(lossesShown: boolean): void {
    this.lossesShown = lossesShown
    this.show(this.shownMessages)
  }

  /** Lights up a place for everybody; null: none. */
  point(at: { x: number; y: number } | null): void {
    this.spotlight = at
    if (this.owner) this.send({ type: 'point', x: at?.x ?? null, y: at?.y ?? null })
  }

  /** Applies a scenario event at the current virtual time. */
  command(event: ScenarioEvent): Promise<Outcome> {
    return this.ask((ref) => ({ type: 'command', ref, event: { ...event } }))
  }

  /** Leads to another branch of the run: see docs/wire.md. */
  go(type: 'undo' | 'redo' | 'fork'): Promise<Outcome> {
    return this.ask((ref) => ({ type, ref }))
  }

  /** Plays these runs beside this one, and no others. */
  compare(runs: Variant[]): Promise<Outcome> {
    return this.ask((ref) => ({ type: 'compare', ref, runs: runs.map((variant) => ({ ...variant })) }))
  }

  switchTo(branch: number): Promise<Outcome> {
    return this.ask((ref) => ({ type: 'switch', ref, branch }))
  }
  rename(branch: number, name: string): void {
    this.send({ type: 'rename', branch, name })
  }
  deleteBranch(branch: number): void {
    this.send({ type: 'delete', branch })
  }

  select(selection: Selection): void {
    this.selection = selection
    const id = selection && 'node' in selection ? (this.world.ids[selection.node] ?? null) : null
    if (this.inspect && this.inspect.node !== id) this.inspect = null
    this.send({ type: 'select', node: id, channel: this.channel })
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
    const planned = this.scenario?.events?.find((event) => inWords(event) === words)
    if (planned?.channel !== undefined) return { channel: words }
    return planned?.content ? { content: planned.content } : parseTopic(words)
  }

  /** false: there is no connection. */
  send(message: Parameters<Socket['send']>[0]): boolean {
    return this.socket?.send(message) ?? false
  }

  private ask(message: (ref: number) => Parameters<Socket['send']>[0]): Promise<Outcome> {
    return this.pending.ask((ref) => this.send(message(ref)))
  }

  /** Called with errors that answer no command. */
  onError: (problem: Problem) => void = () => undefined

  /** Called when the presenter has gone on in another session. */
  onLed: (session: string) => void = () => undefined

  // ── What the server says ──────────────────────────────────────────────────────────────────────

  private welcome(message: Welcome): void {
    const again = this.welcomed && this.session === message.session
    this.session = message.session
    this.role = message.role
    this.engine = message.engine
    this.note = message.note
    this.setBack = message.set_back
    this.expected = message.expected_digest
    if (!again) this.moment = message.moment
    this.poll = null
    this.presenterMap.connected(again)
    this.diverged = message.run.undoable > 0
    this.scenario = asScenario(message.scenario)
    this.protocol = message.protocol
    this.kinds = message.protocol.messages.map(({ name, shape }) => ({
      name,
      shape: shape === 'local' ? 'structure' : shape,
    }))
    this.model.columns = message.columns
    this.model.curves = createCurves(message.layers)
    clearFlights(this.model.flights)
    this.branches = message.branches
    this.compared = message.compared
    this.publications = message.publications.slice(-MOST_PUBLICATIONS)
    if (!again) this.attachments.forget()
    this.setWorld(message.world, !again)
    for (const publication of message.publications)
      this.attachments.note(publication, (id) => this.indexOf(id))
    this.setRun(message.run)
    this.clock.jump(message.run.t, now())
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
    if (!again) this.lossesShown = radioOf(this.scenario).kind !== 'ideal'
    if (this.shownMessages.length || this.lossesShown) this.show(this.shownMessages)
    this.summarise()
  }

  /** Shows who has received the latest publication, after joining late. */
  private restoreDeliveries(): void {
    this.cleared = false
    for (const publication of this.publications.slice(-1))
      for (const id of Object.keys(publication.delivered))
        this.notifyDelivery(this.indexOf(id), publication.number)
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
    Object.assign(this.model.state.healing, divideLayers(this.model.curves.layers, this.protocol))
    this.world = world
    this.components = message.components
    if (selected !== null) {
      const node = this.indexOf(selected)
      this.selection = node < 0 || world.removed?.has(node) ? null : { node }
    } else if (this.selection && 'link' in this.selection) this.selection = null
    this.hovered = null
  }

  private setRun(state: RunState): void {
    this.state = state
    if (state.replaying === null) this.seeking.arrived()
    this.clock.run(state.playing, state.speed)
  }

  private history(message: History): void {
    const { curves } = this.model
    this.attachments.restore(message.attached, this.present)
    curves.size = 0
    this.latestEvent = 0
    curves.since = curves.layers.map(() => null)
    this.partsSince = []
    const wrong = new Int32Array(curves.layers.length)
    message.t.forEach((t, i) => {
      for (let layer = 0; layer < wrong.length; layer++) wrong[layer] = message.wrong[layer]?.[i] ?? 0
      addSample(curves, t, wrong)
    })
    this.deliveryRatio.restart(message.publications)
    message.since.forEach((since, layer) => (curves.since[layer] = since))
    this.newLines = []
    this.lines = withLines(
      [],
      [...message.log, ...commandLines(this.scenario?.events ?? [], this.present, this)],
    )
    this.replayHistory()
  }

  /** Rebuilds the stopwatch and the marks. */
  private replayHistory(): void {
    this.stopwatch = this.stopwatchAt(this.present)
    this.updateMarks()
  }

  private stopwatchAt(t: number): Stopwatch {
    const { model, scenario } = this
    return replayStopwatch(model.curves, scenario?.events ?? [], t, this, movesUntil(scenario))
  }

  /** The stopwatch as it stood at the moment shown. */
  private shownStopwatch(): Stopwatch {
    return this.looksBack ? this.stopwatchAt(this.model.state.t) : this.stopwatch
  }

  private setEvents(events: ScenarioEvent[]): void {
    if (this.scenario) this.scenario = { ...this.scenario, events }
    this.replayHistory()
    this.summaryStale = true
  }

  private updateMarks(): void {
    this.marksStale = false
    const until = Math.max(this.present, this.model.state.t, this.latestEvent)
    this.marks = marksUntil(this.scenario?.events ?? [], until, this)
    for (const viewer of this.viewers) viewer.marks?.()
  }

  private receive(message: ServerMessage): void {
    switch (message.type) {
      case 'run':
        if (message.jumps !== this.state?.jumps) this.jumped(message)
        return this.setRun(message)
      case 'world':
        this.setWorld(message, false)
        for (const viewer of this.viewers) viewer.world?.()
        return
      case 'history':
        this.history(message)
        for (const viewer of this.viewers) viewer.history?.()
        return this.summarise()
      case 'document':
        return this.setEvents([
          ...(this.scenario?.events ?? []).slice(0, message.common),
          ...message.events.map(asEvent),
        ])
      case 'branches':
        this.branches = message
        return
      case 'compared':
        this.compared = message.runs
        if (this.scenario) this.scenario = { ...this.scenario, compare: message.runs.map((r) => r.variant) }
        return
      case 'event':
        return this.receiveEvent(message)
      case 'publication':
        return this.receivePublication(message)
      case 'pointed':
        this.spotlight = message.x === null || message.y === null ? null : { x: message.x, y: message.y }
        return
      case 'looked':
        return this.presenterMap.receive(message)
      case 'led':
        return this.onLed(message.session)
      case 'polled':
        this.poll = message.poll
        return
      case 'log':
        this.newLines.push(...message.lines)
        this.summaryStale = true
        return
      case 'inspect':
        if (message.node === this.world.ids[this.node]) this.inspect = message
        return
      case 'done':
        this.pending.answer(message.ref, { ok: true, index: message.index })
        return
      case 'error': {
        const problem: Problem = { ...message }
        if (message.path === 'seek') this.seeking.arrived()
        if (!this.pending.answer(message.ref, { ok: false, problem })) this.onError(problem)
        return
      }
      default:
    }
  }

  /** Another moment is shown; what it looks like follows. */
  private jumped({ t }: RunState): void {
    this.model.state.t = t
    this.model.state.healing.since = NaN // who has learned what before is not known
    clearFlights(this.model.flights)
    this.clock.jump(t, now())
    this.publications = []
    this.partsSince = []
    this.cleared = true
    for (const viewer of this.viewers) viewer.forget?.()
  }

  private receiveEvent({ index, by, event: plain }: EventMessage): void {
    const events = [...(this.scenario?.events ?? [])]
    const event = asEvent(plain)
    if (by === 'owner' && index !== null) {
      events.splice(index, events[index] && same(events[index], event) ? 1 : 0, event)
      if (this.scenario) this.scenario = { ...this.scenario, events }
      this.diverged = true
    }
    previewEvent(this.model.state, event, this)
    this.stopwatch.cause(causeOf(event, this))
    this.latestEvent = event.t ?? 0
    // What was published has a line of its own, which says for how many.
    if (event.do !== 'publish') {
      const node = this.indexOf(event.node ?? event.id ?? '')
      this.newLines.push({ kind: 'command', t: this.latestEvent, node, event })
    }
    this.marksStale = this.summaryStale = true
  }

  private receivePublication(message: Publication): void {
    if (!this.looksBack) {
      this.deliveryRatio.note(message)
      this.attachments.note(message, (id) => this.indexOf(id))
    }
    const list = this.publications
    const at = list.findIndex((p) => p.number === message.number)
    if (at >= 0) this.publications = list.with(at, message)
    else this.publications = [...list, message].slice(-MOST_PUBLICATIONS)
  }

  private frame(bytes: ArrayBuffer): void {
    try {
      const frame = decode(bytes)
      if (this.looksBack && frame.samples) {
        // The curves know them already.
        const { layers, t, wrong } = frame.samples
        this.wrongThen = Array.from({ length: layers }, (_, layer) => wrong[(layer + 1) * t.length - 1] ?? 0)
        frame.samples = null
      }
      apply(frame, this.model)
      if (this.builds('brokers')) this.attachments.follow(this.model.state)
      if (frame.samples) this.watchSamples(frame.samples)
      followHealing(this.model.state, this.shownStopwatch().read().start)
      if (this.cleared && frame.full) this.restoreDeliveries()
      const { deliveries } = frame
      deliveries?.node.forEach((node, i) => this.notifyDelivery(node, deliveries.publication[i] ?? -1))
      this.clock.reach(frame.t, now())
      this.summaryStale = true
    } catch (error) {
      if (!(error instanceof FrameError)) throw error
      this.socket?.restart(error.message)
    }
  }

  private watchSamples(samples: { layers: number; t: Float64Array; wrong: Int32Array }): void {
    const k = samples.t.length
    for (let i = 0; i < k; i++) {
      let wrong = false
      for (let layer = 0; layer < samples.layers; layer++) wrong ||= samples.wrong[layer * k + i] !== 0
      this.stopwatch.sample(samples.t[i] ?? 0, wrong)
    }
  }

  // ── Summaries ─────────────────────────────────────────────────────────────────────────────────

  /** Called with every animation frame. Returns the virtual time to draw. */
  tick(wall: number): number {
    if (this.summaryStale && wall * 1000 - this.lastSummary >= SUMMARY_MS) {
      this.lastSummary = wall * 1000
      this.summarise()
    }
    return this.clock.tick(wall)
  }

  private summarise(): void {
    this.summaryStale = false
    if (this.marksStale) this.updateMarks()
    this.delivery = this.deliveryRatio.at(this.model.state.t) ?? this.deliveryRatio.why(this.model.state.t)
    const { curves, state } = this.model
    const then = this.looksBack
      ? this.wrongThen.map((wrong, layer) => ({
          wrong,
          since: wrong ? null : rightSince(curves, layer, state.t),
        }))
      : undefined
    this.summary = summarise(
      this.model,
      this.protocol?.layers ?? [],
      this.partsSince,
      this.shownStopwatch().read(),
      then,
    )
    if (this.newLines.length) {
      this.lines = withLines(this.lines, this.newLines)
      this.newLines = []
    }
  }
}

/** What the protocol builds and the page can draw; the first that suits the network is shown. */
export const overlayOf = ({ protocol, summary }: Run): string | undefined =>
  Object.entries(OVERLAYS).find(
    ([name, { suits }]) => protocol?.overlays[name] && (!summary || !suits || suits(summary)),
  )?.[0]

const now = (): number => performance.now() / 1000

function same(a: ScenarioEvent, b: ScenarioEvent): boolean {
  return a.do === b.do && a.t === b.t && a.node === b.node && a.channel === b.channel
}

export const run = new Run()
