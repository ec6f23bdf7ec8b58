/** Opens runs: from links, from saved sessions, on a first visit, and from the forms. */
import { ApiError, OWN_PAGE, api, asProblem, playsHere } from '../wire/api'
import { home, inPage, sharedRun } from '../wire/connection'
import { isEdited } from '../wire/diversion.svelte'
import { embedding } from '../util/embedding'
import { introduction } from './introduction.svelte'
import { notices } from './notices.svelte'
import { ui } from './openPanels.svelte'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { fits } from '../run/commands'
import { readKeptRun } from './keptRun'
import { withoutDefaults } from '../run/scenario'
import type { Scenario, ScenarioEvent, Topology } from '../run/scenario'
import {
  addressKey,
  readAddress,
  readSavedSession,
  readSweepPath,
  readWatched,
  saveSession,
  saveWatched,
  watchPath,
} from './url'
import type { Address } from './url'
import { CLOSE } from '../wire/messages.gen'
import { FileReading } from './fileReading.svelte'
import type { Created, NewSession, Problem, Protocol, UploadedNetwork } from '../wire/messages.gen'

const FIRST_VISIT = 'first-visit'
export const FIRST_NETWORK = 'leipzig'

/** Why no run can be shown. */
export type Obstacle =
  | { kind: 'bad-link'; title: string; problem: Problem }
  | { kind: 'other-version'; made: string; here: string; note: string; fragment: string; address: Address }
  | { kind: 'unreachable'; problem: Problem }
  | { kind: 'gone'; message: string }
  | { kind: 'needs-server' }
  | { kind: 'change'; fragment: string }

/** A run that was replaced by another one. */
interface PreviousRun {
  id: string
  token: string
  playing: boolean
}

const MAX_PREVIOUS_RUNS = 10

class Opening {
  obstacle = $state.raw<Obstacle | null>(null)
  /** A session is being created. */
  busy = $state(false)
  /** The network to show until the run is there. */
  still = $state<string | null>(null)
  /** The run is still the one of its link. */
  fromLink = $state(false)
  /** Where the presenter's run is, of which this tab has made a copy; null: of none. */
  watched = $state(readWatched())
  /** Runs to go back to, the latest last. */
  previousRuns = $state.raw<PreviousRun[]>([])
  /** Play the previous run when it is connected again. */
  private resumePlaying = false
  /** Somebody has watched a run of this tab. */
  private hasClass = false
  private latestAsked: NewSession | null = null

  /** Opens the run of the address; without one, the session of this tab, else the first example. */
  async start(): Promise<void> {
    this.obstacle = null
    const address = readAddress(location.pathname, location.hash || (inPage ? `#${sharedRun()}` : ''))
    if (address.kind === 'lesson') {
      ui.lesson = address // which opens a run of its own
      return
    }
    if (address.kind === 'change') {
      this.obstacle = address // until the visitor chooses to run its code
      return
    }
    if (inPage) return this.startInPage(address)
    const saved = readSavedSession()
    if (address.kind === 'watch') {
      const own = saved?.id === address.session ? saved.token : null
      return this.connect({ id: address.session, token: own }, address)
    }
    // A reload resumes the session instead of opening its link again.
    if (saved && saved.from === addressKey(address)) return this.connect(saved, address)
    await this.openAddress(address)
  }

  /** A reload ends a run in the page, so it is played again to where it was. */
  private async startInPage(address: Address): Promise<void> {
    const kept = !embedding && readKeptRun(addressKey(address))
    if (kept) await this.openAsIs(kept.fragment, address, kept.playing)
    else if (address.kind === 'watch') this.obstacle = { kind: 'needs-server' }
    else await this.openAddress(address)
  }

  private async openAddress(address: Address): Promise<void> {
    try {
      if (address.kind === 'link') await this.openLink(address.fragment, address)
      else if (address.kind === 'short') await this.openLink((await api.stored(address.id)).fragment, address)
      else await this.firstVisit()
    } catch (error) {
      this.fail(error, address)
    }
  }

  private fail(error: unknown, address: Address): void {
    const problem = asProblem(error)
    const away =
      error instanceof ApiError &&
      (error.status === 0 || error.status >= 502) &&
      error.problem.path !== 'sessions'
    if (away) this.obstacle = { kind: 'unreachable', problem }
    else {
      const title = address.kind === 'none' ? 'No run could be started' : 'This link cannot be opened'
      this.obstacle = { kind: 'bad-link', title, problem }
    }
  }

  async firstVisit(): Promise<void> {
    clearAddress()
    this.still = FIRST_NETWORK
    if (!embedding) introduction.begin()
    // On a sweep's page, one of its runs may be opened meanwhile.
    const created = await this.create({ example: FIRST_VISIT })
    if (created) this.openCreated(created, { kind: 'none' })
  }

  /** A new session; null: a later request has overtaken it, as while the server was busy. Raises ApiError. */
  private async create(asked: NewSession, make = api.create): Promise<Created | null> {
    const before = this.latestAsked
    const isWanted = (): boolean => this.latestAsked === before
    try {
      const created = await make(asked, isWanted)
      return isWanted() ? created : null
    } catch (error) {
      if (isWanted()) throw error
      return null
    }
  }

  /** Starts the first example anew, with nodes that know nothing of each other. */
  async growFromNothing(): Promise<void> {
    introduction.end()
    await this.replace({ example: FIRST_VISIT, from_s: 0 })
  }

  /** Opens the run of a link. A link from another engine version asks first. */
  private async openLink(fragment: string, address: Address): Promise<void> {
    const { note, engine } = await api.unlink(fragment)
    const here = note ? (await api.health()).version : engine
    if (note && here !== engine) {
      this.obstacle = { kind: 'other-version', made: engine, here, note, fragment, address }
    } else await this.openAsIs(fragment, address)
  }

  async openAsIs(fragment: string, address: Address, play = embedding?.play ?? null): Promise<void> {
    this.busy = false // of a request that this one overtakes
    try {
      const created = await this.create((this.latestAsked = { link: fragment, play }))
      if (created) this.openCreated(created, address)
    } catch (error) {
      this.fail(error, address)
    }
  }

  /** Opens the first example, whatever went wrong before. */
  async startExample(): Promise<void> {
    this.obstacle = null
    saveSession(null)
    try {
      await this.firstVisit()
    } catch (error) {
      this.fail(error, { kind: 'none' })
    }
  }

  /**
   * Starts a new run. `notice` says what changed and offers the way back. Raises ApiError, and then keeps the
   * current run.
   */
  async begin(scenario: Scenario, notice: { title: string; text: string } | null = null): Promise<void> {
    await this.replace({ scenario: { ...scenario } })
    if (notice && this.previousRuns.length)
      notices.show(notice.title, notice.text, { label: 'Back to the previous run', run: () => this.goBack() })
  }

  /** Starts a run of a sweep, plays it to `from_s` and compares its digest. Raises ApiError. */
  async beginAt(
    scenario: Scenario,
    from_s: number,
    digest: string | null,
    notice: { title: string; text: string; label: string; run: () => void },
  ): Promise<void> {
    introduction.end()
    await this.replace({ scenario: { ...scenario }, from_s, digest, play: true })
    notices.show(notice.title, notice.text, notice)
  }

  async example(name: string): Promise<void> {
    await this.replace({ example: name })
  }

  /**
   * Starts another run in place of the present one; false: a later request has overtaken it. Raises ApiError, and
   * then keeps the run. `make` creates its session.
   */
  async replace(asked: NewSession, make = api.create): Promise<boolean> {
    this.latestAsked = asked
    this.busy = true
    try {
      const previousRuns = session.token && {
        id: run.session,
        token: session.token,
        playing: run.state?.playing ?? false,
      }
      const created = await this.create(asked, make)
      if (!created) return false
      clearAddress()
      this.openCreated(created, { kind: 'none' })
      if (previousRuns) this.previousRuns = [...this.previousRuns, previousRuns].slice(-MAX_PREVIOUS_RUNS)
      return true
    } finally {
      if (this.latestAsked === asked) this.busy = false
    }
  }

  /** Returns to the previous run. */
  goBack(): void {
    const previousRuns = this.previousRuns.at(-1)
    if (!previousRuns) return
    this.previousRuns = this.previousRuns.slice(0, -1)
    this.resumePlaying = previousRuns.playing
    clearAddress()
    saveSession({ id: previousRuns.id, token: previousRuns.token, from: '' })
    this.connect(previousRuns, { kind: 'none' })
  }

  /** A run without viewers pauses, so a previous run that was playing is started again. */
  onConnected(): void {
    if (this.resumePlaying && session.owner) session.play()
    this.resumePlaying = false
  }

  /** Copies the watched run, at the same moment. If it can, the copy plays in this browser and costs the server nothing. */
  async copyRun(): Promise<void> {
    this.busy = true
    try {
      const { fragment } = await api.link(run.session)
      this.watched = watchPath(run.session)
      saveWatched(this.watched)
      if (await playsHere(run.world.n)) return location.assign(`${OWN_PAGE}#${fragment}`)
      const created = await api.create({ link: fragment })
      clearAddress()
      this.openCreated(created, { kind: 'none' })
      notices.show('This copy is yours', 'The run that you watched continues separately.')
    } catch (error) {
      notices.showError('The run could not be copied', asProblem(error))
    } finally {
      this.busy = false
    }
  }

  private openCreated(created: Created, address: Address): void {
    saveSession({ id: created.id, token: created.token, from: addressKey(address) })
    this.connect({ id: created.id, token: created.token }, address)
    if (created.note) notices.show(created.note)
  }

  private connect(next: { id: string; token: string | null }, address: Address): void {
    notices.clearOffers()
    this.obstacle = null
    this.fromLink = address.kind === 'link' || address.kind === 'short'
    // A class comes along to the presenter's next run.
    this.hasClass ||= session.owner && (run.state?.viewers ?? 0) > 1
    const canFollow = !run.edited && !isEdited(next.id)
    if (this.hasClass && canFollow && session.owner && next.token && next.id !== run.session)
      run.send({ type: 'lead', session: next.id })
    session.open(next)
  }

  /** The run has changed: removes its link from the address. */
  onDiverged(): void {
    if (!this.fromLink) return
    this.fromLink = false
    clearAddress()
    if (session.token) saveSession({ id: run.session, token: session.token, from: '' })
  }

  /** The server refused the session. */
  async onClosed(code: number, message: string): Promise<void> {
    const own = readSavedSession()?.id === run.session
    session.close()
    if (!own) {
      this.obstacle = { kind: 'gone', message }
      return
    }
    saveSession(null)
    if (code === CLOSE.ENDED) clearAddress() // its link would start the same run again
    await this.start()
    if (this.obstacle) return
    if (code === CLOSE.ENDED) notices.show('Your earlier run was ended', message)
    else notices.show('Your earlier run has expired', 'A new run has started.')
  }
}

function clearAddress(): void {
  // While a sweep is shown, the address is the sweep's. An embedded page needs its address to start again.
  if (embedding || readSweepPath(location.pathname)) return
  if (location.pathname !== home || location.hash) history.replaceState(null, '', home)
}

export const opening = new Opening()

/** The same protocol on another network, without the events of the old one. */
export function withTopology(topology: Topology, name: string): Scenario {
  const before = run.scenario
  const nodes = new Set(run.protocol?.params.filter((p) => p.kind === 'node').map((p) => p.name))
  const params = Object.entries(before?.protocol.params ?? {}).filter(([key]) => !nodes.has(key))
  return {
    version: 1,
    name: name.slice(0, 100),
    seed: before?.seed ?? 1,
    topology,
    ...(before?.radio === undefined ? {} : { radio: before.radio }),
    protocol: withoutDefaults(
      { name: before?.protocol.name ?? 'psvr', params: Object.fromEntries(params) },
      run.protocol?.params,
    ),
    duration_s: before?.duration_s ?? 120,
  }
}

/** The same network under another protocol, other parameters or another seed. */
export function withChange(
  change: Partial<Scenario>,
  keepEvents: boolean,
  protocol: Protocol | null = run.protocol,
): Scenario | null {
  if (!run.scenario) return null
  const events: ScenarioEvent[] = keepEvents ? (run.scenario.events ?? []) : []
  return { ...run.scenario, ...change, events: events.filter((event) => fits(event, protocol)) }
}

/** Reads networks from files. */
class Upload {
  file = $state('')
  /** Of a network file. */
  reading = $state.raw<FileReading | null>(null)
  busy = $state(false)
  private scenarioProblem = $state.raw<Problem | null>(null)

  get problem(): Problem | null {
    return this.scenarioProblem ?? this.reading?.problem ?? null
  }

  get network(): UploadedNetwork | null {
    return this.reading?.network ?? null
  }

  clear(): void {
    this.scenarioProblem = this.reading = null
    this.file = ''
  }

  /** Reads a network file, or opens a scenario document at once. */
  async read(file: File): Promise<void> {
    this.clear()
    this.file = file.name
    this.busy = true
    try {
      const scenario = await scenarioIn(file)
      if (scenario) {
        await opening.begin(scenario)
        this.clear()
      } else {
        this.reading = new FileReading((choice) => api.upload(file, choice))
        await this.reading.read()
      }
    } catch (error) {
      this.scenarioProblem = asProblem(error)
    } finally {
      this.busy = false
    }
  }
}

/** A scenario document is JSON with a protocol; the server reads all other files. */
async function scenarioIn(file: File): Promise<Scenario | null> {
  if (!/json$/i.test(file.name) || file.size > 5_000_000) return null
  try {
    const value: unknown = JSON.parse(await file.text())
    const is = typeof value === 'object' && value !== null && 'protocol' in value && 'topology' in value
    return is ? (value as Scenario) : null
  } catch {
    return null
  }
}

export const upload = new Upload()
