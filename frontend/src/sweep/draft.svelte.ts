/** Holds the sweep that the user is setting up, with an estimate of its cost. */
import { api, asProblem } from '../wire/api'
import { debounce } from '../util/debounce'
import { checkNumber, SEED } from '../util/numberRange'
import { run } from '../run/run.svelte'
import type { CatalogueEntry, Job, Problem, Protocol, SweepEstimate, SweepGoal } from '../wire/messages.gen'
import { sweepsApi } from './api'
import { firstValues } from './automatic'
import type { Ranges } from './automatic'
import { BaseScenario } from './baseScenario.svelte'
import { canonicalJson, isSameValue } from './compositeAxes'
import { CONDITIONS, conditionPath } from './conditions'
import {
  isZip,
  lengthOf,
  pathOf,
  pathsOf,
  runsOf,
  valueAt,
  withChanges,
  withNames,
  withOnly,
} from './document'
import type { Axis, PlainAxis, SweepDocument, ZipAxis } from './document'
import { goalAlong } from './draftGoal'
import { DraftText } from './draftText.svelte'
import { failureAxisOf } from './failures/axis'
import { fieldsToVary, isComposite, SEEDS, titleOfPath } from './fields'
import type { SweepField } from './fields'
import { metricOf, withMetric } from './goal/goal'
import { goalFragment } from './goal/goalUrl'
import {
  ALL_TRANSMISSIONS,
  measureOf,
  defaultMeasures,
  importantFirst,
  removalNote,
  successorOf,
  withDeliveryRatio,
  type Titles,
} from './measures'
import { candidates, editable, inProportion, proposal, withFirst } from './proposals'
import { totalOf } from './stacks/families'
import { RATE, withTimes } from './times'
import { defaultTitle, FAILURE_QUESTION, subjectOf } from './title'
import { missingTraffic } from './traffic'

const REPETITIONS = 60
const SETTLED_MS = 400

export class Draft {
  protocols = $state.raw<Protocol[]>([])
  networks = $state.raw<CatalogueEntry[]>([])
  readonly scenario = new BaseScenario()
  /** Whether the draft is shown instead of the ready questions. */
  editing = $state(false)
  /** What is shown below the draft's sentence. */
  unfolded = $state<'form' | 'json' | null>(null)
  /** Why the protocols and the schema could not be loaded. */
  loadProblem = $state.raw<Problem | null>(null)
  readonly json: DraftText = new DraftText(this)
  origin = $state('')
  /** Says how a ready question differs from the run. */
  notes = $state('')
  /** The settings with which the chart of the results opens, as in the fragment of its address. */
  chart = ''
  /** The title. A copied title has the `question` that it names, and a typed title has none. */
  private title = $state.raw<{ text: string; question?: string }>({ text: '' })
  /** The axis of a condition has the condition's name as its path, because the run may get further events. */
  private heldAxes = $state.raw<Axis[]>([])
  private readonly placedAxes = $derived.by(() => {
    const { base } = this
    return this.heldAxes.map((axis) =>
      base && !isZip(axis) && CONDITIONS.includes(axis.path)
        ? { ...axis, path: conditionPath(base, axis.path) }
        : axis,
    )
  })
  goal = $state.raw<SweepGoal | null>(null)
  /** By path: a zipped axis before the user left out some values, and which of them are kept. */
  narrowed = $state.raw<Record<string, { whole: ZipAxis; kept: boolean[] }>>({})
  compare = $state<string | null>(null)
  /** Empty: those that suit the protocol. */
  metrics = $state.raw<string[]>([])
  repetitions = $state<number | null>(REPETITIONS)
  firstSeed = $state<number | null>(1)
  /** Other fields of the document. */
  private rest = $state.raw<Partial<SweepDocument>>({})
  /** By path: why the text of its axis cannot be read. */
  errors = $state<Record<string, string>>({})
  /** By path: why values of its axis cannot be simulated, by their names. */
  unplayable = $state<Record<string, Record<string, string | null | undefined>>>({})
  /** Path of the field whose values are being tried. */
  trying = $state('')
  private trial = Promise.resolve<(string | null)[]>([])
  /** Why a field cannot vary. */
  refusal = $state.raw<{ path: string; reason: string } | null>(null)

  /** What the server will choose for the omitted settings; empty: not known yet. */
  automatic = $state.raw<Ranges>({})
  /** By path: why the scenario ignores a setting, as far as the server has said. */
  private ignored = $state.raw<Record<string, string | undefined>>({})
  estimate = $state.raw<SweepEstimate | null>(null)
  /** Measures that the server offers; empty: not known yet. */
  measurable = $state.raw<string[]>([])
  /** The titles of these measures. */
  titles = $state.raw<Titles>({})
  /** Why the server rejects the sweep. */
  problem = $state.raw<Problem | null>(null)
  starting = $state(false)

  readonly base = $derived(this.scenario.document)
  readonly protocol = $derived(
    this.protocols.find((p) => p.name === this.base?.protocol.name) ?? run.protocol,
  )
  /** Why nothing will be delivered; empty: something will. */
  readonly missingTraffic = $derived(this.base ? missingTraffic(this.base, this.protocol) : '')
  readonly fields = $derived(
    this.base && this.scenario.schema
      ? fieldsToVary(
          this.base,
          this.scenario.schema,
          this.protocols,
          this.networks,
          this.scenario.ofThisRun ? run.world.ids : [],
          this.scenario.ofThisRun ? run.automatic : firstValues(this.automatic),
        )
      : [],
  )
  /** The fields that the form offers to vary. */
  readonly offered = $derived(this.fields.filter(({ path }) => !this.ignored[path] || this.has(path)))
  private serverDefaults = $state.raw<string[]>([])
  readonly measured = $derived(
    this.metrics.length
      ? [...new Set(this.metrics.map((name) => successorOf(name, this.rest.method)))]
      : importantFirst(defaultMeasures(this.protocol), this.serverDefaults),
  )
  /** Says which removed metrics the document names; empty: none. */
  readonly metricNote = $derived(
    this.metrics
      .flatMap((name) => {
        const successor = successorOf(name, this.rest.method)
        return successor === name ? [] : removalNote('The sweep', name, successor)
      })
      .join(' '),
  )
  /** The first fields of the axes that have several values. */
  private readonly varied = $derived(this.axes.filter((axis) => lengthOf(axis) > 1).map(pathOf))
  /** The axis along which each node fails in turn, or null. */
  readonly failureAxis = $derived(failureAxisOf({ axes: this.axes, metrics: this.metrics }))
  readonly defaultTitle = $derived(
    this.failureAxis
      ? FAILURE_QUESTION
      : defaultTitle(
          this.varied.map((path) => {
            const field = titleOfPath(path, this.fields)
            return path === this.compare ? field.title : subjectOf(field)
          }),
          this.compare !== null && this.varied.includes(this.compare)
            ? titleOfPath(this.compare, this.fields).title
            : null,
          measureOf(this.measured[0] ?? ALL_TRANSMISSIONS, this.titles).title,
        ),
  )
  /** What a title may name: the first metric, the fault, the fields that vary, and the number of protocols or networks. */
  private readonly question = $derived(
    JSON.stringify([
      this.metrics[0],
      this.scenario.faults,
      pathsOf(this.axes),
      this.varied,
      this.axes.filter((axis) => isComposite(pathOf(axis))).map(lengthOf),
    ]),
  )
  /** The copied title would name another question. */
  private readonly isRetitled = $derived((this.title.question ?? this.question) !== this.question)
  /** The stored sweep that is being revised, and what the form made of it before any change. */
  private revised = $state.raw<{ stored: SweepDocument; copy: SweepDocument } | null>(null)
  /** The rate that all runs get, because the `settings` would give them different automatic rates. */
  private neededRate = $state.raw<{ settings: string; rate: number } | null>(null)
  private readonly sharedRate = $derived.by((): number | null =>
    this.neededRate?.settings === canonicalJson([this.base, this.axes]) ? this.neededRate.rate : null,
  )
  private readonly ofForm = $derived<SweepDocument | null>(
    this.base && {
      ...this.rest,
      version: 1,
      name: this.name.trim() || this.defaultTitle,
      base: this.sharedRate ? withTimes(this.base, { [RATE]: this.sharedRate }) : this.base,
      axes: this.axes,
      repetitions: checkNumber(SEEDS, this.repetitions) ? 0 : Number(this.repetitions),
      first_seed: this.firstSeed ?? 0,
      ...(this.compare === null ? {} : { compare: this.compare }),
      metrics: this.metrics,
      ...(this.goal && { goal: this.goal }),
    },
  )
  readonly document = $derived.by(() => {
    if (!this.revised || !this.ofForm) return this.ofForm
    const { stored, copy } = this.revised
    // The default title changes as the names of the fields arrive, which is no change by the user.
    return withChanges(stored, copy, {
      ...this.ofForm,
      name: this.isRetitled ? this.defaultTitle : copy.name,
    })
  })
  readonly isRevised = $derived.by(
    () => this.revised !== null && (this.hasErrors || !isSameValue(this.document, this.revised.stored)),
  )
  /** The parts of the document on which its automatic values depend. It is text, so equal parts cause no new request. */
  readonly settings = $derived(
    this.base ? canonicalJson([this.base, this.axes, this.document?.first_seed]) : '',
  )
  readonly runs = $derived(this.document ? runsOf(this.document) : 0)
  readonly hasErrors = $derived(Object.keys(this.errors).length > 0)
  /** What the user has to do before the sweep can run; empty: nothing. */
  readonly obstacle = $derived.by(() => {
    if (!this.document) return 'The run is still loading.'
    if (this.json.wrong) return 'The JSON document cannot be read.'
    if (this.hasErrors) return 'Some values cannot be read.'
    if ((this.base?.duration_s ?? 1) <= 0) return 'Say how long a run lasts, or clear that field.'
    if (this.document.repetitions < 1) return 'Choose a whole number of seeds, from 1 to 1,000,000.'
    if (checkNumber(SEED, this.firstSeed)) return 'Choose a first seed, which is a whole number from 0.'
    return this.axes.length || this.document.repetitions > 1
      ? ''
      : 'Choose a parameter to vary, or several seeds.'
  })
  /** A field whose values are being tried is not in the document yet, so the sweep would run without it. */
  readonly ready = $derived(!this.obstacle && !this.scenario.lacksNetwork && !this.trying)

  /** Why networks that were tried cannot be simulated with the events of the run, by their names. */
  readonly unfitNetworks = $derived(this.base?.events?.length ? (this.unplayable['topology'] ?? {}) : {})

  get axes(): Axis[] {
    return this.placedAxes
  }

  set axes(axes: Axis[]) {
    const { base } = this
    this.heldAxes = axes.map((axis) => {
      const name = base && !isZip(axis) && CONDITIONS.find((one) => conditionPath(base, one) === axis.path)
      return name ? { ...axis, path: name } : axis
    })
    this.scenario.conditions = CONDITIONS.filter((name) => pathsOf(this.heldAxes).includes(name))
  }

  /** The fragment of the address with which the result opens. The server may have the sweep with another goal. */
  get fragment(): string {
    return this.goal ? goalFragment(this.goal) : this.chart
  }

  /** The title, if the user has typed it. */
  get typedName(): string {
    return this.title.question ? '' : this.title.text
  }

  /** Empty: the default title. */
  get name(): string {
    return this.isRetitled ? '' : this.title.text
  }

  set name(text: string) {
    this.title = { text }
  }

  async load(): Promise<void> {
    try {
      ;[this.protocols, this.scenario.schema, this.networks] = await Promise.all([
        api.serverProtocols(),
        api.schema('scenario'),
        api.networks(),
      ])
      this.loadProblem = null
    } catch (error) {
      this.problem = this.loadProblem = asProblem(error)
    }
  }

  field(path: string): SweepField | undefined {
    return this.fields.find((field) => field.path === path)
  }

  /** Returns the part of an axis that the form can edit, or null if the axis is read-only. */
  editable(axis: Axis): PlainAxis | null {
    return pathOf(axis) === this.failureAxis?.path ? null : editable(axis, this.field(pathOf(axis)))
  }

  has(path: string): boolean {
    return pathsOf(this.axes).includes(path)
  }

  /** Replaces the events of the run by automatic traffic, which suits every network. */
  replaceEvents(): void {
    this.scenario.eventless = true
    this.scenario.traffic ||= this.missingTraffic !== ''
    this.unplayable = {}
  }

  /** Adds or removes the axis of a field. A new axis gets only values that can be simulated. */
  async toggle(field: SweepField): Promise<void> {
    this.refusal = null
    if (this.has(field.path)) this.remove(field.path)
    else await this.vary(field)
  }

  /** The values are tried together with the earlier axes, so a field waits for its turn. */
  private async vary(field: SweepField): Promise<void> {
    const { path } = field
    if (this.trying === path) return
    if (this.trying) return this.trial.then(() => this.vary(field))
    this.trying = path
    this.trial = this.tryValues(field)
    const problems = await this.trial
    this.trying = ''
    const axis = proposal(field, problems)
    if (typeof axis === 'string') this.refusal = { path, reason: axis }
    else this.add(axis, field)
  }

  /**
   * Returns the axes with one more. An axis of whole networks, radios or protocols goes first, because later axes set
   * their fields.
   */
  private axesWith(axis: Axis): Axis[] {
    const others = this.axes.filter((other) => pathOf(other) !== pathOf(axis))
    return isComposite(pathOf(axis)) ? [axis, ...others] : [...others, axis]
  }

  private add(axis: Axis, { kind, path }: SweepField): void {
    this.axes = this.axesWith(axis)
    // Compare choices by default, except networks, which have no nodes in common.
    if (this.compare === null && kind === 'options' && path !== 'topology') this.compare = path
  }

  /**
   * Asks the server why each value of a field cannot be simulated (null if it can). Returns an empty list on failure.
   */
  async tryValues(field: SweepField): Promise<(string | null)[]> {
    // The scenario gets the storm of a condition only with its axis.
    if (!this.document || field.isCondition) return []
    try {
      const document = { ...this.document, axes: this.axesWith(candidates(field)), metrics: [] }
      const { problems } = await sweepsApi.values(document, field.path)
      this.unplayable[field.path] = Object.fromEntries(
        field.options.map(({ label }, i) => [label, problems[i]]),
      )
      return problems
    } catch {
      return [] // the estimate says what is wrong
    }
  }

  remove(path: string): void {
    this.axes = this.axes.filter((axis) => !pathsOf([axis]).includes(path))
    if (this.compare !== null && !this.has(this.compare)) this.compare = null
    this.goal = goalAlong(this.goal, this.axes)
    delete this.errors[path]
  }

  /** Adds an axis or replaces the axis that has the same path, and rescales the parameters that depend on it. */
  change(axis: PlainAxis): void {
    const field = this.field(axis.path)
    if (field && !this.has(axis.path)) this.add(inProportion(axis, field), field)
    else
      this.axes = this.axes.map((old) =>
        this.editable(old)?.path === axis.path ? withNames(withFirst(old, axis, field), old) : old,
      )
    delete this.errors[axis.path]
  }

  /** Makes the field at `path` a multiple of the first field of its zip. */
  multiply(path: string, times: number): void {
    this.axes = this.axes.map((axis) =>
      isZip(axis)
        ? withNames(
            { zip: axis.zip.map((member) => (member.path === path ? { path, times } : member)) },
            axis,
          )
        : axis,
    )
  }

  /** Keeps some of the values of a zipped axis. The others can be chosen again. */
  narrow(whole: ZipAxis, kept: boolean[]): void {
    const path = pathOf(whole)
    this.narrowed = { ...this.narrowed, [path]: { whole, kept } }
    const isInteger = (own: string): boolean => Boolean(titleOfPath(own, this.fields).integer)
    const axis = kept.every(Boolean) ? whole : withNames(withOnly(whole, kept, isInteger), whole)
    this.axes = this.axes.map((old) => (pathOf(old) === path ? axis : old))
  }

  /** Adds a metric to the sweep or removes it. The last metric cannot be removed. */
  measure(name: string): void {
    const now = this.measured
    const next = now.includes(name) ? now.filter((m) => m !== name) : [...now, name]
    if (next.length) this.metrics = importantFirst(next, withDeliveryRatio(next, this.protocol))
  }

  /** Makes a metric the first, which the chart shows, and keeps the `others`. */
  lead(name: string, others: readonly string[] = this.measured): void {
    this.metrics = importantFirst([name], withDeliveryRatio([...others, name], this.protocol))
    if (this.goal && !this.revised && metricOf(this.goal) !== name)
      this.goal = withMetric(this.goal, measureOf(totalOf(name), this.titles))
    const chart = new URLSearchParams(this.chart)
    chart.delete('y')
    this.chart = chart.toString()
  }

  /** Starts from a stored sweep. Fields that the user does not change stay exactly as they are stored. */
  revise(stored: SweepDocument): void {
    this.copyDocument(stored)
    this.scenario.isStored = true
    this.revised = this.ofForm && { stored, copy: this.ofForm }
  }

  /** Starts from a copy of a document. `origin` says in words where it comes from. */
  copyDocument(document: SweepDocument, origin = 'Copy of another sweep', chart = ''): void {
    this.origin = origin
    this.notes = ''
    this.json.discard()
    this.chart = chart
    this.editing = true
    this.unfolded = null
    const {
      version: _,
      name,
      base,
      axes,
      repetitions,
      first_seed,
      compare,
      metrics,
      goal,
      ...rest
    } = document
    this.scenario.start(base)
    this.automatic = {}
    this.ignored = {}
    this.axes = axes
    this.compare = compare ?? null
    this.metrics = metrics
    this.goal = goal ?? null
    this.repetitions = repetitions
    this.firstSeed = first_seed
    this.title = { text: name, question: this.question }
    this.rest = rest
    this.narrowed = {}
    this.errors = {}
    this.refusal = null
    this.unplayable = {}
  }

  /** Opens the user's own question about the current run. A copy of another sweep is discarded. */
  openOwn(): void {
    this.editing = true
    if (this.scenario.ofThisRun) return
    ;[this.axes, this.metrics, this.name, this.errors] = [[], [], '', {}]
    ;[this.repetitions, this.firstSeed] = [REPETITIONS, 1]
    this.reset()
  }

  /** Bases the sweep on the current run again. */
  reset(): void {
    this.scenario.start(null)
    if (this.title.question) this.name = ''
    this.rest = {}
    this.chart = this.notes = ''
    this.refusal = null
    this.unplayable = {}
    // Remove axes of fields that this run does not have.
    this.axes = this.axes.filter((axis) =>
      pathsOf([axis]).every((path) => this.field(path) ?? valueAt(run.scenario, path) !== undefined),
    )
    if (this.compare !== null && !this.has(this.compare)) this.compare = null
    this.goal = goalAlong(this.goal, this.axes)
  }

  /** Requests an estimate after a short delay; returns a function that cancels or withdraws it. */
  requestEstimate(document: SweepDocument): () => void {
    this.estimate = null
    this.problem = null
    const cancel = debounce(async (signal) => {
      try {
        const estimate = await sweepsApi.estimate(document, signal)
        if (signal.aborted) return
        this.estimate = estimate
        this.measurable = estimate.measurable
        this.titles = estimate.measures
        if (!this.metrics.length) this.serverDefaults = estimate.metrics
      } catch (error) {
        const problem = asProblem(error)
        const isSolved = problem.path === `base.${RATE}` && (await this.shareRate(document, signal))
        if (!signal.aborted && !isSolved) this.problem = problem
      }
    }, SETTLED_MS)
    return () => {
      cancel()
      this.estimate = this.problem = null
    }
  }

  /** Gives all runs the automatic rate that suits them all, unless a rate is written. Returns whether it did. */
  private async shareRate(document: SweepDocument, signal: AbortSignal): Promise<boolean> {
    const answer = await sweepsApi.automatic(document, signal).catch(() => null)
    const [rate] = answer?.values[RATE] ?? []
    if (signal.aborted || typeof rate !== 'number') return false
    this.neededRate = { settings: canonicalJson([this.base, this.axes]), rate }
    return true
  }

  /** Requests the automatic values and the ignored settings after a short delay; returns a function that cancels the request. */
  requestAutomatic(): () => void {
    const shared = this.sharedRate && { [RATE]: [this.sharedRate] }
    return debounce(async (signal) => {
      if (!this.document) return
      // The estimate says what is wrong.
      const answer = await sweepsApi.automatic({ ...this.document, repetitions: 1 }, signal).catch(() => null)
      if (signal.aborted) return
      this.automatic = { ...answer?.values, ...shared }
      this.ignored = answer?.ignored ?? this.ignored
    }, SETTLED_MS)
  }

  /** Starts the sweep, by default with the seeds and the goal of the form. */
  async start(changes: Partial<SweepDocument> = {}): Promise<Job | null> {
    const { document } = this
    if (!document || !this.ready) return null
    this.starting = true
    this.problem = null
    try {
      return await sweepsApi.start({ ...document, ...changes })
    } catch (error) {
      this.problem = asProblem(error)
      return null
    } finally {
      this.starting = false
    }
  }
}

export const draft = new Draft()
