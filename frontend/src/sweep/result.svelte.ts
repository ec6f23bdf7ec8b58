/** Follows a sweep on the server, and holds its progress, its results, the chart's settings and the selected run. */
import { ApiError, api, asProblem, isUnanswered } from '../wire/api'
import type { Schema } from '../wire/schema'
import type {
  Job,
  Problem,
  Protocol,
  SweepDots,
  SweepFailure,
  SweepGoal,
  SweepNames,
  SweepRun,
  SweepSpread,
  SweepSummary,
} from '../wire/messages.gen'
import { sweepsApi, type RelativeQuery } from './api'
import { Asking } from './asking.svelte'
import { PAPER_CARDS } from './cards.gen'
import type { DrawnChart, Exportable } from './charts/export'
import { Draft } from './draft.svelte'
import { asSweep } from './document'
import type { SweepDocument } from './document'
import { ownProtocol } from './failures/axis'
import { FailureMaps } from './failures/maps.svelte'
import { fieldsToVary } from './fields'
import type { Progress } from './finding'
import { cellAt } from './goal/cells'
import { Decisions } from './goal/decisions.svelte'
import { metricOf } from './goal/goal'
import { shownGoal } from './goal/shownGoal'
import { sweepPage } from '../state/sweepPage.svelte'
import { filledIn } from '../run/automatic'
import { measureOf, defaultMeasures, importantFirst, successorOf } from './measures'
import type { Measure } from './measures'
import { cellsOf, summaryOfDots, defaultView, fixedAxes, rolesOf } from './results'
import type { Cell, View } from './results'
import { backOffMs } from '../wire/reconnecting'
import { hasEnded, ProgressSocket } from './progressSocket'
import { parseView, formatView } from './chartUrl'
import { relativeTo, type Measured } from './relative'
import { Rerun } from './rerun.svelte'
import { RunSession } from './runSession.svelte'
import { familiesAmong, familyNamed, totalOf } from './stacks/families'
import { placesOf, stackOf } from './stacks/stacks'
import { worstRun } from './worst'

const GONE = {
  path: '',
  value: '',
  allowed: '',
  message: 'it was deleted, or the link is for another server',
}

export class Result {
  job = $state.raw<Job | null>(null)
  document = $state.raw<SweepDocument | null>(null)
  summary = $state.raw<SweepSummary | null>(null)
  private loadedDots = $state.raw<SweepDots | null>(null)
  failures = $state.raw<SweepFailure[]>([])
  /** Why the sweep cannot be shown. */
  problem = $state.raw<Problem | null>(null)
  missing = $state(false)
  /** Why the latest action failed. */
  actionError = $state.raw<Problem | null>(null)
  /** The server does not answer. */
  offline = $state(false)
  /** Why the server has refused the socket; empty if it has not. */
  refusal = $state('')
  view = $state.raw<View | null>(null)
  chart = $state.raw<DrawnChart | null>(null)
  /** What is drawn instead of a chart: the failure map, the winner map or the stacks. */
  picture = $state.raw<Exportable | null>(null)
  readonly decisions = new Decisions(() => this.id)
  readonly pairs = new Asking((query: RelativeQuery, signal) => sweepsApi.relative(this.id, query, signal))
  /** Address of this result with the present chart. */
  address = $state(location.pathname + location.hash)
  /** What is wrong with the address, until the chart's settings change. */
  addressNote = $state('')
  selected = $state<number | null>(null)
  /** The selected run, or the one before while it loads. */
  run = $state.raw<SweepRun | null>(null)
  readonly runSession = new RunSession()
  /** The changes to this sweep's question. They leave the draft of a new sweep alone. */
  readonly draft = new Draft()
  /** The metric that the question asks for, if the sweep has not recorded it. */
  wanted = $state<string | null>(null)
  readonly rerun: Rerun = new Rerun(this)
  private names = $state.raw<SweepNames>({ axes: [], measures: {} })
  private protocols = $state.raw<Protocol[]>([])
  private schema = $state.raw<Schema | null>(null)

  private socket: ProgressSocket | null = null
  private tries = 0
  private timer: ReturnType<typeof setTimeout> | undefined
  closed = false
  private summaryVersion = $state(-1)
  private fetching = false
  private dotsMetric = ''
  /** Whether the user or the address has chosen the selected run. Otherwise it is the worst run. */
  private isChosen = false
  /** The chart settings and the state of the sweep for which the worst run was selected. */
  private worstFor = ''

  readonly ended = $derived(this.job !== null && hasEnded(this.job))
  /** The card of the paper's experiment whose title this sweep has. */
  readonly paper = $derived(PAPER_CARDS.find(({ sweep }) => sweep === this.document?.name))
  readonly protocol = $derived(
    this.protocols.find((p) => p.name === this.document?.base.protocol.name) ?? null,
  )
  readonly fields = $derived(
    this.document && this.schema ? fieldsToVary(this.document.base, this.schema, this.protocols) : [],
  )
  readonly dims = $derived(this.names.axes)
  readonly metrics = $derived.by(() => {
    const there = Object.keys(this.summary?.points[0]?.metrics ?? {})
    const wanted = this.document?.metrics.length ? this.document.metrics : defaultMeasures(this.protocol)
    const named = wanted.map((name) =>
      there.includes(name) ? name : successorOf(totalOf(name), this.document?.method),
    )
    const parts = wanted.flatMap((name) => familyNamed(name)?.parts.map(({ metric }) => metric) ?? [])
    return importantFirst([...new Set([...named, ...parts])], there)
  })
  /** The chart's metric as the sweep recorded it, with the server's summary or a summary of the first runs. */
  readonly recorded = $derived.by((): Measured => {
    const { summary, loadedDots: dots } = this
    const isEarly = !summary?.points.length && dots?.points?.length
    return {
      measure: this.measureOf(this.view?.metric ?? ''),
      summary: isEarly ? summaryOfDots(dots) : summary,
      dots,
    }
  })
  private readonly relativeQuery = $derived.by((): RelativeQuery | null => {
    const { relative, metric = '' } = this.view ?? {}
    const axis = this.dims.findIndex(({ key }) => key === relative?.key)
    return relative && axis >= 0 ? { metric, axis, at: relative.at } : null
  })
  readonly relative = $derived(
    this.view?.relative
      ? relativeTo(this.view.relative, this.recorded, this.dims, this.pairs.answerTo(this.relativeQuery))
      : null,
  )
  /** What the chart shows: the recorded or the relative values. */
  readonly measure = $derived((this.relative ?? this.recorded).measure)
  readonly shownSummary = $derived((this.relative ?? this.recorded).summary)
  readonly dots = $derived((this.relative ?? this.recorded).dots)
  readonly cells = $derived.by((): Cell[] => {
    if (!this.shownSummary || !this.view) return []
    const decision = this.decisions.answerTo(this.goal)
    return cellsOf(this.shownSummary, this.dims, this.view, this.document?.compare, decision)
  })
  /** The recorded families of metrics, beginning with the family of the chart's metric. */
  readonly families = $derived(familiesAmong(this.metrics, this.view?.metric))
  /** Empty unless the chart shows stacks. */
  readonly stacks = $derived.by(() => {
    if (!this.summary?.points.length || this.view?.chart !== 'stacks') return []
    const places = placesOf(this.summary, this.dims, this.view)
    return this.families.map((family) => stackOf(family, places))
  })
  /** The dimensions that the chart shows. */
  readonly shown = $derived.by(() => {
    const roles = this.view && rolesOf(this.view)
    return { x: this.dim(roles?.x), series: this.dim(roles?.series), facet: this.dim(roles?.facet) }
  })
  /** The kind of radio that was chosen, which tells whether the runs can lose frames. */
  private readonly radioKind = $derived(this.summary?.automatic?.['radio.kind']?.[0])
  private readonly effective = $derived(
    this.document && this.radioKind
      ? { ...this.document, base: filledIn(this.document.base, { 'radio.kind': this.radioKind }) }
      : this.document,
  )
  readonly maps: FailureMaps = new FailureMaps(() => ({
    id: this.id,
    document: this.effective,
    schema: this.schema,
    dims: this.dims,
    view: this.view,
    metric: this.metrics[0],
  }))
  /** The node that fails in the selected run, if the map shows that run. */
  readonly selectedNode = $derived(this.maps.nodeOfRun(this.selected))
  /** The goal that the headline answers; null if the view compares nothing, or is about failing nodes. */
  readonly goal = $derived(
    this.document && this.view && !this.maps.isShown
      ? shownGoal(this.document, this.dims, this.view, this.recorded.measure)
      : null,
  )
  /** The chosen cell of the winner map, which has the values that a chart holds fixed. */
  readonly cell = $derived(
    this.decisions.shown ? cellAt(this.decisions.shown, this.view?.fixed ?? {}) : undefined,
  )
  readonly hasMap = $derived((this.decisions.shown?.cells.length ?? 0) > 1)
  readonly firstView = $derived.by((): View | null => {
    const view = this.document && defaultView(this.document, this.dims, this.metrics)
    return view && this.maps.axis
      ? { ...view, chart: 'map', fixed: ownProtocol(this.dims, this.document?.base.protocol.name) }
      : view
  })
  readonly progress = $derived.by((): Progress => {
    const { state = 'queued', runs = 0, done = 0, failed = 0 } = this.job ?? {}
    // The last summary arrives after the news that the sweep is done.
    const isSummarised = state === 'done' && this.summaryVersion === this.job?.summary_version
    // A relative chart also waits for the last runs, which arrive after that summary.
    const complete = isSummarised && (this.shownSummary?.runs_done ?? 0) >= (this.summary?.runs_done ?? 0)
    const stopped = state === 'failed' || state === 'cancelled'
    const truncated = this.summary?.truncated ?? false
    const covered = this.shownSummary?.runs_done ?? 0
    const stage = complete ? 'final' : stopped ? 'stopped' : 'pending'
    return { state: stage, runs, done: Math.max(done, covered), failed, truncated, covered }
  })

  constructor(readonly id: string) {
    void this.load()
  }

  /** The title and the unit of a column, which may be a metric that one of the sweep's protocols defines. */
  measureOf(name: string): Measure {
    const measure = measureOf(name, this.names.measures)
    const isBound = measure.is_optimum && this.summary?.has_approximate_optima
    return isBound ? { ...measure, title: `${measure.title} (at most)` } : measure
  }

  /** The dimension of this path. */
  dim(key: string | undefined) {
    return this.dims.find((d) => d.key === key) ?? null
  }

  /** The statistics of the shown measure at a point, by default as the chart shows them. */
  spreadAt(point: number | undefined, summary = this.shownSummary): SweepSpread | undefined {
    return summary?.points.find((p) => p.point === point)?.metrics[this.measure.name]
  }

  /** Fetches the sweep and connects to its progress socket. Retries later if the server does not answer. */
  private async load(): Promise<void> {
    try {
      const [protocols, schema, job, document, names] = await Promise.all([
        api.serverProtocols(),
        api.schema('scenario'),
        sweepsApi.job(this.id),
        sweepsApi.document(this.id),
        sweepsApi.names(this.id),
      ])
      if (this.closed) return
      ;[this.protocols, this.schema, this.job, this.names] = [protocols, schema, job, names]
      this.draft.titles = names.measures
      this.document = asSweep(document)
      this.draft.revise(this.document)
      void this.draft.load()
      this.offline = false
      this.missing = false
      this.problem = null
      this.connect()
      await this.refresh()
    } catch (error) {
      if (this.closed) return
      this.missing = error instanceof ApiError && error.status === 404
      this.offline = isUnanswered(error)
      if (!this.offline) this.problem = this.missing ? GONE : asProblem(error)
      else this.retryLater(() => void this.load())
    }
  }

  private retryLater(what: () => void): void {
    clearTimeout(this.timer)
    if (!this.closed) this.timer = setTimeout(what, backOffMs(this.tries++))
  }

  /** Tries again at once. */
  retry(): void {
    this.tries = 0
    if (this.document && !this.missing) this.connect()
    else void this.load()
  }

  /** Follows the progress of the sweep. */
  private connect(): void {
    this.socket?.close()
    this.socket = new ProgressSocket(this.id, {
      job: (job) => {
        this.offline = false
        // Without cookies a socket cannot tell who asks, so only a request gets this owner's state.
        if (this.job?.yours && !job.yours) this.receiveAnswer(sweepsApi.job(this.id)).catch(() => {})
        else this.receive(job)
      },
      waiting: ({ reason, isOutage }) => {
        if (this.job?.state === 'done') return this.socket?.close()
        this.refusal = reason
        this.offline = isOutage && !this.ended
      },
      deleted: () => {
        this.missing = true
        this.problem = GONE
      },
    })
  }

  /** Stores a progress update, and fetches the results if they have changed. */
  private receive(job: Job): void {
    this.job = job
    // Draw finished runs also without a summary.
    const isEarly = !this.summary?.points.length && job.done > (this.loadedDots?.of ?? 0)
    if (job.summary_version !== this.summaryVersion || isEarly) void this.refresh()
  }

  /** Stores the answer to a request, unless a later update has overtaken it. */
  private async receiveAnswer(request: Promise<Job>): Promise<void> {
    const job = await request
    if (job.summary_version >= (this.job?.summary_version ?? 0)) this.receive(job)
  }

  /** Fetches new results; repeats if there are newer ones by then. */
  private async refresh(): Promise<void> {
    if (this.fetching || this.closed || this.missing || !this.job) return
    this.fetching = true
    const version = this.job.summary_version
    try {
      const summary = await sweepsApi.summary(this.id)
      if (this.closed) return
      this.summary = summary
      this.summaryVersion = version
      if (!this.view && this.firstView) this.readUrl(this.firstView)
      await this.decide()
      if (this.job.failed) this.failures = await sweepsApi.failures(this.id)
      await this.maps.refresh(this.version)
      await this.fetchDots()
      await this.pair()
      this.tries = 0
    } catch {
      this.summaryVersion = -1
      this.retryLater(() => void this.refresh())
    } finally {
      this.fetching = false
    }
    if (this.job.summary_version !== version && this.summaryVersion >= 0) void this.refresh()
  }

  /** Restores the chart's settings and the selected run from the URL fragment. */
  private readUrl(first: View): void {
    const {
      view,
      run,
      note = '',
    } = parseView(sweepPage.chart, first, this.dims, this.metrics, this.paper?.chart, this.document?.method)
    this.addressNote = note
    // Readers of the address would get another owner's goal, so the address must name this owner's goal.
    const goal = this.job?.has_own_goal && !view.goal && this.document?.goal
    this.view = goal ? { ...view, goal: { ...goal, bounds: goal.bounds ?? [] } } : view
    if (run !== null) void this.select(run)
    else if (goal || (this.paper && !sweepPage.chart)) this.updateUrl()
  }

  private async fetchDots(): Promise<void> {
    const metric = this.view?.metric
    if (!metric || !this.progress.done) return
    const dots = await sweepsApi.dots(this.id, metric, !this.summary?.points.length)
    if (this.closed || metric !== this.view?.metric) return
    this.dotsMetric = metric
    this.loadedDots = dots
  }

  /** Changes with the results, and is null before the first run. Finished runs count before they are in a summary. */
  private get version(): number | null {
    const done = this.job?.done || this.summary?.runs_done
    return done ? this.summaryVersion + done : null
  }

  private decide(): Promise<void> {
    return this.decisions.ask(this.version === null ? null : this.goal, this.version ?? 0)
  }

  /** Fetches the relative values if the chart shows them, and then selects the chart's worst run. */
  private async pair(): Promise<void> {
    await this.pairs.ask(this.version === null ? null : this.relativeQuery, this.version ?? 0)
    if (!this.closed && !this.pairs.isLoading) this.selectWorst()
  }

  /** Shows another goal, and its metric in the charts. Only this visitor's address changes. */
  setGoal(goal: SweepGoal): void {
    const metric = metricOf(goal)
    this.setView({ goal, ...(this.metrics.includes(metric) && { metric }) })
  }

  setView(change: Partial<View>): void {
    if (!this.view) return
    this.view = { ...this.view, ...change }
    this.addressNote = ''
    this.updateUrl()
    void this.decide()
    if (this.view.metric === this.dotsMetric) return void this.pair()
    this.loadedDots = null
    this.dotsMetric = ''
    void this.attempt(() => this.fetchDots()).then(() => this.pair())
  }

  /** Holds an axis at the value with index `at`. In the map, the user's choice of a node stays. */
  hold(key: string, at: number): void {
    const node = this.isChosen && this.maps.isShown ? this.selectedNode : undefined
    this.setView({ fixed: { ...this.view?.fixed, [key]: at } })
    const run = this.maps.map?.nodes.find((loss) => loss.node === node)?.run ?? null
    if (run !== null) void this.select(run)
  }

  /** Selects the user's choice, which the address then names. */
  select(run: number | null): Promise<void> {
    this.isChosen = true
    const loading = this.show(run)
    this.updateUrl()
    return loading
  }

  /** Selects the worst run of the chart, unless a run is chosen. While runs arrive, it stays until the sweep has ended. */
  private selectWorst(): void {
    const { view, cells, dots, measure, progress, maps } = this
    const key = JSON.stringify([
      view?.metric,
      view?.relative,
      view && fixedAxes(view, this.dims).map(({ at }) => at),
      progress.state,
      maps.isShown && maps.at,
    ])
    if (this.isChosen || key === this.worstFor) return
    const worst = maps.isShown ? maps.worstRun : worstRun(cells, dots, measure.better)
    const run = worst ?? (this.ended ? this.failures[0]?.run : undefined)
    if (run === undefined) return
    this.worstFor = key
    void this.show(run)
  }

  private async show(run: number | null): Promise<void> {
    if (run === this.selected) return
    this.selected = run
    if (run === null) {
      this.run = null
      return
    }
    try {
      const found = await sweepsApi.run(this.id, run)
      if (this.selected === run) this.run = found
    } catch (error) {
      if (this.selected !== run) return
      this.actionError = asProblem(error)
      this.selected = this.run = null
      this.updateUrl()
    }
  }

  /** Writes the settings of the chart into the address. */
  private updateUrl(): void {
    if (!this.view || !this.firstView || this.closed) return
    const run = this.isChosen ? this.selected : null
    const hash = formatView(this.view, this.firstView, this.dims, run, this.paper?.chart)
    this.address = `${location.pathname}${hash ? `#${hash}` : ''}`
    sweepPage.chart = hash
  }

  /** Runs an action of the user, and keeps the reason if it fails. */
  async attempt(action: () => Promise<void>): Promise<void> {
    this.actionError = null
    await action().catch((error: unknown) => (this.actionError = asProblem(error)))
  }

  cancel(): Promise<void> {
    return this.attempt(() => this.receiveAnswer(sweepsApi.cancel(this.id)))
  }

  async resume(): Promise<void> {
    await this.attempt(() => this.receiveAnswer(sweepsApi.resume(this.id)))
    if (!this.ended) this.connect()
  }

  close(): void {
    this.closed = true
    this.runSession.release()
    for (const asking of [this.decisions, this.pairs, this.maps.losses]) asking.close()
    clearTimeout(this.timer)
    this.socket?.close()
    this.socket = null
  }
}
