/** Holds the protocol of the next run. Its parameters are only those that the user or the base has written. */
import { isNumeric } from '../../run/paramText'
import { run } from '../../run/run.svelte'
import { radioFacts } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import type { AskedTimers } from '../../state/openPanels.svelte'
import { debounce } from '../../util/debounce'
import { checkNumber } from '../../util/numberRange'
import { api } from '../../wire/api'
import type { Caution, Param, Protocol } from '../../wire/messages.gen'
import type { RadioChoice } from '../radio/radioChoice.svelte'

type Params = Record<string, unknown>

const withoutOmitted = (params: Params): Params =>
  Object.fromEntries(Object.entries(params).filter(([, value]) => value !== undefined))

export class ProtocolChoice {
  /** The timers of a step of the repair, which the form shows first. */
  timers = $state.raw<Pick<AskedTimers, 'step' | 'names'> | null>(null)
  private picked = $state.raw<Protocol | null>(null)
  /** By the name of the protocol, so that a look at another protocol loses nothing. undefined: left to the engine. */
  private edits = $state.raw<Record<string, Params>>({})
  /** The user's own choice, while the form shows the protocol of a run and nothing is edited. */
  private beforeVisit: [Protocol | null, Record<string, Params>] | null = null
  /** The server's warnings about the parameters. */
  cautions = $state.raw<Caution[]>([])

  constructor(
    private readonly protocols: readonly Protocol[],
    private readonly base: () => Scenario | null,
    private readonly radio: RadioChoice,
    /** The parameters that the server has chosen, by their names. */
    readonly automatic: () => Params,
    /** The protocol of the base, if that is not the protocol of the present run. */
    private readonly proposed: () => Protocol | undefined,
  ) {}

  readonly before = $derived.by(() => this.proposed() ?? run.protocol ?? this.protocols[0]!)
  readonly chosen = $derived(this.picked ?? this.before)
  private readonly inherited = $derived(this.inheritedBy(this.chosen))
  private readonly edited = $derived(this.edits[this.chosen.name] ?? {})
  readonly params = $derived(withoutOmitted({ ...this.inherited, ...this.edited }))
  /** Whether links can lose frames in the next run, as in `Scenario.may_have_weak_links`. */
  readonly mayHaveWeakLinks = $derived.by(
    () =>
      Boolean(this.radio.values['loss'] || this.base()?.topology['trace']) ||
      radioFacts(this.radio.radio).has_weak_links,
  )
  private readonly settingBefore = $derived(run.scenario?.link_selection ?? 'auto')
  private setting = $derived(this.settingBefore)
  /** Whether the base keeps omitted parameters at the protocol's declared defaults, as links of earlier versions do. */
  readonly wasDeclared = $derived.by(() => this.base()?.protocol_defaults === 'declared')
  adaptsDefaults = $derived(!this.wasDeclared)
  readonly isSwitched = $derived(
    this.setting !== this.settingBefore || this.adaptsDefaults === this.wasDeclared,
  )
  /** The scenario's settings for omitted parameters. Undefined removes a setting. */
  readonly change = $derived({
    link_selection: this.setting === 'off' ? 'off' : undefined,
    protocol_defaults: this.adaptsDefaults ? undefined : 'declared',
  })
  /** Whether another protocol or other parameters are chosen. */
  readonly isEdited = $derived(
    this.chosen.name !== this.before.name ||
      Object.entries(this.edited).some(
        ([name, x]) => JSON.stringify(x) !== JSON.stringify(this.inherited[name]),
      ),
  )
  readonly isChanged = $derived(this.isEdited || this.isSwitched)
  private readonly isInRange = $derived(
    this.chosen.params
      .filter((p) => isNumeric(p) && p.name in this.params)
      .every((p) => checkNumber({ ...p, integer: p.kind === 'int' }, this.params[p.name]) === null),
  )
  readonly lack = $derived(this.isInRange ? '' : 'Correct the parameters')

  /** Keeps `cautions` up to date. Call it while a component initialises. */
  watch(): void {
    const question = $derived.by(() => {
      const declared = new Set(this.chosen.params.map(({ name }) => name))
      const automatic = Object.entries(this.automatic()).filter(([name]) => declared.has(name))
      return JSON.stringify([this.chosen.name, { ...Object.fromEntries(automatic), ...this.params }])
    })
    $effect(() => {
      const [name, params] = JSON.parse(question) as [string, Params]
      if (!this.isInRange) return
      return debounce(async (signal) => {
        // An automatic value may be that of the previous edit, so only the check of the whole draft reports errors.
        const answer = await api.cautions(name, params).catch(() => [])
        if (!signal.aborted) this.cautions = answer
      })
    })
  }

  choose(protocol: Protocol): void {
    if (protocol.name !== this.chosen.name) [this.cautions, this.timers] = [[], null]
    this.picked = protocol
    this.beforeVisit = null
  }

  /** Shows the protocol of a run, with the parameters of a compared run. It stays chosen only if the user edits it. */
  visit(name: string | undefined, params?: Params): void {
    const protocol = this.protocols.find((offered) => offered.name === name)
    if (!protocol) return
    const own = this.beforeVisit ?? [this.picked, this.edits]
    this.choose(protocol)
    if (params) this.edit(Object.fromEntries(protocol.params.map((p) => [p.name, params[p.name]])))
    this.beforeVisit = own
  }

  /** Returns to the user's own choice, unless the visited protocol was edited. */
  endVisit(): void {
    if (this.beforeVisit) [this.picked, this.edits] = this.beforeVisit
    this.beforeVisit = this.timers = null
  }

  /** Writes a parameter, or leaves it to the engine if `value` is undefined. */
  set({ name }: Param, value: unknown): void {
    this.edit({ [name]: value })
  }

  /** Whether the engine chooses the links. It does not if the scenario has its own threshold. */
  get selectsLinks(): boolean {
    const hasThreshold = this.chosen.params.some((p) => p.role === 'quality_in' && p.name in this.params)
    return this.setting === 'auto' && !hasThreshold
  }

  /** Turning it on removes the user's thresholds. */
  set selectsLinks(on: boolean) {
    for (const p of this.chosen.params) if (on && p.role.startsWith('quality_')) this.set(p, undefined)
    this.setting = on ? 'auto' : 'off'
  }

  private edit(values: Params): void {
    this.edits = { ...this.edits, [this.chosen.name]: { ...this.edited, ...values } }
    this.beforeVisit = null
  }

  /** The parameters of a protocol before the user edits any. */
  inheritedBy(protocol: Protocol): Params {
    const own = this.base()?.protocol.params ?? {}
    if (protocol.name === this.before.name) return own
    // Another root would give another tree and ring, although the network stays the same.
    const keepsRoot = own['root'] && protocol.params.some(({ name }) => name === 'root')
    return keepsRoot ? { root: own['root'] } : {}
  }

  /**
   * Returns the parameters of a compared run. Parameters that it shares with `main` keep their values, so that only the
   * protocol differs.
   */
  rivalOf(main: Scenario, rival: Protocol): Params {
    const edited = this.edits[rival.name] ?? {}
    if (rival.name === main.protocol.name) return this.params
    const declared = (rival.name === this.chosen.name ? this.before : this.chosen).params
    const params = { ...this.inheritedBy(rival) }
    for (const { name, layer, kind } of rival.params) {
      const isShared = declared.some((p) => p.name === name && p.layer === layer && p.kind === kind)
      if (name in edited) params[name] = edited[name]
      else if (isShared) params[name] = main.protocol.params?.[name]
    }
    for (const p of rival.params) if (params[p.name] === null && !p.optional) delete params[p.name]
    return withoutOmitted(params)
  }
}
