/**
 * Reads the data that the build embeds in a web UI with its own server (frontend/bundle/page.ts, backend/http/static_page.py).
 */
import type { ServerFiles } from './messages'

export interface Bundle {
  /** The address of worker.ts, built. */
  worker: string
  files: ServerFiles
  /** Constant API responses by path, which are available before the server has started. */
  answers: Record<string, unknown>
  /** Where this page is published; empty if nobody said it. */
  address: string
  /** The run to open, as a link; empty: the first example. */
  run: string
  /** The address of the documentation; empty: there is none. */
  docs: string
  /** The licences of the bundled programs. */
  licences: string
}

/** Parses the embedded data, and resolves its URLs against `base`, the address of the document. */
export function readBundle(page: Document, base = page.baseURI): Bundle {
  const pieces = page.querySelectorAll('#ringcast-server, script[data-continued]')
  const bundle = JSON.parse(Array.from(pieces, (piece) => piece.textContent).join('')) as Bundle
  const absolute = (url: string): string => (url.startsWith('data:') ? url : new URL(url, base).href)
  for (const file of Object.values(bundle.files)) file.url = absolute(file.url)
  return { ...bundle, worker: absolute(bundle.worker) }
}
