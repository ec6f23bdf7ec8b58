/** Opens runs: from links, from saved sessions, from history entries, on a first visit, and from the forms. */
import { untrack } from 'svelte'
import { ApiError, OWN_PAGE, api, asProblem, isLoopback, patiently, playsHere, tokens } from '../wire/api'
import { inPage, sharedRun } from '../wire/connection'
import { isEdited } from '../wire/diversion.svelte'
import { embedding } from '../util/embedding'
import { capitalise } from '../util/format'
import { publicPath } from '../util/rootPath'
import { whenTrue } from '../util/whenTrue.svelte'
import { within } from '../util/within'
import { NO_SLOT, isLinkFast, saveRefusal } from './copyPlace'
import { introduction } from './introduction.svelte'
import { notices } from './notices.svelte'
import { ui } from './openPanels.svelte'
import { sweepPage } from './sweepPage.svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { asScenario, type Scenario } from '../run/scenario'
import {
  addressKey,
  readAddress,
  readSavedSession,
  readWatched,
  saveSession,
  saveWatched,
  watchPath,
} from './url'
import type { Address } from './url'
import type { Afterwards } from './view'
import { afterExpiry, newRunKey, visitedRuns, type Opened, type VisitedRun } from './visitedRuns'
import { CLOSE } from '../wire/messages.gen'
import type { Created, NewSession, Problem } from '../wire/messages.gen'

/** The example of the first screen, which the server has prepared. */
const FIRST_EXAMPLE = 'psvr-ring'

/** Why no run can be shown. */
export type Obstacle =
  | { kind: 'bad-link'; title: string; problem: Problem }
  | { kind: 'other-version'; made: string; here: string; note: string; fragment: string; address: Address }
  | { kind: 'unreachable'; problem: Problem }
  | { kind: 'gone'; message: string }
  | { kind: 'needs-server' }
  | { kind: 'change'; fragment: string }

const MAX_PREVIOUS_RUNS = 10
/** How long a copy waits for the link of the run, and for its session, whose process has the lowest priority. */
const COPY_WAIT_S = { link: 20, session: 60 }

const addressOf = (from: string): Address =>
  from.startsWith('/') ? readAddress(publicPath(from), '') : readAddress('', from)

class Opening {
  obstacle = $state.raw<Obstacle | null>(null)
  /** A session is being created. */
  busy = $state(false)
  /** The example whose network is shown until the run is there. */
  still = $state<string | null>(null)
  /** The key of the run that is shown, or is being opened: see visitedRuns.ts. */
  key = $state('')
  /** The link that this run was opened from; empty: none, or the run has been changed since. */
  from = $state('')
  /** The latest link to this run, which replaces `from`; empty: none yet. runLink.svelte.ts asks for it. */
  link = $state('')
  /** What the address says should happen at the moment of its link. */
  afterwards = $state<Afterwards | null>(null)
  /** The introduction starts again as soon as its run is there. */
  introducing = $state(false)
  /** The address of the presenter's run that this tab has copied; null if it has made no copy. */
  watched = $state(readWatched())
  /** The keys of the runs that Undo goes back to, the latest last. */
  previousRuns = $state.raw<string[]>([])
  /** The run that is connected. It differs from `key` while another run is being opened. */
  shown = $state.raw<VisitedRun | null>(null)
  /** The tab was opened on the sweep page, which needs no run, so the first example has not been started. */
  isPostponed = $state(false)
  /** Play the run when it is connected again. */
  private resumePlaying = false
  /** The session that is to run up to its shared moment and pause there, once it is connected. */
  private pausesAtMoment = ''
  /** Counts the requests for a run, so that a later request overtakes an earlier one. */
  turn = 0

  get edited(): boolean {
    return run.edited && this.shown?.key === this.key
  }

  /** Whether the run is connected, and the server has replayed it to the moment that was asked for. */
  get hasArrived(): boolean {
    return this.shown?.key === this.key && run.live && run.welcomed && run.state?.replaying === null
  }

  get canCopy(): boolean {
    return !this.busy && !run.outage
  }

  isShown(key = this.key): boolean {
    return this.shown?.key === key && run.connected
  }

  /** Reacts to changes of the session and its connection. Call it while the app is set up. */
  watch(): void {
    $effect(() => {
      if (!sweepPage.sweep) untrack(() => this.openPostponed())
    })
    $effect(() => {
      if (!session.diverged) return
      untrack(() => {
        notices.clearDescription()
        // An edited run gets no new link, so nothing else would remove the link that it was opened from.
        if (this.edited) this.from = ''
      })
    })
    $effect(() => {
      const { link } = run
      if (link.state === 'live') untrack(() => this.onConnected())
      if (link.state === 'closed' && !this.busy) untrack(() => void this.onClosed(link.code, link.message))
    })
  }

  /** Overtakes all earlier requests. Returns a function that tells whether this request is still the latest. */
  private takeTurn(): () => boolean {
    const turn = ++this.turn
    this.busy = this.introducing = false
    return () => turn === this.turn
  }

  /** Makes `key` the run to be opened. Returns a function that tells whether this request is still the latest. */
  private headFor(key: string, from = ''): () => boolean {
    this.key = key
    this.from = from
    this.link = visitedRuns.get(key)?.link ?? ''
    this.obstacle = null
    this.isPostponed = false
    return this.takeTurn()
  }

  /**
   * Shows the run of a history entry: in its session, else replayed to where it was left, else from its link.
   * `ofLesson`: a lesson is shown, which opens a run of its own unless the session is still there.
   */
  async show(key: string, from: string, ofLesson = false): Promise<void> {
    const known = visitedRuns.get(key)
    const isWanted = this.headFor(key, known?.from ?? from)
    if (this.isShown() || (ofLesson && !(known?.id && run.session))) return
    // After a reload, the saved session has the newest data about the run that was shown last.
    if (known?.id && (run.session || visitedRuns.latest !== known)) this.connect(known)
    else if (known?.link && !known.id) await this.replay(known.link, known.playing ?? false)
    else await this.open(addressOf(this.from), isWanted)
  }

  /** Connects to the session of the history entry, and waits for the server. Shows no run if that session has ended. */
  async rejoin(): Promise<void> {
    const known = visitedRuns.get(this.key)
    if (!known?.id) return
    const isWanted = this.takeTurn()
    this.busy = true // It keeps `onClosed` from opening another run.
    // The session has kept running by itself, and `play` would remove its stop at the end of the step.
    this.connect({ ...known, playing: false })
    await whenTrue(() => run.live || run.link.state === 'closed')
    if (!isWanted()) return
    if (!run.live) session.close()
    this.busy = false
  }

  /** Opens the run of the address again. */
  async start(): Promise<void> {
    const address = readAddress(location.pathname, location.hash)
    this.obstacle = null
    if (address.kind === 'lesson') ui.lesson = address
    else await this.open(address, this.headFor(this.key, addressKey(address)))
  }

  /** Opens the run of an address; without one, the session of this tab, else the first example. */
  private async open(address: Address, isWanted: () => boolean): Promise<void> {
    const { key, from } = this
    const saved = readSavedSession()
    if (address.kind === 'none' && inPage) address = addressOf(`#${sharedRun()}`)
    try {
      // Edited code waits until the visitor chooses to run it.
      if (address.kind === 'change') this.obstacle = address
      else if (address.kind === 'watch' && inPage) this.obstacle = { kind: 'needs-server' }
      else if (address.kind === 'watch')
        this.connect({
          key,
          from,
          id: address.session,
          token: saved?.id === address.session ? saved.token : null,
        })
      // A reload resumes the session instead of opening its link again.
      else if (saved?.from === from) {
        const known = visitedRuns.get(key)
        const { link, opened, lesson }: Partial<VisitedRun> = known?.id === saved.id ? known : {}
        this.connect({ key, ...saved, link, opened, lesson })
      } else if (address.kind === 'link') await this.openLink(address.fragment, address, isWanted)
      else if (address.kind === 'short')
        await this.openLink((await api.stored(address.id)).fragment, address, isWanted)
      else if (sweepPage.sweep && !this.shown) this.isPostponed = true
      else await this.firstVisit(isWanted)
    } catch (error) {
      if (isWanted()) this.fail(error, address)
    }
  }

  /** Sets the obstacle that explains why an address could not be opened. */
  private fail(error: unknown, address: Address): void {
    const problem = asProblem(error)
    const away =
      error instanceof ApiError &&
      (error.status === 0 || error.status >= 502) &&
      error.problem.path !== 'sessions'
    if (away) this.obstacle = { kind: 'unreachable', problem }
    else if (problem.path === 'testbed' && address.kind === 'none') this.watchTestbed(problem)
    else {
      const title = address.kind === 'none' ? 'No run could be started' : 'This link cannot be opened'
      this.obstacle = { kind: 'bad-link', title, problem }
    }
  }

  /** Watches the testbed that a refusal names, because a server that shows a testbed has no other run. */
  private watchTestbed(refusal: Problem): void {
    introduction.chapter = null // not `end`, which would count it as seen
    this.still = null
    void this.show(newRunKey(), addressKey({ kind: 'watch', session: JSON.parse(refusal.value) as string }))
  }

  /** Opens the first example, and begins the introduction unless the web UI is embedded or shows Learn. */
  private async firstVisit(isWanted: () => boolean): Promise<void> {
    this.from = this.link = ''
    this.still = FIRST_EXAMPLE
    const again = this.introducing
    // The introduction would take the faults of a run that is still shown for the visitor's first action.
    const waits = run.session !== ''
    const introduces = (): boolean => !embedding && ui.lesson !== 'all'
    if (introduces() && !waits) introduction.begin(again)
    const created = await this.create({ example: FIRST_EXAMPLE }, isWanted)
    if (!created) return
    this.openCreated(created)
    if (introduces() && waits) introduction.begin(again)
    this.introducing = false
  }

  /**
   * Creates a session, or returns null if a later request has overtaken it, as while the server was busy. Raises
   * ApiError.
   */
  private async create(
    asked: NewSession,
    isWanted: () => boolean,
    make = api.create,
  ): Promise<Created | null> {
    try {
      const created = await make(asked, isWanted)
      const pauses = asked.play === false && this.afterwards === 'pause' && embedding?.play !== false
      if (asked.link && pauses) this.pausesAtMoment = created.id
      return isWanted() ? created : null
    } catch (error) {
      if (isWanted()) throw error
      return null
    }
  }

  /** Waits until the attempt to connect has ended. */
  settled(): Promise<void> {
    return whenTrue(() => run.link.state !== 'connecting' || !run.connected)
  }

  /** Opens the run of a link. A link from another engine version asks first. */
  private async openLink(fragment: string, address: Address, isWanted: () => boolean): Promise<void> {
    const { note, engine, end_s, lead_s, scenario } = await api.unlink(fragment)
    const here = note ? (await api.health()).version : engine
    if (!isWanted()) return
    if (note && here !== engine) {
      this.obstacle = { kind: 'other-version', made: engine, here, note, fragment, address }
      return
    }
    const t = end_s ?? 0
    const from_s = lead_s === null ? null : Math.max(0, t - lead_s)
    await this.openAsIs(fragment, address, { t, from_s, compared: asScenario(scenario).compare?.length ?? 0 })
  }

  async openAsIs(
    fragment: string,
    address: Address,
    opened?: Opened,
    play = embedding?.play ?? (this.afterwards && this.afterwards === 'play'),
  ): Promise<void> {
    try {
      const created = await this.create({ link: fragment, play }, this.takeTurn())
      if (created) this.openCreated(created, opened)
    } catch (error) {
      this.fail(error, address)
    }
  }

  /** Simulates a run again from its link. */
  private replay(link: string, play: boolean): Promise<void> {
    return this.openAsIs(link, { kind: 'none' }, undefined, play)
  }

  /** Opens the first example, whatever went wrong before. */
  startExample(): Promise<void> {
    saveSession(null)
    return this.openExample(this.headFor(newRunKey()))
  }

  /** Opens the first example if the sweep page has postponed it, and no other run has been opened since. */
  openPostponed(): void {
    if (this.isPostponed) void this.openExample(this.headFor(this.key))
  }

  /** Starts the introduction from its beginning. It gets a new run, because the user may have gone on with its last run. */
  introduce(): Promise<void> {
    introduction.end()
    const isWanted = this.headFor(newRunKey())
    this.introducing = true
    return this.openExample(isWanted)
  }

  private openExample(isWanted: () => boolean): Promise<void> {
    return this.firstVisit(isWanted).catch((error: unknown) => this.fail(error, { kind: 'none' }))
  }

  /**
   * Starts a new run from a form, which hurries through its start-up. `notice` says what changed and offers the way
   * back. Raises ApiError, and then keeps the current run.
   */
  async begin(scenario: Scenario, notice: { title: string; text: string } | null = null): Promise<void> {
    const hasBegun = await this.replace({ scenario: { ...scenario }, hurry: true })
    if (hasBegun && notice && this.previousRuns.length)
      notices.show(
        notice.title,
        notice.text,
        { label: 'Back to the previous run', run: () => this.goBack() },
        true,
      )
  }

  /**
   * Replaces the present run by a new session that `make` creates. Returns false if a later request has overtaken it.
   * Raises ApiError, and then keeps the present run.
   */
  async replace(asked: NewSession, make = api.create): Promise<boolean> {
    const isWanted = this.takeTurn()
    this.busy = true
    try {
      const created = await this.create(asked, isWanted, make)
      if (!created) return false
      this.key = newRunKey()
      this.from = this.link = ''
      ui.why = null
      this.openCreated(created)
      return true
    } finally {
      if (isWanted()) this.busy = false
    }
  }

  /** Returns to the previous run. */
  goBack(): void {
    const key = this.previousRuns.at(-1)
    if (key === undefined) return
    ui.why = null
    void this.show(key, '')
  }

  /** Follows the presenter to another session, without a new history entry. */
  follow(id: string): void {
    if (!this.isShown()) return
    ui.why = null
    this.from = addressKey({ kind: 'watch', session: id })
    this.connect({ key: this.key, from: this.from, id, token: null })
  }

  /**
   * Copies the watched run, at the same moment. On a fast link, the copy runs in this browser if it can, and costs the
   * server nothing. Otherwise it runs on the server, as long as that has a slot to spare.
   */
  async copyRun(): Promise<void> {
    notices.clearErrors()
    const isWanted = this.takeTurn()
    this.busy = true
    try {
      const [{ fragment }, canBeHere] = await within(COPY_WAIT_S.link, (signal) =>
        Promise.all([
          patiently(
            () => api.link(run.session, { signal }),
            () => isWanted() && !signal.aborted,
          ),
          playsHere(run.world.n, location, { signal }),
        ]),
      )
      const here = canBeHere && (await isLinkFast())
      if (!isWanted()) return
      this.watched = watchPath(run.session)
      saveWatched(this.watched)
      if (here || !(await this.copyOnServer(fragment, canBeHere))) location.assign(`${OWN_PAGE}#${fragment}`)
    } catch (error) {
      notices.showError('The run could not be copied', asProblem(error))
    } finally {
      if (isWanted()) this.busy = false
    }
  }

  /** Opens a copy on the server. Returns false if the server is full and the copy `canBeHere`. Raises ApiError. */
  private async copyOnServer(fragment: string, canBeHere: boolean): Promise<boolean> {
    // A copy on the server's own computer is the presenter's, and need not give way.
    const make = isLoopback(location.hostname)
      ? api.create
      : () => within(COPY_WAIT_S.session, (signal) => api.copy(fragment, signal))
    try {
      if (await this.replace({ link: fragment }, make))
        notices.show('This copy is yours', 'The run that you watched continues separately.')
      return true
    } catch (error) {
      if (!canBeHere || asProblem(error).path !== 'sessions') throw error
      notices.show('Opening your copy…', NO_SLOT)
      saveRefusal()
      return false
    }
  }

  private openCreated({ id, token, note }: Created, opened?: Opened): void {
    const { key, from, link } = this
    // A run that is replayed from its link still belongs to its lesson.
    const lesson = link ? visitedRuns.get(key)?.lesson : undefined
    this.connect({ key, from, link, opened, lesson, id, token })
    if (note) notices.show(note)
  }

  /** Leaves the run that is shown, remembers `next`, and connects to its session. */
  private connect(next: VisitedRun): void {
    const { key, id, token, from } = next
    const isSame = id === run.session && run.connected && token === session.token
    if (!isSame) this.leave(next)
    const returnsTo = this.previousRuns.indexOf(key)
    if (returnsTo >= 0) this.previousRuns = this.previousRuns.slice(0, returnsTo)
    this.obstacle = null
    this.shown = next
    visitedRuns.add(next)
    if (token && addressOf(from).kind !== 'watch') saveSession({ id, token, from })
    if (isSame) return
    notices.clearOffers()
    notices.clearErrors()
    this.resumePlaying = next.playing ?? false
    this.isPostponed = false
    tokens.set(id, token)
    session.open({ id, token })
  }

  /** Stops the run that is shown where it is, and keeps what is needed to return to it. */
  private leave(next: VisitedRun): void {
    const { shown } = this
    if (!shown?.token || !run.connected) return
    const { key, id } = shown
    if (!visitedRuns.get(key)) visitedRuns.add(shown)
    if (key !== next.key) this.previousRuns = [...this.previousRuns, key].slice(-MAX_PREVIOUS_RUNS)
    const state = run.welcomed && run.live && run.state
    if (!state) return
    // The run goes on for an audience that cannot come along: see audience.svelte.ts.
    const keepsAudience = run.watchers > 0 && (next.token === null || isEdited(next.id))
    if (state.playing && !keepsAudience) session.pause()
    // Resuming would pass the moment at which the run was to stop.
    visitedRuns.update(key, { playing: state.playing && !state.until })
    // The server may delete the session before the user returns.
    if (!embedding && !run.edited && state.replaying === null)
      api.link(id).then(
        ({ fragment }) => visitedRuns.update(key, { link: fragment }),
        () => undefined,
      )
  }

  /** Resumes this session's run if it is still shown; without a connection, as soon as the connection is back. */
  resume(id: string): void {
    if (run.session === id) this.resumePlaying = !run.send({ type: 'play' })
  }

  private onConnected(): void {
    if (this.resumePlaying && session.owner) session.play()
    if (this.pausesAtMoment === run.session && session.moment) session.playUntil('time', '', session.moment.t)
    this.resumePlaying = false
    this.pausesAtMoment = ''
  }

  /** Replaces the link that the owner's run was opened from, after the run has changed. */
  relink(link: string): void {
    const { shown } = this
    if (!shown?.token) return
    this.shown = { ...shown, from: '', link }
    visitedRuns.update(shown.key, { from: '', link, playing: run.state?.playing ?? false })
    saveSession({ id: shown.id, token: shown.token, from: '' })
    if (this.isShown()) [this.from, this.link] = ['', link]
  }

  /**
   * Handles a session that the server has refused: replays the run or starts a new run if possible, or else says why not.
   */
  private async onClosed(code: number, message: string): Promise<void> {
    const shown = this.isShown() && this.shown
    session.close()
    if (!shown) return
    if (!shown.token || embedding || (inPage && code !== CLOSE.UNKNOWN_SESSION)) {
      this.obstacle = { kind: 'gone', message }
      return
    }
    saveSession(null)
    // A run that was ended is not started again, neither by a replay nor by its link.
    const hasEnded = code === CLOSE.ENDED
    const known = visitedRuns.get(shown.key)
    const link = hasEnded ? undefined : known?.link
    visitedRuns.update(shown.key, { id: '', link, from: hasEnded ? '' : shown.from })
    await this.show(shown.key, '')
    if (this.obstacle || !this.isShown(shown.key)) return
    if (hasEnded) notices.show('Your earlier run was ended', capitalise(message))
    else notices.show('Your earlier run has expired', afterExpiry(known))
  }
}

export const opening = new Opening()
