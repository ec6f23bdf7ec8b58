/** A file of recorded movements: for the nodes of the present network, or with a network of its own. */
import { api, asProblem } from '../wire/api'
import type { FileChoice } from '../wire/api'
import type { GeoOrigin, Problem, UploadedNetwork } from '../wire/messages.gen'
import { FileReading } from '../state/fileReading.svelte'
import { movesUntil } from '../run/mobility'
import { withTopology } from '../state/nextScenario'
import type { Scenario, Topology } from '../run/scenario'

export class MovementFile {
  name = $state('')
  reading = $state.raw<FileReading | null>(null)
  readonly movements = $derived(this.reading?.network ?? null)
  /** The nodes of the present network take these ways. */
  keepsNetwork = $derived.by(() => this.movements?.facts.nodes === this.ids.length)
  /** Of the file's own network, m. */
  range = $derived((this.movements?.topology['range_m'] as number | undefined) ?? null)
  /** Why the ways do not fit the present network. */
  private misfit = $state.raw<Problem | null>(null)
  private base64 = ''

  /** `ids`: of the present network; none if its nodes cannot move. `origin`: where that network is on the Earth. */
  constructor(
    private readonly ids: readonly string[],
    private readonly origin: GeoOrigin | null = null,
  ) {}

  get problem(): Problem | null {
    return this.reading?.problem ?? this.misfit
  }

  /** The present network has a node for every way. */
  get fits(): boolean {
    return this.movements !== null && this.movements.facts.nodes <= this.ids.length
  }

  /** When the last node arrives, s. */
  get lasts(): number {
    return movesUntil(this.movements)
  }

  async read(file: File): Promise<void> {
    this.name = file.name
    this.base64 = await asBase64(file)
    this.reading = new FileReading((choice) => this.ask(choice, null))
    await this.reading.read()
  }

  /** What changes in the scenario; null: the file cannot be used so. */
  async change(): Promise<Partial<Scenario> | null> {
    if (!this.reading || !this.movements) return null
    if (this.keepsNetwork) {
      try {
        const { mobility } = await this.ask(this.reading.choice, [...this.ids])
        return mobility ? { mobility } : null
      } catch (error) {
        this.misfit = asProblem(error)
        return null
      }
    }
    const { topology, mobility } = this.movements
    if (!mobility) return null
    const own = { ...topology, ...(this.range === null ? {} : { range_m: this.range }) } as Topology
    return { ...withTopology(own, this.name.replace(/(\.[^.]*)?(\.gz)?$/i, '')), mobility, workload: null }
  }

  private ask(choice: FileChoice, nodes: string[] | null): Promise<UploadedNetwork> {
    this.misfit = null
    const origin = nodes && this.origin
    return api.movements({ base64: this.base64, filename: this.name, nodes, origin, ...choice })
  }
}

/** The bytes as they are: the server finds the encoding, and unpacks gzip. */
async function asBase64(file: File): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  const PIECE = 8192 // a call takes only so many arguments
  let binary = ''
  for (let at = 0; at < bytes.length; at += PIECE)
    binary += String.fromCharCode(...bytes.subarray(at, at + PIECE))
  return btoa(binary)
}
