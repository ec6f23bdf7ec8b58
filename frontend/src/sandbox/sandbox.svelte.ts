/**
 * Runs edited code in the in-browser server (pageServer/), inside an iframe without origin or network access.
 *
 * While an edited run is shown, the web UI's requests about it come here, so every view works as with a server.
 * See docs/adr/0014-edited-code-runs-in-a-sandbox.md.
 */
import { untrack } from 'svelte'
import { notices } from '../state/notices.svelte'
import { ui } from '../state/openPanels.svelte'
import type { Start } from '../pageServer/engine.svelte'
import { NO_PROGRESS } from '../pageServer/messages'
import { PageServer, type SocketLike } from '../pageServer/pageServer'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { opening } from '../state/open.svelte'
import { visitedRuns } from '../state/visitedRuns'
import { watchPath } from '../state/url'
import { ApiError, api, asProblem, post } from '../wire/api'
import { EDITED, diversion } from '../wire/diversion.svelte'
import { CLOSE } from '../wire/messages.gen'
import type { Code, Created, ErrorBody, Loaded, NewSession, Protocol } from '../wire/messages.gen'
import { openFrame, withStopAdvice } from './frame'
import { Guard, STOPPED } from './guard'
import { NOT_BUILT, loadParts, type Parts } from './parts'
import { inSandbox, isForSandbox } from './routing'
import { readBody, readMessage } from './untrusted'
import { jsonResponse } from '../util/jsonResponse'

const BY_USER = 'You have stopped the code.'
const PAGE_ERROR = 'Your code is still running. If a view no longer works, stop the code or reload the page.'
const REPLACED = 'The code has changed since it began.'
/** New code ends the runs of the earlier one. Their last picture stays so long, for the next run to take over. */
const TAKE_OVER_MS = 2000

const failure = (message: string): ApiError => new ApiError(0, { path: '', value: '', allowed: '', message })

interface Running {
  server: PageServer
  guard: Guard
  ready: Promise<void>
}

/** Forgets the runs of edited code, after the sandbox has ended them. */
function forgetEditedRuns(): void {
  visitedRuns.forgetEdited()
  opening.previousRuns = opening.previousRuns.filter((key) => visitedRuns.get(key))
}

class Sandbox {
  /** `off`: not asked for yet, or stopped. `failed`: it could not start. */
  start = $state.raw<Start | { state: 'off' }>({ state: 'off' })
  /** Why it was last stopped, in a sentence or two; empty once it starts again. */
  stopped = $state('')
  /** The edited protocol; null: no code is loaded. */
  protocol = $state.raw<Protocol | null>(null)
  private parts: Promise<Parts> | null = null
  private running: Running | null = null
  private known: readonly Protocol[] = []
  private stops = 0
  private loaded: Code | null = null
  /** The edited run during which an error of the web UI was last reported. */
  private reportedFor = ''
  private played = $state.raw<Code | null>(null)

  constructor() {
    diversion.to = {
      request: (path, options) => {
        const present = { edited: untrack(() => run.edited), known: this.unreplaced }
        return isForSandbox(path, options.body, present) ? this.ask(path, options) : null
      },
      open: (path) => (path.startsWith(`/ws/${EDITED}`) ? this.open(path) : null),
    }
    addEventListener('error', ({ error }) => this.reportPageError(error))
    diversion.code = () => this.code
    diversion.protocols = () =>
      run.edited && this.protocol && !this.unreplaced.has(this.protocol.name) ? [this.protocol] : []
  }

  /** The server's protocols that the edited code does not replace. The server says which can be replaced. */
  private get unreplaced(): ReadonlySet<string> {
    const kept = this.known.filter(({ name, replaceable }) => !replaceable || this.protocol?.name !== name)
    return new Set(kept.map(({ name }) => name))
  }

  /** The edited code that the current run executes, or null if the run uses no edited code. */
  get code(): Code | null {
    return run.edited ? this.played : null
  }

  /** The page shows a run of edited code. */
  get edited(): boolean {
    return run.edited
  }

  /** Downloads and starts Python. Never throws: `start` tells how it goes. */
  async warmUp(): Promise<void> {
    await this.ready().catch(() => undefined)
  }

  /** Loads the code as a plug-in. Raises ApiError. */
  async load(file: string, text: string): Promise<Loaded> {
    const loaded = await this.request<Loaded>('/api/workbench/code', post({ file, text })).catch(
      (error: unknown) => {
        // After an update, a server offers the parts of its earlier version until it has built them anew.
        if (!(error instanceof ApiError && [404, 405].includes(error.status))) throw error
        this.parts = null
        this.running?.guard.stop(NOT_BUILT)
        throw failure(NOT_BUILT)
      },
    )
    if (!loaded.protocol) return loaded
    if (text !== this.loaded?.text) forgetEditedRuns()
    this.protocol = loaded.protocol
    this.loaded = { file, text }
    return loaded
  }

  /** Asks the sandbox's application, and returns the JSON of its answer. Raises ApiError. */
  async request<T>(path: string, options: RequestInit = {}): Promise<T> {
    await this.ready()
    const response = await this.ask(path, options)
    const body: unknown = response.status === 204 ? null : await response.json()
    if (response.ok) return body as T
    throw new ApiError(response.status, (body as ErrorBody).error)
  }

  /**
   * Replaces the current run with a run in the sandbox. Returns false if a later request has superseded it. Raises
   * ApiError.
   */
  async play(asked: NewSession): Promise<boolean> {
    const watched = session.owner || run.edited ? null : watchPath(run.session)
    if (!(await opening.replace(asked, () => this.request<Created>('/api/sessions', post(asked)))))
      return false
    opening.watched = watched ?? opening.watched
    this.played = this.loaded
    ui.asking = false
    forgetEditedRuns()
    return true
  }

  /** Ends Python, whatever it does. The next call starts it anew, without code. */
  stop(): void {
    this.stops++
    if (this.running) this.running.guard.stop(withStopAdvice(BY_USER))
    else this.start = { state: 'off' }
  }

  /**
   * An uncaught error may be a bug in the web UI, or come from a well-formed message that makes no sense to a view.
   * The two cannot be told apart, so the code keeps running and the user decides.
   */
  private reportPageError(error: unknown): void {
    if (!(error instanceof Error)) return
    // Svelte allows no change of state while it renders.
    queueMicrotask(() => {
      if (!run.edited || this.reportedFor === run.session) return
      this.reportedFor = run.session
      notices.showWithRun('The web UI had an error', PAGE_ERROR, {
        label: 'Stop the code',
        run: () => this.stop(),
      })
    })
  }

  /** Starts Python unless it is running, and waits until it accepts requests. Raises ApiError. */
  private async ready(): Promise<void> {
    if (!this.running) {
      const { stops } = this
      this.stopped = ''
      const parts = await this.getParts()
      if (stops !== this.stops) throw failure(BY_USER)
      this.running ??= this.launch(parts)
    }
    await this.running.ready
  }

  private async getParts(): Promise<Parts> {
    if (this.start.state !== 'loading') this.start = { state: 'loading', progress: NO_PROGRESS }
    try {
      this.parts ??= loadParts((progress) => {
        if (this.start.state === 'loading') this.start = { state: 'loading', progress }
      })
      const parts = await this.parts
      this.known = await api.serverProtocols() // only now, because this request would not survive an interruption
      return parts
    } catch (error) {
      this.parts = null
      this.start = { state: 'failed', reason: asProblem(error).message }
      throw failure(this.start.reason)
    }
  }

  /** Starts the worker, with its guard and its in-browser server. */
  private launch(parts: Parts): Running {
    const guard = new Guard(openFrame(parts))
    let server!: PageServer
    const ready = new Promise<void>((resolve, reject) => {
      const onStart = (start: Start): void => {
        if (start.state === 'failed') {
          this.ended(start.reason)
          return reject(failure(start.reason))
        }
        this.start = start.state === 'ready' ? start : { state: 'starting' }
        if (start.state === 'ready') resolve()
      }
      const bundle = {
        worker: '',
        files: parts.files,
        answers: {},
        address: '',
        run: '',
        docs: '',
        licences: '',
      }
      server = new PageServer(bundle, onStart, guard as unknown as Worker)
    })
    return { server, guard, ready }
  }

  /** Records that Python has stopped or failed to start, and leaves the edited run. */
  private ended(reason: string): void {
    const couldStart = this.start.state === 'ready' || reason.startsWith(BY_USER)
    this.start = couldStart ? { state: 'off' } : { state: 'failed', reason }
    this.stopped = reason
    this.running = this.protocol = this.loaded = null
    this.leave(reason)
  }

  /** Goes back from an edited run that has ended to the latest run of the server. */
  private leave(reason: string): void {
    forgetEditedRuns()
    if (!run.edited || !run.connected) return
    session.close()
    if (opening.previousRuns.length) opening.goBack()
    else void opening.start()
    notices.show('The edited run has ended', reason)
  }

  /** Forwards the method and body of a request to the sandbox, and returns its validated JSON response. Raises ApiError. */
  private async ask(path: string, { method = 'GET', body = null }: RequestInit): Promise<Response> {
    const { running } = this
    if (!running) throw failure(this.stopped)
    const headers = { 'Content-Type': 'application/json' }
    const response = await running.server
      .request(inSandbox(path), { method, body, headers })
      .catch((error: Error) => {
        throw failure(error.message)
      })
    const { status, ok } = response
    if (status === 204) return response
    const text = await response.text()
    if (status === 500 && !text) throw failure('Python could not answer.')
    try {
      return jsonResponse(readBody(text, path, ok), status)
    } catch {
      running.guard.stop(STOPPED.garbage)
      throw failure(STOPPED.garbage)
    }
  }

  /**
   * Opens a socket to a sandbox session, and validates its messages. A malformed message makes the guard stop the
   * worker.
   */
  private open(path: string): SocketLike {
    if (!this.running) throw failure(this.stopped)
    const id = path.slice('/ws/'.length)
    let hasEnded = false
    return this.running.server.open(inSandbox(path), (kind, data) => {
      if (hasEnded) return null
      if (kind !== 'message' || typeof data !== 'string') return data
      const message = readMessage(data, id)
      if (message?.type !== 'bye' || message.code < CLOSE.VERSION || message.code === CLOSE.TOO_SLOW)
        return message && JSON.stringify(message)
      hasEnded = true
      this.leaveSoon(id, message.code === CLOSE.ENDED ? REPLACED : 'Run the code again.')
      return null
    })
  }

  /** Leaves an ended run after TAKE_OVER_MS, unless another run has replaced it by then. */
  private leaveSoon(id: string, reason: string): void {
    setTimeout(() => {
      if (run.session !== id) return
      if (opening.busy) this.leaveSoon(id, reason)
      else this.leave(reason)
    }, TAKE_OVER_MS)
  }
}

export const sandbox = new Sandbox()
