/** Holds the maps of a sweep in which each node fails in turn, for the chart settings of its result. */
import { SvelteMap } from 'svelte/reactivity'
import { range } from '../../util/lists'
import { asProblem } from '../../wire/api'
import type { Problem, SweepPicture } from '../../wire/messages.gen'
import type { Schema } from '../../wire/schema'
import { sweepsApi } from '../api'
import { Asking } from '../asking.svelte'
import { fullNames, valueName } from '../dimensions'
import type { Dimension } from '../dimensions'
import type { SweepDocument } from '../document'
import { isMobile, needsWriting } from '../questions/setting'
import type { View } from '../results'
import { failureAxisOf, indicesOf, pointAt } from './axis'
import { failureMapOf, ranked } from './losses'
import type { FailureMap } from './losses'
import type { Roles } from './pins'

const MOST_SMALL_MAPS = 4
const UNKNOWN: Roles = { publishers: null, subscribers: null, roles_seed: null }

interface Source {
  id: string
  document: SweepDocument | null
  schema: Schema | null
  dims: readonly Dimension[]
  view: View | null
  /** The first metric of the sweep. The table shows the losses until the user chooses another metric. */
  metric: string | undefined
}

export class FailureMaps {
  readonly losses = new Asking((axis: number, signal) => sweepsApi.losses(this.source().id, axis, signal))
  /** Undefined until it is fetched, and null if the network is too large. */
  network = $state.raw<SweepPicture | null | undefined>()
  /** Why the network could not be fetched. */
  problem = $state.raw<Problem | null>(null)
  /** The roles that are fetched, by run. */
  private readonly rolesByRun = new SvelteMap<number, Roles>()

  constructor(private readonly source: () => Source) {}

  /** Null unless all runs have the same static network. */
  readonly axis = $derived.by(() => {
    const { document, schema } = this.source()
    if (!document || !schema || isMobile(document.base) || needsWriting(document.base, schema, 0)) return null
    return failureAxisOf(document)
  })
  /** Whether the chart is the map or its table. */
  readonly isShown = $derived.by(() => {
    const { view, metric } = this.source()
    return (
      !!this.axis &&
      (view?.chart === 'map' || (view?.chart === 'table' && view.metric === metric && !view.relative))
    )
  })
  /** The chosen index along each axis. */
  readonly at = $derived.by(() => {
    const { dims, view } = this.source()
    return dims.map(({ key }) => view?.fixed[key] ?? 0)
  })
  /** The other axes, with their chosen values. */
  readonly held = $derived.by(() =>
    this.source()
      .dims.map((dim, index) => ({ dim, index, at: this.at[index] ?? 0 }))
      .filter(({ dim, index }) => index !== this.axis?.index && dim.values.length > 1),
  )
  /** The axis of the small maps. */
  readonly compared = $derived(this.held.find(({ dim }) => dim.protocols) ?? this.held[0])
  /** The name of the chosen protocol, if an axis varies the protocol. */
  readonly protocolName = $derived(this.compared?.dim.protocols && this.compared.dim.names[this.compared.at])
  /** The chosen values of the other axes, such as "loss 5 %". */
  readonly setting = $derived(
    this.held.flatMap(({ dim, at }) => (dim.protocols ? [] : valueName(dim, at))).join(', '),
  )
  readonly map = $derived(this.mapAt(this.at))
  /** The first run of the map's baseline. The other axes may change its publishers and subscribers. */
  private readonly baselineRun = $derived.by(() => {
    const { document } = this.source()
    return document && this.axis
      ? pointAt(document, this.at.with(this.axis.index, 0)) * document.repetitions
      : 0
  })
  readonly roles = $derived(this.rolesByRun.get(this.baselineRun) ?? UNKNOWN)
  /** The maps of the first values of the compared axis. A later value replaces the last map while it is chosen. */
  readonly smallMaps = $derived.by(() => {
    if (!this.compared) return []
    const { dim, index, at: chosen } = this.compared
    const last = Math.min(MOST_SMALL_MAPS, dim.values.length) - 1
    return [...range(last), Math.max(last, chosen)].flatMap((at) => {
      const map = at === chosen ? this.map : this.mapAt(this.at.with(index, at))
      return map ? { at, title: fullNames(dim)[at] ?? '', map, isChosen: at === chosen } : []
    })
  })
  /** The number of values that have no small map. */
  readonly leftOut = $derived((this.compared?.dim.values.length ?? 0) - this.smallMaps.length)
  readonly worstRun = $derived(this.map && ranked(this.map).find(({ run }) => run !== null)?.run)
  private readonly names = $derived(new Map(this.network?.ids.map((id, v) => [id, this.network?.names[v]])))

  readonly nameOf = (id: string): string => this.names.get(id) ?? id

  private mapAt(at: readonly number[]): FailureMap | null {
    const { document } = this.source()
    return document && this.axis && failureMapOf(document, this.axis, this.losses.shown, at)
  }

  /** Returns the id of the node that fails at a point, or undefined for the baseline. */
  nodeAt(point: number): string | undefined {
    const { document } = this.source()
    return document && this.axis
      ? this.axis.nodes[indicesOf(document, point)[this.axis.index]! - 1]
      : undefined
  }

  /** Returns the id of the node that fails in a run, if the run belongs to the map that is shown. */
  nodeOfRun(run: number | null): string | undefined {
    const { document } = this.source()
    if (!document || run === null) return undefined
    const point = Math.floor(run / document.repetitions)
    const isShown = indicesOf(document, point).every((j, k) => k === this.axis?.index || j === this.at[k])
    return isShown ? this.nodeAt(point) : undefined
  }

  /** Fetches the losses of this version of the results, if there are any, and the network if it is missing. */
  async refresh(version: number | null): Promise<void> {
    if (!this.axis) return
    if (this.network === undefined && !this.problem) await this.fetchNetwork(this.source().id)
    if (version !== null) await this.losses.ask(this.axis.index, version)
  }

  async fetchNetwork(id: string): Promise<void> {
    this.problem = null
    try {
      this.network = await this.fetchPicture(id, 0)
    } catch (error) {
      this.problem = asProblem(error)
    }
  }

  /** Fetches the roles of the map that is shown, unless they are known. The map is still right without them. */
  async fetchRoles(id: string): Promise<void> {
    if (this.roles === UNKNOWN) await this.fetchPicture(id, this.baselineRun).catch(() => undefined)
  }

  private async fetchPicture(id: string, run: number): Promise<SweepPicture | null | undefined> {
    const { picture } = await sweepsApi.network(id, run)
    if (picture) this.rolesByRun.set(run, picture)
    return picture
  }
}
