/** Reads a file of recorded movements, either for the nodes of the current network or as a network of its own. */
import { api, asProblem } from '../../wire/api'
import type { FileChoice } from '../../wire/api'
import type { GeoOrigin, Problem, ProjectedOrigin, UploadedNetwork } from '../../wire/messages.gen'
import { withoutSecrets } from '../../wire/secrets'
import { FileReading } from '../../state/fileReading.svelte'
import { movesUntil } from '../../run/mobility'
import { withTopology } from '../../state/nextScenario'
import type { Scenario, Topology } from '../../run/scenario'
import { checkNumber, RADIO_RANGE } from '../../util/numberRange'
import { withoutExtension } from '../network/fileNetwork.svelte'

/** `ids`: none if the nodes cannot move. `origin`: where the network is on the Earth. */
interface PresentNetwork {
  ids: readonly string[]
  origin: GeoOrigin | ProjectedOrigin | null
}

export class MovementFile {
  name = $state('')
  reading = $state.raw<FileReading | null>(null)
  readonly movements = $derived(this.reading?.network ?? null)
  /** Every command renews `present`, which must not reset the user's choice below. */
  private readonly presentNodes = $derived.by(() => this.present().ids.length)
  /** The nodes of the present network take these paths. */
  keepsNetwork = $derived(this.movements?.facts.nodes === this.presentNodes)
  /** Of the file's own network, m. */
  range = $derived((this.movements?.topology['range_m'] as number | undefined) ?? null)
  /** The server's answer when it was asked to assign these movements to the present nodes. */
  private assigned = $state.raw<{
    movements: UploadedNetwork
    paths?: Scenario['mobility'] | null
    problem?: Problem
  } | null>(null)
  private readonly answer = $derived(
    this.keepsNetwork && this.assigned?.movements === this.movements ? this.assigned : null,
  )
  /** The mobility of the present network; null: the paths are not assigned to its nodes. */
  readonly paths = $derived(this.answer?.paths ?? null)
  private file = new Blob()

  constructor(private readonly present: () => PresentNetwork) {}

  get problem(): Problem | null {
    return this.reading?.problem ?? this.answer?.problem ?? null
  }

  /** The present network has a node for every path. */
  get fits(): boolean {
    return this.movements !== null && this.movements.facts.nodes <= this.presentNodes
  }

  /** When the last node arrives, s. */
  get lasts(): number {
    return movesUntil(this.movements)
  }

  /** A run on the file's own network; null: the present network stays, or the file cannot be used. */
  get scenario(): Scenario | null {
    const { movements, range } = this
    if (!movements?.mobility || this.keepsNetwork || checkNumber(RADIO_RANGE, range) !== null) return null
    const own = { ...movements.topology, range_m: range } as unknown as Topology
    return { ...withTopology(own, withoutExtension(this.name)), mobility: movements.mobility }
  }

  async read(file: File): Promise<void> {
    this.name = file.name
    this.file = file
    this.reading = new FileReading((choice) => this.ask(choice, null))
    await this.reading.read()
  }

  /** Asks the server to assign the file's paths to the nodes of the current network. */
  async assign(): Promise<void> {
    const { reading, movements } = this
    if (!reading || !movements) return
    const answer = await this.ask(reading.choice, [...this.present().ids]).then(
      ({ mobility }) => ({ paths: mobility }),
      (error: unknown) => ({ problem: asProblem(error) }),
    )
    if (movements === this.movements) this.assigned = { movements, ...answer }
  }

  /** Sends the file to the server for parsing. With `nodes`, the server assigns the paths to these ids. */
  private async ask(choice: FileChoice, nodes: string[] | null): Promise<UploadedNetwork> {
    const origin = nodes && this.present().origin
    const filename = this.name
    const base64 = await asBase64(await withoutSecrets(this.file))
    return api.movements({ base64, filename, nodes, origin, ...choice })
  }
}

/** Encodes the file's raw bytes as base64. The server detects the text encoding, and unpacks gzip. */
async function asBase64(file: Blob): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  const PIECE = 8192 // a call takes only so many arguments
  let binary = ''
  for (let at = 0; at < bytes.length; at += PIECE)
    binary += String.fromCharCode(...bytes.subarray(at, at + PIECE))
  return btoa(binary)
}
