/** Holds the state of reading a network file: the server's preview, the chosen format and columns, and the result. */
import { ApiError, asProblem } from '../wire/api'
import type { FileChoice } from '../wire/api'
import type { FileCandidate, FilePreview, Problem, UploadedNetwork } from '../wire/messages.gen'

export class FileReading {
  preview = $state.raw<FilePreview | null>(null)
  choice = $state.raw<FileChoice>({ format: '', columns: [] })
  network = $state.raw<UploadedNetwork | null>(null)
  problem = $state.raw<Problem | null>(null)
  /** The ways to read an ambiguous file. They stay after a choice, so that the user can compare the results. */
  candidates = $state.raw<FileCandidate[]>([])
  /** Counts requests, so that a slow answer does not replace a later answer. */
  private asked = 0

  /** `ask` makes the server read the file with the given choice. */
  constructor(private readonly ask: (choice: FileChoice) => Promise<UploadedNetwork>) {}

  /** Whether the user's choice is this candidate. */
  isChosen({ format, columns, sheet, header }: FileCandidate): boolean {
    const { choice } = this
    const isSameTable = sheet === (choice.sheet ?? '') && header === (choice.header ?? null)
    return isSameTable && format === choice.format && columns.join() === choice.columns.join()
  }

  /** Has the server read the file with this choice, and stores the network or the problem. */
  async read(choice: FileChoice = this.choice): Promise<void> {
    const question = ++this.asked
    this.choice = choice
    try {
      const network = await this.ask(choice)
      if (question !== this.asked) return
      this.network = network
      this.preview = network.preview
      this.problem = null
    } catch (error) {
      if (question !== this.asked) return
      this.network = null
      const preview = error instanceof ApiError ? error.preview : null
      this.preview = preview ?? this.preview
      if (preview?.readings.length) this.candidates = preview.readings
      this.problem = { ...asProblem(error), ...(preview && { allowed: preview.allowed }) }
    }
  }
}
