/** Holds the JSON text of a draft. Text that can be read changes the draft at once, so the draft runs what it shows. */
import { readSweep } from './document'
import type { SweepDocument } from './document'

interface Edited {
  readonly document: SweepDocument | null
  copyDocument(document: SweepDocument, origin: string): void
  unfolded: 'form' | 'json' | null
}

export class DraftText {
  /** What the user has typed, the document that the draft had afterwards, and why the text cannot be read. */
  private latest = $state.raw<{ text: string; of: string; wrong: string } | null>(null)

  constructor(private readonly draft: Edited) {}

  private get written(): string {
    return JSON.stringify(this.draft.document, null, 1)
  }

  /** The typed text, until another part of the form changes the draft. */
  get typed(): string | null {
    return this.latest && this.latest.of === this.written ? this.latest.text : null
  }

  get text(): string {
    return this.typed ?? this.written
  }

  set text(text: string) {
    let wrong = ''
    try {
      this.draft.copyDocument(readSweep(text), 'From a JSON document')
    } catch (error) {
      wrong = error instanceof Error ? error.message : 'it cannot be read'
    }
    this.draft.unfolded = 'json'
    this.latest = { text, of: this.written, wrong }
  }

  /** Why the text that is shown cannot be read; empty: it can, or it is folded away. */
  get wrong(): string {
    return this.draft.unfolded === 'json' && this.typed !== null ? (this.latest?.wrong ?? '') : ''
  }

  discard(): void {
    this.latest = null
  }
}
