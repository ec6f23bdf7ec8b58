/** How a file is read: its beginning as the server saw it, and the format and columns that the user chose. */
import { ApiError, asProblem } from '../wire/api'
import type { FileChoice } from '../wire/api'
import type { FilePreview, Problem, UploadedNetwork } from '../wire/messages.gen'

export class FileReading {
  preview = $state.raw<FilePreview | null>(null)
  choice = $state.raw<FileChoice>({ format: '', columns: [] })
  network = $state.raw<UploadedNetwork | null>(null)
  problem = $state.raw<Problem | null>(null)
  /** Counts questions, so that a slow answer does not replace a later one. */
  private asked = 0

  /** `ask`: has the server read the file. */
  constructor(private readonly ask: (choice: FileChoice) => Promise<UploadedNetwork>) {}

  /** Reads the file in this way. */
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
      this.preview = (error instanceof ApiError && error.preview) || this.preview
      this.problem = withoutOptions(asProblem(error))
    }
  }
}

/** The engine's remedies name options of the command line; the page has fields for them. */
function withoutOptions(problem: Problem): Problem {
  const allowed = problem.allowed.startsWith('--format ')
    ? 'one of the formats below'
    : problem.allowed
        .replace(/--format list names all/, 'the list below has all formats')
        .replace(/--format or --columns|--format|--columns/g, 'a choice below')
  return { ...problem, allowed }
}
