/** Holds the draft, which is the code in the editor. Each change is stored at once, and other tabs follow it. */
import { editor } from '../../state/editor'
import { EXERCISE } from '../../state/exercises.svelte'
import { inTab, readJson, saveText } from '../../util/storage'
import { checksum, type ChangedCode } from './changeLink'
import { KeptDrafts } from './keptDrafts'
import { isExercise, originalOf } from './origins'
import { applyPatch, isRewrite, makePatch } from './patch'

const CHOICE = 'ringcast.editing'
const FROM_LINK = /^link\.\w+\./

/**
 * Returns the protocol, template or exercise that a draft was made from. A draft is named after this origin; a draft
 * from a link has a prefix, so that it replaces no other draft.
 */
export const originOf = (name: string): string => name.replace(FROM_LINK, '')

/** Returns the name of the draft that this tab chose while running `protocol`, or else the protocol's own name. */
function chosenBeside(protocol: string): string {
  const choice = readJson(inTab, CHOICE)
  return Array.isArray(choice) && choice[0] === protocol ? String(choice[1]) : protocol
}

class Draft {
  private readonly kept = new KeptDrafts()
  /** Counts the drafts asked for, so that a slow answer does not replace a later one. */
  private asked = 0

  /** Empty: no draft is open. */
  name = $state('')
  file = $state('')
  text = $state('')
  original = $state('')
  /** The original that the text was made from. An update of Ringcast may have changed it. */
  base = $state('')
  /** false: the storage is denied or full. */
  saved = $state(true)
  /** The names of all drafts. */
  names = $state.raw<string[]>([])
  /** The editor shows only the lines that differ from the original. */
  showsDifference = $state(false)
  /** What a reset has replaced, until the next change. */
  beforeReset = $state.raw<{ text: string; base: string } | null>(null)

  /** The protocol of the latest run without edited code; empty if there was none since a link was opened. */
  protocol = $state('')

  readonly origin = $derived(originOf(this.name))
  readonly changed = $derived(this.text !== this.original)

  constructor() {
    for (const event of ['storage', 'pageshow']) globalThis.addEventListener?.(event, () => this.restore())
  }

  /** Opens the draft of this name, or its original. Raises ApiError. */
  async open(name: string): Promise<void> {
    const asked = ++this.asked
    const { file, text } = await originalOf(originOf(name)).catch((error: unknown) => {
      const kept = this.kept.read(name)
      if (kept) return { file: kept.file, text: kept.base }
      throw error
    })
    if (asked === this.asked) this.begin(name, text, file)
  }

  /** Opens a draft, and remembers the choice for a reload. Raises ApiError. */
  async choose(name: string): Promise<void> {
    await this.open(name)
    saveText(inTab, CHOICE, JSON.stringify([this.protocol, name]))
  }

  /**
   * Opens the draft that belongs to the run's protocol, unless the open draft is still relevant. `task` is the name of
   * the open lesson or exercise, or ''. Raises ApiError.
   */
  async follow(protocol: string, task: string): Promise<void> {
    const isSame = this.protocol === protocol || this.protocol === ''
    const stays = isExercise(this.name) ? this.name === EXERCISE + task : this.name !== '' && isSame
    this.protocol = protocol
    if (stays) return
    await this.open(chosenBeside(protocol)).catch(() => this.open(protocol))
  }

  /** Opens the stored draft of this name, or `original` if no such draft is stored. */
  begin(name: string, original: string, file = 'my-protocol.py'): void {
    this.asked++
    // The code of a link opens with its changes, because they are what its author wants to show.
    const isOther = name !== this.name
    if (isOther) Object.assign(this, { beforeReset: null, showsDifference: FROM_LINK.test(name) })
    Object.assign(this, { name, file, original })
    this.restore()
    if (isOther && isRewrite(original, this.text)) this.showsDifference = false
  }

  /** Opens the code of a link as a draft of its own. `base` is the version of the original that it was made from. */
  adopt({ origin, file, text }: ChangedCode, original: string, base = original): void {
    const isOwn = text === (this.kept.read(origin)?.text ?? original)
    const name = isOwn ? origin : `link.${checksum(text).toString(36)}.${origin}`
    this.protocol = ''
    this.begin(name, original, file)
    if (isRewrite(original, text)) this.showsDifference = false
    if (!this.kept.read(name)) this.write(text, base)
  }

  code(): ChangedCode {
    return { origin: this.origin, file: this.file, text: this.text }
  }

  /** Replaces the text of the draft, and stores it. A draft that equals its original is removed from storage. */
  write(text: string, base = this.base): void {
    if (text === this.text && base === this.base) return
    this.text = text
    this.base = this.changed ? base : this.original
    this.beforeReset = null
    this.saved = this.kept.save(this.name, this.changed ? { file: this.file, text, base } : null)
    if (this.changed !== this.names.includes(this.name)) this.names = this.kept.names()
  }

  reset(): void {
    const before = { text: this.text, base: this.base }
    this.write(this.original)
    this.beforeReset = before
  }

  undoReset(): void {
    if (this.beforeReset) this.write(this.beforeReset.text, this.beforeReset.base)
  }

  /** Returns the updated original with the user's edits applied, or null if both have changed the same lines. */
  onNewOriginal(): string | null {
    return applyPatch(this.original, makePatch(this.base, this.text))
  }

  /** Reloads the draft from storage, or falls back to the original. */
  private restore(): void {
    const kept = this.kept.read(this.name)
    this.file = kept?.file ?? this.file
    this.text = kept?.text ?? this.original
    this.base = kept?.base ?? this.original
    this.saved = this.kept.isSaved(this.name)
    this.names = this.kept.names()
    if (this.changed) this.beforeReset = null
  }
}

export const draft = new Draft()
editor.draft = draft
