/** Holds the protocol of the next run. Its parameters adapt to the radio, unless the user has set them. */
import { isNumeric } from '../../run/paramText'
import { companions, hintsOf } from '../../run/radios'
import type { Companion } from '../../run/radios'
import { run } from '../../run/run.svelte'
import { radioFacts, isSelectable } from '../../run/scenario'
import type { Radio, Scenario } from '../../run/scenario'
import { withCompanions } from '../../run/suited'
import type { Catalogue } from '../../run/suited'
import type { AskedTimers } from '../../state/openPanels.svelte'
import { debounce } from '../../util/debounce'
import { checkNumber } from '../../util/numberRange'
import { api, asProblem } from '../../wire/api'
import type { Caution, Param, Problem, Protocol } from '../../wire/messages.gen'
import type { RadioChoice } from '../radio/radioChoice.svelte'

type Params = Record<string, unknown>

/** Whether an empty field stands for the default, as for the root. Empty text and a class's centre node are values. */
const isLeftEmpty = (p: Param, value: unknown): boolean =>
  value === '' && p.kind !== 'text' && (p.default === '' || (p.default === '*' && !p.is_set))

export class ProtocolChoice {
  /** The timers of a step of the repair, which the form shows first. */
  timers = $state.raw<Pick<AskedTimers, 'step' | 'names'> | null>(null)
  private picked = $state.raw<Protocol | null>(null)
  /** By the name of the protocol, so that a look at another protocol loses nothing. undefined: left to the engine. */
  private edits = $state.raw<Record<string, Params>>({})
  /** The parameters that are not to follow the radio. */
  declined = $state<Record<string, boolean>>({})
  /** What automatic link selection sets in the next run, as far as the server has said. */
  automatic = $state.raw<Params>({})
  /** What the server says about the parameters: warnings, or an error. */
  cautions = $state.raw<Caution[]>([])
  clash = $state.raw<Problem | null>(null)

  constructor(
    private readonly catalogue: Catalogue,
    private readonly base: () => Scenario | null,
    private readonly radio: RadioChoice,
    /** The protocol of the base, if that is not the protocol of the present run. */
    private readonly proposed: () => Protocol | undefined,
  ) {}

  readonly before = $derived.by(() => this.proposed() ?? run.protocol ?? this.catalogue.protocols[0]!)
  readonly chosen = $derived(this.picked ?? this.before)
  private readonly newRadio = $derived.by(() => (this.radio.isChanged ? this.radio.radio : null))
  private readonly inherited = $derived(this.inheritedBy(this.chosen, this.newRadio))
  private readonly edited = $derived(this.edits[this.chosen.name] ?? {})
  readonly params = $derived(this.paramsOn(this.newRadio))
  /** What the new radio changes in the parameters. */
  readonly companions = $derived(
    this.newRadio
      ? this.companionsOf(this.chosen, this.newRadio).filter(({ param }) => !(param.name in this.edited))
      : [],
  )
  /** Whether links can lose frames in the next run, as in `Scenario.may_have_weak_links`. */
  readonly mayHaveWeakLinks = $derived.by(
    () =>
      Boolean(this.radio.values['loss'] || this.base()?.topology['trace']) ||
      radioFacts(this.radio.radio).has_weak_links,
  )
  private readonly settingBefore = $derived(run.scenario?.link_selection ?? 'auto')
  private setting = $derived(this.settingBefore)
  readonly isSwitched = $derived(this.setting !== this.settingBefore)
  /** The scenario's setting for link selection, unless that is and was the default. */
  readonly change = $derived(
    this.isSwitched || this.setting === 'off' ? { link_selection: this.setting } : {},
  )
  /** Whether another protocol or other parameters are chosen. */
  readonly isEdited = $derived(
    this.chosen.name !== this.before.name ||
      this.chosen.params.some((p) => {
        const before = this.inherited[p.name] ?? (this.overrules(p) ? undefined : p.default)
        return p.name in this.edited && this.edited[p.name] !== before
      }),
  )
  readonly isChanged = $derived(this.isEdited || this.isSwitched)
  private readonly isInRange = $derived(
    this.chosen.params
      .filter(isNumeric)
      .every((p) => checkNumber({ ...p, integer: p.kind === 'int' }, this.valueOf(p)) === null),
  )
  readonly lack = $derived(this.isInRange && !this.clash ? '' : 'Correct the parameters')

  /** Keeps `cautions` and `clash` up to date. Call it while a component initialises. */
  watch(): void {
    const question = $derived(JSON.stringify([this.chosen.name, this.params]))
    $effect(() => {
      const [name, params] = JSON.parse(question) as [string, Params]
      if (!this.isInRange) return
      return debounce(async (signal) => {
        try {
          const answer = await api.cautions(name, params)
          if (!signal.aborted) [this.cautions, this.clash] = [answer, null]
        } catch (error) {
          if (!signal.aborted) [this.cautions, this.clash] = [[], asProblem(error)]
        }
      })
    })
  }

  choose(protocol: Protocol): void {
    if (protocol.name !== this.chosen.name) [this.cautions, this.clash, this.timers] = [[], null, null]
    this.picked = protocol
  }

  /** Chooses the protocol of a compared run, with the parameters of that run. */
  adopt(name: string, params: Params): void {
    const protocol = this.catalogue.protocols.find((offered) => offered.name === name)
    if (!protocol) return
    this.choose(protocol)
    this.edit(Object.fromEntries(protocol.params.map((p) => [p.name, params[p.name]])))
  }

  /** Returns the value to show for a parameter: edited, inherited, automatic or default, in that order. */
  valueOf({ name, default: initial }: Param): unknown {
    const given = (name in this.edited ? this.edited : this.inherited)[name]
    return given === undefined ? (this.automatic[name] ?? initial) : given
  }

  /**
   * Sets a parameter. Setting a link threshold ends automatic link selection, so the other automatic values become
   * explicit too.
   */
  set({ name, role }: Param, value: unknown): void {
    const shown = role.startsWith('quality_') && (value || role === 'quality_out') ? this.automatic : {}
    this.edit({ ...shown, [name]: value })
  }

  /** Whether the engine chooses the links. It does not if the scenario has its own threshold. */
  get selectsLinks(): boolean {
    const hasThreshold = this.chosen.params.some((p) => p.role === 'quality_in' && p.name in this.params)
    return this.setting === 'auto' && !hasThreshold
  }

  /** Turning it on removes the user's threshold, and the values that go with it. */
  set selectsLinks(on: boolean) {
    const given = this.chosen.params.filter((p) => isSelectable(p) && p.name in this.params)
    // A timeout that was scaled along with the hello period must stay longer than that period.
    const removed = given.filter((p) => !(p.multiple_of in this.params))
    if (on && given.some(({ role }) => role === 'quality_in'))
      this.edit(Object.fromEntries(removed.map(({ name }) => [name, undefined])))
    this.setting = on ? 'auto' : 'off'
  }

  private edit(values: Params): void {
    this.edits = { ...this.edits, [this.chosen.name]: { ...this.edited, ...values } }
  }

  /** Whether even the default of this parameter has to be written down, because it replaces an automatic value. */
  private overrules(param: Param): boolean {
    return this.mayHaveWeakLinks && isSelectable(param)
  }

  /** Returns the parameters of the chosen protocol, adapted to `radio`. Null means the radio of the base scenario. */
  paramsOn(radio: Radio | null): Params {
    const params = { ...this.inheritedBy(this.chosen, radio), ...this.edited }
    for (const param of this.chosen.params) {
      const value = params[param.name]
      const isDefault = JSON.stringify(value) === JSON.stringify(param.default)
      const isUsual = isLeftEmpty(param, value) || (isDefault && !this.overrules(param))
      if (value === undefined || (param.name in this.edited && isUsual)) delete params[param.name]
    }
    return params
  }

  /** The parameters of a protocol before the user edits any. */
  inheritedBy(protocol: Protocol, radio: Radio | null): Params {
    const own = this.base()?.protocol.params ?? {}
    const taken = this.companionsOf(protocol, radio).filter(({ param }) => !this.declined[param.name])
    if (protocol.name === this.before.name) return withCompanions(own, taken)
    // Another root would give another tree and ring, although the network stays the same.
    const keepsRoot = own['root'] && protocol.params.some(({ name }) => name === 'root')
    return withCompanions(keepsRoot ? { root: own['root'] } : {}, taken)
  }

  /**
   * Returns the parameters of a compared run. Parameters that it shares with `main` keep their values, so that only the
   * protocol differs.
   */
  rivalOf(main: Scenario, rival: Protocol): Params {
    const edited = this.edits[rival.name] ?? {}
    if (rival.name === main.protocol.name) return this.params
    const declared = (rival.name === this.chosen.name ? this.before : this.chosen).params
    const params = { ...this.inheritedBy(rival, this.newRadio) }
    for (const { name, layer, kind } of rival.params) {
      const isShared = declared.some((p) => p.name === name && p.layer === layer && p.kind === kind)
      if (name in edited) params[name] = edited[name]
      else if (isShared) params[name] = main.protocol.params?.[name]
    }
    for (const p of rival.params) {
      const value = params[p.name]
      if (value === undefined || (value === null && !p.optional) || isLeftEmpty(p, value))
        delete params[p.name]
    }
    return params
  }

  /** Returns the parameter changes that adapt a protocol to a radio. A null `radio` means that the radio stays. */
  private companionsOf(protocol: Protocol, radio: Radio | null): Companion[] {
    const from = hintsOf(this.radio.before, this.catalogue.models)
    const to = radio ? hintsOf(radio, this.catalogue.models) : from
    if (protocol.name !== this.before.name) return companions(protocol, {}, undefined, to)
    return radio ? companions(protocol, this.base()?.protocol.params ?? {}, from, to) : []
  }
}
