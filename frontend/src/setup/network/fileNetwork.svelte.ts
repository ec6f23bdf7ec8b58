/** Holds a network from a file, with the settings that the user chooses before its run. */
import { run } from '../../run/run.svelte'
import { radioOf, withFields } from '../../run/scenario'
import type { Scenario } from '../../run/scenario'
import { withTopology } from '../../state/nextScenario'
import { checkNumber, RADIO_RANGE } from '../../util/numberRange'
import type { Protocol, UploadedNetwork } from '../../wire/messages.gen'
import { radioForFile } from '../radio/ownMesh'
import { isLossy, TRACE_SPEED, TRACE_START } from './linkTrace'
import { keepNodes, linksWithin, partsOf } from './reach'
import type { Written } from './reach'

/** With more nodes the links are not drawn anew while the range changes. */
const MOST_NODES = 3000

/** Removes the extension and any `.gz` from a file name, so that campus.csv.gz becomes "campus". */
export const withoutExtension = (file: string): string => file.replace(/(\.[^.]*)?(\.gz)?$/i, '')

export class FileNetwork {
  readonly topology: Written
  /** The range that the file suggests; null: its links are given. */
  readonly offered: number | null
  /** The file has losses or signals, which the automatic radio uses, whereas the present radio might ignore them. */
  private readonly hasMeasurements: boolean
  range = $state<number | null>(null)
  /** In a mesh all nodes subscribe, so that every node that is cut off shows in the deliveries. */
  subscribers = $derived.by((): number | null =>
    this.network.mesh ? this.nodes : Number(this.network.workload['subscribers'] ?? 1),
  )
  publishers = $state<number | null>(null)
  start = $state<number | null>(null)
  speed = $state<number | null>(null)
  largestOnly = $state(false)

  constructor(
    readonly network: UploadedNetwork,
    private readonly file: string,
    private readonly protocols: readonly Protocol[],
    /** The range of a radio that makes its own links. It decides the preview, and never enters the network. */
    readonly reach: () => number | null,
  ) {
    const topology = (this.topology = network.topology as unknown as Written)
    this.range = this.offered = topology.range_m ?? null
    const hasLossyTrace = topology.trace !== undefined && isLossy(topology.trace)
    this.hasMeasurements = Boolean(network.mesh || topology.quality) || hasLossyTrace
    this.publishers = Number(network.workload['publishers'] ?? 1)
    this.start = topology.trace?.start_s ?? 0
    this.speed = topology.trace?.speed ?? 1
  }

  /** Hellos would overload the radio of a mesh. Edited code stays, and so does a protocol that runs on such a radio. */
  readonly protocol = $derived.by(() => {
    const { mesh } = this.network
    return mesh && !run.edited && radioOf(run.effective).kind !== mesh.radio['kind']
      ? this.protocols.find(({ name }) => name === mesh.protocol)
      : undefined
  })

  private get shownRange(): number | null {
    return this.reach() ?? this.range
  }

  /** Whether the preview recomputes the links, because the user or the radio changes the range of a small enough network. */
  get hasOtherRange(): boolean {
    return (
      this.shownRange !== this.offered && this.shownRange !== null && this.network.facts.nodes <= MOST_NODES
    )
  }

  readonly links = $derived.by(() => {
    if (!this.hasOtherRange || this.shownRange === null) return this.network.drawing.links
    return linksWithin(
      { ...this.network.drawing, z: this.topology.nodes.map(({ z }) => z ?? 0) },
      this.shownRange,
    )
  })
  readonly parts = $derived.by(() => partsOf(this.network.facts.nodes, this.links))
  readonly largest = $derived(this.parts[0] ?? [])
  /** How many nodes the run has. */
  readonly nodes = $derived.by(() => (this.largestOnly ? this.largest.length : this.network.facts.nodes))

  /** The range for one side of the traffic. Traffic needs both sides, so 0 is allowed only if the `other` side is 0 too. */
  countRange(other: number | null): { lo: number; hi: number; integer: true } {
    return { lo: other ? 1 : 0, hi: this.nodes, integer: true }
  }

  /** The offered range is always allowed, although one distant node can make it longer than that of any radio. */
  get rangeLimits(): { lo: number; hi: number } {
    const { lo, hi } = RADIO_RANGE
    return { lo: Math.min(lo, this.offered ?? lo), hi: Math.max(hi, this.offered ?? hi) }
  }

  get rangeError(): string | null {
    return this.offered === null ? null : checkNumber(this.rangeLimits, this.range)
  }

  private get isValid(): boolean {
    return [
      this.rangeError,
      checkNumber(TRACE_START, this.start),
      checkNumber(TRACE_SPEED, this.speed),
      checkNumber(this.countRange(this.publishers), this.subscribers),
      checkNumber(this.countRange(this.subscribers), this.publishers),
    ].every((error) => error === null)
  }

  /** The scenario for this network and its settings, or null while a setting is invalid. */
  get scenario(): Scenario | null {
    if (!this.isValid) return null
    const { topology, subscribers, publishers } = this
    const ranged = this.range === this.offered ? topology : { ...topology, range_m: this.range ?? 0 }
    const { start, speed } = this
    const trace = topology.trace && {
      ...topology.trace,
      ...(start !== (topology.trace.start_s ?? 0) && { start_s: start ?? 0 }),
      ...(speed !== (topology.trace.speed ?? 1) && { speed: speed ?? 1 }),
    }
    const timed = trace ? { ...ranged, trace } : ranged
    const chosen = this.largestOnly ? keepNodes(timed, this.largest) : timed
    const { mobility, workload } = this.network
    return withFields(withTopology(chosen, withoutExtension(this.file)), {
      mobility,
      workload: subscribers || publishers ? { ...workload, subscribers, publishers } : null,
      ...(this.hasMeasurements && { radio: radioForFile(this.network) }),
      ...(this.protocol && { protocol: { name: this.protocol.name } }),
    })
  }
}
