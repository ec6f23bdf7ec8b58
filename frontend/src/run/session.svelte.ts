/**
 * Holds the state that all tracks share: the clock, the role, the branches and the audience. It travels on the connection
 * of the first track, `run`.
 */
import { Seeking, neighbour, timesOf, type Target } from './past'
import type {
  Branches,
  ClientMessage,
  ComparedInfo,
  Find,
  Poll,
  Problem,
  RunState,
  ServerMessage,
  SharedMoment,
  ShownStep,
  Step,
  Until,
  Welcome,
} from '../wire/messages.gen'
import { unconfirmed } from '../wire/recovery'
import type { Glyph } from './symbols'
import type { Summary } from './measures/summary'
import type { Curves, Mark } from './model'
import { isDropped, keepDropped, keepPoll, reopening } from './ownPoll'
import { OwnVote } from './ownVote.svelte'
import { effectOf } from './commands'
import { once } from './oneCommand'
import { PendingCommands, type Outcome } from './pendingCommands'
import { PresenterMap } from './presenterMap.svelte'
import { ReplayClock } from './replay'
import { run, type TrackAddress } from './run.svelte'
import type { ScenarioEvent, Variant } from './scenario'

/** The label beside a lane of the timeline. */
export type Lane = Omit<Summary['layers'][number], 'sign'> & { sign: Glyph; meaning?: string }

const now = (): number => performance.now() / 1000

/** A point in the network's coordinates, and the id of the node there, if any. */
export interface Spotlight {
  x: number
  y: number
  node: string | null
}

class Session {
  readonly clock = new ReplayClock(matchMedia('(prefers-reduced-motion: reduce)').matches)
  readonly presenterMap: PresenterMap = new PresenterMap(
    (message) => run.send(message),
    () => this.owner && !run.edited,
  )
  private readonly pending = new PendingCommands()
  readonly ownVote = new OwnVote((vote) => {
    const ref = this.pending.newRef()
    run.send({ ...vote, ref })
    return ref
  })
  private readonly seeking = new Seeking(
    (t) => run.send({ type: 'seek', t }),
    () => this.shown,
  )
  /** From the latest state, which `run` gets after the session. */
  private shown = { present: 0, jumps: 0 }
  /** The session that the presenter has gone on in, until this viewer follows. */
  private ledTo: string | null = null

  token = $state<string | null>(null)
  /** Whether this viewer controls the session. */
  owner = $state(true)
  engine = $state('')
  /** The time at which the server found the run after it had been killed; null: all is there. */
  setBack = $state<number | null>(null)
  expected = $state<string | null>(null)
  /** What the link of this run is about, until the user has dismissed it. */
  moment = $state.raw<SharedMoment | null>(null)
  branches = $state.raw<Branches>({ type: 'branches', id: 0, name: '', others: [] })
  /** The runs that the server simulates beside the main run. */
  compared = $state.raw<ComparedInfo[]>([])
  /** The timeline's lanes for the compared runs, which replace the lanes for the layers of the main run. */
  lanes = $state.raw<Curves | null>(null)
  /** The timeline's mark at the first difference between the compared runs. */
  difference = $state.raw<Mark | null>(null)
  /** Where the owner points, in the network's coordinates. */
  spotlight = $state.raw<Spotlight | null>(null)
  /** The presenter's question to the audience. */
  poll = $state.raw<Poll | null>(null)
  /** The presenter has asked to remove the poll, and the server has not answered yet. */
  removesPoll = $state(false)
  /** The run was changed, so it is no longer the one of its link. */
  diverged = $state(false)
  /** The events of the document from this index on are commands of the owner. */
  firstOwn = $state(0)
  /** How many commands of this page have taken effect. */
  commandsGiven = $state(0)
  /** When the latest of these commands was sent, as `performance.now()`. */
  commandSentAt = -Infinity
  /**
   * Set while the editor shows other code than the run executes. `run` starts the scenario again with that code. `load`
   * repeats the run with it up to the moment shown, and returns false if that fails.
   */
  otherCode = $state.raw<{ run(): void; load(): Promise<boolean> } | null>(null)
  /** Set while the Code view is open: goes to the previous or the next rule, and returns false if there is none. */
  stepRule = $state.raw<((back: boolean) => Promise<boolean>) | null>(null)

  /** Set while a lesson's step waits to be run. It runs the step, and stops at its end. */
  runsStep: (() => void) | null = null
  /** Set while an exercise is open: returns from a counterexample to the exercise's network. */
  leaveCounterexample: (() => void) | null = null

  /** Set while *Why?* has rewound the run, when a command would start a branch: the answer to every change. */
  editRefusal: Problem | null = null

  /** Called with errors that answer no command. `attempt` names the actions that were not confirmed. */
  onError: (problem: Problem, attempt?: string) => void = () => undefined
  /** Called when the presenter has gone on in another session. */
  onLed: (session: string) => void = () => undefined
  /** Called with the link that was asked for. */
  onLinked: (fragment: string) => void = () => undefined

  /** Whether the poll is answered by a click on the map. */
  get asksForPlace(): boolean {
    return this.poll !== null && this.poll.asked.about !== 'option'
  }

  /** For a viewer: the step of a lesson that the presenter shows. */
  get followedStep(): ShownStep | null {
    return this.owner ? null : this.presenterMap.seen.lesson
  }

  /** Connects to a session, and closes the one before. */
  open(address: TrackAddress): void {
    this.close()
    this.token = address.token
    this.diverged = false
    run.open(address, {
      welcome: (message, again) => this.welcome(message, again),
      message: (message) => {
        this.receive(message)
        this.followLead()
      },
      frame: (t) => this.clock.reach(t, now()),
      disconnected: () => this.pending.refuseAll(),
      unconfirmed: (actions) => this.onError(unconfirmed, actions.join(', ')),
    })
  }

  close(): void {
    run.close()
    this.pending.refuseAll()
    this.ownVote.leave()
    this.poll = null
    this.compared = []
  }

  // ── What the user asks for ────────────────────────────────────────────────────────────────────

  play(): void {
    run.send({ type: 'play' })
  }
  pause(): void {
    run.send({ type: 'pause' })
  }
  toggle(): void {
    if (run.state?.playing) this.pause()
    else this.start()
  }
  /** Handles every *Play* button: runs the code that the user sees. */
  start(): void {
    if (this.otherCode) this.otherCode.run()
    else if (this.runsStep) this.runsStep()
    else this.play()
  }
  /** Loads the code that the editor shows, if the run executes other code, and then calls `action`. */
  withShownCode(action: () => void): void {
    if (this.otherCode) void this.otherCode.load().then((isLoaded) => isLoaded && action())
    else action()
  }
  /** Runs until this happens: see docs/wire.md. `name` is a layer's name or a node's id, and `t` the virtual time. */
  playUntil(what: Until['what'], name = '', t = 0): void {
    run.send({ type: 'until', what, name, t })
  }
  step(what: Step['what'], back = false): void {
    this.withShownCode(() => run.send({ type: 'step', what, back }))
  }
  /** Goes to the next or previous event that executes certain lines: see docs/wire.md. */
  find(query: Omit<Find, 'type' | 'ref'>): Promise<Outcome> {
    return this.ask((ref) => ({ type: 'find', ref, ...query }))
  }
  /** Shows another moment to everybody; null: the present. */
  seek(t: number | null, onArrival?: () => void): void {
    this.seeking.to(t === null ? null : Math.max(0, t), onArrival)
  }
  /** Shows the moment some seconds earlier or later. */
  skip(seconds: number): void {
    this.seeking.by(seconds, run.state?.t ?? 0)
  }
  /** Shows the previous (-1) or next (1) fault, publication or publication that missed somebody; false: none. */
  jump(target: Target, way: -1 | 1): boolean {
    const t = neighbour(
      timesOf(target, run.measures.marks, run.measures.deliveryRatio.misses()),
      run.state?.t ?? 0,
      way,
    )
    if (t !== null) this.seek(t)
    return t !== null
  }
  speed(value: number): void {
    run.send({ type: 'speed', value })
  }

  /** Shows a spotlight at these coordinates to all viewers; null removes it. */
  point(at: Spotlight | null): void {
    this.spotlight = at
    if (this.owner) run.send({ type: 'point', x: at?.x ?? null, y: at?.y ?? null, node: at?.node ?? null })
  }

  /** Shows everybody the answers of the poll, or removes it. */
  closePoll(forget = false): void {
    this.removesPoll = run.send({ type: 'close-poll', forget }) && forget
  }

  /** Hides a poll that the presenter has moved on from, and removes it as soon as the server can be reached. */
  dropPoll(): void {
    if (!this.poll || !this.owner) return
    keepDropped(this.poll)
    keepPoll(run.session, null)
    this.closePoll(true)
    this.poll = null
  }

  /** Applies a scenario event at the current virtual time. `seq`: of the message in flight that it is meant for. */
  async command(event: ScenarioEvent, seq: number | null = null): Promise<Outcome> {
    const sentAt = performance.now()
    const send = (): Promise<Outcome> =>
      this.edit((ref) => ({ type: 'command', ref, event: { ...event }, seq }))
    const outcome = await (effectOf(event) === 'none' ? send() : once({ event, seq }, send))
    if (!outcome.ok) return outcome
    this.commandSentAt = sentAt
    this.commandsGiven++
    return outcome
  }

  /** Undoes, redoes or forks, which leads to another branch of the run: see docs/wire.md. */
  go(type: 'undo' | 'redo' | 'fork'): Promise<Outcome> {
    return this.edit((ref) => ({ type, ref }))
  }

  /** Replaces the compared runs by these variants. */
  compare(runs: Variant[]): Promise<Outcome> {
    return this.ask((ref) => ({ type: 'compare', ref, runs: runs.map((variant) => ({ ...variant })) }))
  }

  switchTo(branch: number): Promise<Outcome> {
    return this.edit((ref) => ({ type: 'switch', ref, branch }))
  }
  rename(branch: number, name: string): void {
    run.send({ type: 'rename', branch, name })
  }
  deleteBranch(branch: number): void {
    run.send({ type: 'delete', branch })
  }

  /** Asks for a change of the scenario, unless changes are refused for now. */
  private edit(message: (ref: number) => ClientMessage): Promise<Outcome> {
    return this.editRefusal ? Promise.resolve({ ok: false, problem: this.editRefusal }) : this.ask(message)
  }

  /** Sends a message with a new reference number, and resolves with the server's answer. */
  private ask(message: (ref: number) => ClientMessage): Promise<Outcome> {
    this.seeking.flush()
    return this.pending.ask((ref) => run.send(message(ref)))
  }

  // ── What the server says ──────────────────────────────────────────────────────────────────────

  /**
   * Takes the role, the branches and the clock from the welcome message. `again` means a reconnection to the same
   * session.
   */
  private welcome(message: Welcome, again: boolean): void {
    this.owner = message.role === 'owner'
    this.engine = message.engine
    this.setBack = message.set_back
    this.expected = message.expected_digest
    if (!again) this.moment = message.moment
    this.setPoll(message.poll)
    if (message.poll && !this.poll) this.closePoll(true)
    this.ledTo = null
    const reopen = this.owner && reopening(message.session)
    if (reopen) run.send(reopen)
    this.ownVote.connected(message)
    this.presenterMap.connected(again)
    this.diverged = message.run.undoable > 0
    this.firstOwn = message.first_command
    this.branches = message.branches
    this.compared = message.compared
    this.seeking.forget()
    this.setClock(message.run)
    this.clock.jump(message.run.t, now())
  }

  private setPoll(poll: Poll | null): void {
    this.poll = this.owner && isDropped(poll) ? null : poll
    this.removesPoll = false
  }

  private setClock(state: RunState): void {
    this.shown = { present: state.present ?? state.t, jumps: state.jumps }
    if (state.replaying === null) this.seeking.arrived(state.jumps)
    this.clock.run(state.playing, state.hurrying ?? state.speed)
  }

  /** Follows the presenter once the vote has its reply, which only this session can give. */
  private followLead(): void {
    const { ledTo } = this
    if (ledTo === null || this.ownVote.awaitsReply) return
    this.ledTo = null
    this.onLed(ledTo)
  }

  private receive(message: ServerMessage): void {
    switch (message.type) {
      case 'run':
        if (message.jumps !== run.state?.jumps) this.clock.jump(message.t, now())
        return this.setClock(message)
      case 'branches':
        this.branches = message
        return
      case 'compared':
        this.compared = message.runs
        return
      case 'event':
        if (message.by === 'owner' && message.index !== null) this.diverged = true
        return
      case 'pointed':
        this.spotlight =
          message.x === null || message.y === null ? null : { x: message.x, y: message.y, node: message.node }
        return
      case 'looked':
        return this.presenterMap.receive(message)
      case 'linked':
        return this.onLinked(message.fragment)
      case 'led':
        this.ledTo = message.session
        return
      case 'polled':
        this.setPoll(message.poll)
        if (this.owner) keepPoll(run.session, this.poll)
        // A viewer who is about to follow the presenter has no time to read the poll.
        return this.ownVote.polled(this.ledTo === null ? message.poll : null)
      case 'voted':
        this.ownVote.receive(message)
        return
      case 'done':
        this.pending.answer(message.ref, { ok: true, index: message.index })
        return
      case 'error': {
        if (this.ownVote.receive(message)) return
        // The user has not asked for the link in the address bar. *Share* explains why a run has no link.
        if (message.ref === null && message.path === 'link') return
        const problem: Problem = { ...message }
        if (message.ref === null) this.removesPoll = false
        if (message.path === 'seek') this.seeking.arrived()
        if (!this.pending.answer(message.ref, { ok: false, problem })) this.onError(problem)
        return
      }
      default:
    }
  }
}

export const session = new Session()
