/** Reads the network or scenario file that the user has chosen or dropped. */
import { run } from '../run/run.svelte'
import { api, asProblem } from '../wire/api'
import type { Problem, UploadedNetwork } from '../wire/messages.gen'
import { FileReading } from './fileReading.svelte'
import { notices } from './notices.svelte'
import { opening } from './open.svelte'
import { ui } from './openPanels.svelte'

/** Reads networks from files. */
class Upload {
  file = $state('')
  /** Counts the files that the user has given. */
  turn = $state(0)
  /** The state of reading the file, if it is a network file. */
  reading = $state.raw<FileReading | null>(null)
  busy = $state(false)
  private scenarioProblem = $state.raw<Problem | null>(null)

  get problem(): Problem | null {
    return this.scenarioProblem ?? this.reading?.problem ?? null
  }

  /** Whether the file can be read as soon as the user chooses one of its readings. */
  get isQuestion(): boolean {
    return Boolean(this.reading?.preview?.readings.length)
  }

  get network(): UploadedNetwork | null {
    return this.reading?.network ?? null
  }

  clear(): void {
    this.scenarioProblem = this.reading = null
    this.file = ''
  }

  /** Reads a network file, or opens a scenario document at once. */
  async read(file: File): Promise<void> {
    this.clear()
    this.file = file.name
    this.turn++
    this.busy = true
    try {
      const scenario = await scenarioIn(file)
      if (scenario) {
        // The author of a scenario has planned its time, so it does not hurry.
        if (await opening.replace({ scenario })) void tellSelection()
        this.clear()
        ui.setup = null
      } else {
        this.reading = new FileReading((choice) => api.upload(file, choice))
        await this.reading.read()
      }
    } catch (error) {
      this.scenarioProblem = asProblem(error)
    } finally {
      this.busy = false
    }
  }
}

/** Tells the user if links are selected automatically, because a file does not say whether it was written for that. */
async function tellSelection(): Promise<void> {
  await opening.settled()
  const threshold = run.protocol?.params.find(({ role }) => role === 'quality_in')
  if (!run.welcomed || !(`protocol.params.${threshold?.name}` in run.automatic)) return
  const text = 'Some links are weak. Under Protocol you can see the chosen values, or turn the selection off.'
  notices.warn('Links are selected automatically', text, {
    label: 'Protocol',
    run: () => (ui.setup = 'protocol'),
  })
}

/**
 * Returns the content of a JSON file that is a scenario or a run report, or null for any other file, which the server reads.
 */
async function scenarioIn(file: File): Promise<Record<string, unknown> | null> {
  if (!/json$/i.test(file.name) || file.size > 5_000_000) return null
  try {
    const value: unknown = JSON.parse(await file.text())
    if (typeof value !== 'object' || value === null) return null
    const is = ('protocol' in value && 'topology' in value) || ('engine' in value && 'scenario' in value)
    return is ? { ...value } : null
  } catch {
    return null
  }
}

export const upload = new Upload()
