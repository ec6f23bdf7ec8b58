/** Stores drafts by name in the browser's storage. A draft that cannot be stored stays in memory for this visit. */
import { rootPath } from '../../util/rootPath'
import { inBrowser, readJson, readText, saveText, type Store } from '../../util/storage'

const PREFIX = 'ringcast.draft.'
const VERSION = 1

export interface KeptDraft {
  file: string
  text: string
  /** The original that the text was made from. */
  base: string
}

export class KeptDrafts {
  private readonly unsaved = new Map<string, KeptDraft>()

  constructor(private readonly store: Store = inBrowser) {}

  read(name: string): KeptDraft | null {
    const unsaved = this.unsaved.get(name)
    if (unsaved) return unsaved
    const { file, text, base } = (readJson(this.store, PREFIX + name) ?? {}) as Record<string, unknown>
    const isDraft = typeof file === 'string' && typeof text === 'string' && typeof base === 'string'
    return isDraft ? { file, text, base } : null
  }

  /** Stores the draft, or removes it if `draft` is null. Returns false if the storage is denied or full. */
  save(name: string, draft: KeptDraft | null): boolean {
    const json = draft && JSON.stringify({ version: VERSION, ...draft })
    saveText(this.store, PREFIX + name, json)
    this.unsaved.delete(name)
    if (draft && readText(this.store, PREFIX + name) !== json) this.unsaved.set(name, draft)
    return this.isSaved(name)
  }

  isSaved(name: string): boolean {
    return !this.unsaved.has(name)
  }

  names(): string[] {
    const stored = this.keys()
      .filter((key) => key.startsWith(PREFIX) && key.endsWith(rootPath))
      .map((key) => key.slice(PREFIX.length, key.length - rootPath.length))
    return [...new Set([...stored, ...this.unsaved.keys()])].filter((name) => !name.includes('/')).toSorted()
  }

  private keys(): string[] {
    try {
      const storage = this.store()
      return Array.from({ length: storage?.length ?? 0 }, (_, k) => storage?.key(k) ?? '')
    } catch {
      return []
    }
  }
}
