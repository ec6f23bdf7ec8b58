/** The protocol of the next run. Its parameters follow the radio, except for those that the user has set. */
import { companions } from '../../run/radios'
import type { Companion } from '../../run/radios'
import { run } from '../../run/run.svelte'
import type { Radio, Scenario } from '../../run/scenario'
import { withCompanions } from '../../run/suited'
import type { Catalogue } from '../../run/suited'
import { debounce } from '../../util/debounce'
import { checkNumber } from '../../util/numberRange'
import { api, asProblem } from '../../wire/api'
import type { Caution, Param, Problem, Protocol } from '../../wire/messages.gen'
import type { RadioChoice } from '../radio/radioChoice.svelte'

type Params = Record<string, unknown>

export const isNumeric = ({ kind }: Param): boolean => kind === 'int' || kind === 'float'

export class ProtocolChoice {
  private picked = $state.raw<Protocol | null>(null)
  /** By the name of the protocol, so that a look at another protocol loses nothing. */
  private edits = $state.raw<Record<string, Params>>({})
  /** The parameters that are not to follow the radio. */
  declined = $state<Record<string, boolean>>({})
  /** What the server says about the parameters: warnings, or an error. */
  cautions = $state.raw<Caution[]>([])
  clash = $state.raw<Problem | null>(null)

  constructor(
    private readonly catalogue: Catalogue,
    private readonly base: () => Scenario | null,
    private readonly radio: RadioChoice,
  ) {}

  readonly before = $derived.by(() => run.protocol ?? this.catalogue.protocols[0]!)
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
  readonly isChanged = $derived(
    this.chosen.name !== this.before.name ||
      this.chosen.params.some((p) => this.valueOf(p) !== (this.inherited[p.name] ?? p.default)),
  )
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
    if (protocol.name !== this.chosen.name) [this.cautions, this.clash] = [[], null]
    this.picked = protocol
  }

  valueOf({ name, default: initial }: Param): unknown {
    return name in this.edited ? this.edited[name] : (this.inherited[name] ?? initial)
  }

  set({ name }: Param, value: unknown): void {
    this.edits = { ...this.edits, [this.chosen.name]: { ...this.edited, [name]: value } }
  }

  /** The parameters of the chosen protocol on another radio; null: on the radio of the base. */
  paramsOn(radio: Radio | null): Params {
    const params = { ...this.inheritedBy(this.chosen, radio), ...this.edited }
    for (const { name, default: initial } of this.chosen.params)
      if (name in this.edited && (params[name] === initial || params[name] === '')) delete params[name]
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

  /** The parameters of a compared run. Those that it shares with `main` keep their values, so that only the protocol differs. */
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
    return Object.fromEntries(Object.entries(params).filter(([, value]) => (value ?? '') !== ''))
  }

  private companionsOf(protocol: Protocol, radio: Radio | null): Companion[] {
    const [from, to] = [this.radio.before, radio ?? this.radio.before].map((r) => this.radio.modelOf(r.kind))
    if (protocol.name !== this.before.name) return companions(protocol, {}, undefined, to)
    return radio ? companions(protocol, this.base()?.protocol.params ?? {}, from, to) : []
  }
}
