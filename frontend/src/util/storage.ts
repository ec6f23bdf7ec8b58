/** Values that the browser keeps. Its storage may be forbidden or full; then nothing is kept. */
import { rootPath } from './rootPath'

/** A function, because even naming a forbidden storage throws. null: none. */
export type Store = () => Storage | null

export const inBrowser: Store = () => localStorage
export const inTab: Store = () => sessionStorage

/** Servers at several root paths of a host share its storage. Each has keys of its own, but for the visitor's habits. */
const SHARED = ['ringcast.theme', 'ringcast.introduced']
const own = (key: string): string => (SHARED.includes(key) ? key : key + rootPath)

export function readText(store: Store, key: string): string | null {
  try {
    return store()?.getItem(own(key)) ?? null
  } catch {
    return null
  }
}

/** null: there is none, or it is not JSON. */
export function readJson(store: Store, key: string): unknown {
  try {
    return JSON.parse(readText(store, key) ?? 'null')
  } catch {
    return null
  }
}

/** null removes the key. */
export function saveText(store: Store, key: string, text: string | null): void {
  try {
    if (text === null) store()?.removeItem(own(key))
    else store()?.setItem(own(key), text)
  } catch {
    // It lasts for this visit only.
  }
}
