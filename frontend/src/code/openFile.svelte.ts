/**
 * Decides which file the Code view shows, and at which line. While the user edits, the draft replaces the protocol's
 * own file. All other files are those of the run, and can only be read.
 */
import { run } from '../run/run.svelte'
import { sandbox } from '../sandbox/sandbox.svelte'
import { ui } from '../state/openPanels.svelte'
import { embedding } from '../util/embedding'
import { ownKey } from './breakpoints.svelte'
import { draft } from './edit/draft.svelte'
import { trial } from './edit/trial.svelte'
import { unchangedLines } from './lineMarks'
import { reading } from './reading.svelte'
import { baseName } from './rules'

/** Stands for the draft wherever a file of the run has its path. */
export const DRAFT = ''

/** A request to show a file at a line. */
export interface Turn {
  file: string
  /** Without a line, the file opens at the rule that handles a publication. */
  line?: number | undefined
  /** The run has led here, so the cursor of somebody who types stays where it is. */
  byRun?: boolean
}

class OpenFile {
  readonly editing = $derived(ui.source?.editing === true && ui.why === null && !embedding)
  private readonly hasDraft = $derived(this.editing && draft.name !== '')
  private readonly own = $derived(reading.files[0])
  /** The origin of the run's code, as a draft would name it. */
  private readonly origin = $derived.by(() => {
    const name = reading.track.protocol?.name ?? ''
    return run.edited && name === sandbox.protocol?.name ? (trial.code?.origin ?? name) : name
  })
  /** The draft is a version of the run's own file, so the lines that they share have the same marks. */
  private readonly isCopy = $derived(this.hasDraft && reading.track === run && this.origin === draft.origin)

  readonly files = $derived([
    ...(this.hasDraft ? [{ file: DRAFT, text: draft.text, layers: [] }] : []),
    ...reading.files.slice(this.isCopy ? 1 : 0),
  ])
  /** The latest request, until another draft or another run of a comparison is shown. Each new object scrolls again. */
  turn = $derived.by((): Turn | null => {
    void [reading.track, draft.name, this.editing]
    return null
  })
  /** undefined: it is still being loaded. */
  readonly shown = $derived.by(() => {
    const named = (name?: string) => this.files.find(({ file }) => file === name)
    const awaitsDraft = this.editing && reading.track === run && (this.hasDraft || !trial.problem)
    return named(this.turn?.file) ?? (awaitsDraft ? named(DRAFT) : (named(reading.start?.file) ?? this.own))
  })
  readonly isDraft = $derived(this.shown?.file === DRAFT)
  /** The file of the run that is shown, or of which a draft is shown. */
  readonly ofRun = $derived(this.isDraft ? (this.isCopy ? this.own : undefined) : this.shown)

  nameOf(file: string): string {
    return file === DRAFT ? draft.file : baseName(file)
  }

  /** The key of a file's breakpoints. */
  keyOf(file: string): string {
    if (file === DRAFT) return ownKey(draft.origin)
    return file === this.own?.file ? ownKey(this.origin) : file
  }

  /** Shows a line of one of the run's files, or the corresponding line of the draft. */
  turnTo({ file, line, byRun = false }: Turn): void {
    if (this.isCopy && file === this.own?.file) {
      const [moved = line] = unchangedLines(this.own.text, draft.text, [line ?? 0])
      this.turn = { file: DRAFT, line: moved, byRun }
    } else if (this.files.some((one) => one.file === file)) this.turn = { file, line, byRun }
  }
}

export const openFile = new OpenFile()
