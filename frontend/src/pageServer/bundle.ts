/** What the build wrote into a page that brings its server along (frontend/bundle/page.ts, backend/static_page.py). */
import type { ServerFiles } from './messages'

export interface Bundle {
  /** The address of worker.ts, built. */
  worker: string
  files: ServerFiles
  /** Answers by path that never change, for the time before the server is there. */
  answers: Record<string, unknown>
  /** Where this page is published; empty if nobody said it. */
  address: string
  /** The run to open, as a link; empty: the first example. */
  run: string
  /** The address of the documentation; empty: there is none. */
  docs: string
  /** Those of the programs in the page. */
  licences: string
}

/** `base`: the address of the page. */
export function readBundle(page: Document, base = page.baseURI): Bundle {
  const bundle = JSON.parse(page.getElementById('ringcast-server')?.textContent ?? '') as Bundle
  const absolute = (url: string): string => (url.startsWith('data:') ? url : new URL(url, base).href)
  for (const file of Object.values(bundle.files)) file.url = absolute(file.url)
  return { ...bundle, worker: absolute(bundle.worker) }
}
