/** Reads and writes the browser's storage. If the storage is forbidden or full, nothing is kept. */
import { rootPath } from './rootPath'

/** Returns a storage or null. It is a function, because even naming a forbidden storage throws. */
export type Store = () => Storage | null

export const inBrowser: Store = () => localStorage
export const inTab: Store = () => sessionStorage

/** Keys that all servers of a host share. Other keys get the root path appended, because the host has only one storage. */
const SHARED = ['ringcast.theme', 'ringcast.introduced']
const own = (key: string): string => (SHARED.includes(key) ? key : key + rootPath)

export function readText(store: Store, key: string): string | null {
  try {
    return store()?.getItem(own(key)) ?? null
  } catch {
    return null
  }
}

/** Returns the stored keys that end with the root path, without that path. Filter them by a pattern without slashes. */
export function storedKeys(store: Store): string[] {
  try {
    const storage = store()
    return Array.from({ length: storage?.length ?? 0 }, (_, i) => storage?.key(i) ?? '')
      .filter((key) => key.endsWith(rootPath))
      .map((key) => key.slice(0, key.length - rootPath.length))
  } catch {
    return []
  }
}

/** Returns the parsed value, or null if there is none or it is not JSON. */
export function readJson(store: Store, key: string): unknown {
  try {
    return JSON.parse(readText(store, key) ?? 'null')
  } catch {
    return null
  }
}

/** Stores a text, or removes the key if `text` is null. */
export function saveText(store: Store, key: string, text: string | null): void {
  try {
    if (text === null) store()?.removeItem(own(key))
    else store()?.setItem(own(key), text)
  } catch {
    // It lasts for this visit only.
  }
}
