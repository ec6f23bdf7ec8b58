/** The run of a page without a server ends when the page is closed. Its link is kept, so that a reload opens it again. */
import { inTab, readJson, saveText } from '../util/storage'
import { api } from '../wire/api'
import { run } from '../run/run.svelte'
import { visitedRuns, type VisitedRun } from './visitedRuns'

const KEY = 'ringcast.run'
const EVERY_MS = 5_000

export interface KeptRun {
  fragment: string
  /** The address that the page had; another one has another run. */
  address: string
  playing: boolean
}

export function readKeptRun(address: string): KeptRun | null {
  const kept = readJson(inTab, KEY) as KeptRun | null
  return kept?.address === address ? kept : null
}

/** Keeps the run from now on. Returns a function that ends this. */
export function keepRun(shown: () => VisitedRun | null): () => void {
  let latest = ''
  const keep = async (): Promise<void> => {
    const now = `${run.session} ${run.present} ${run.state?.playing}`
    const visited = shown()
    if (!visited || !run.live || run.edited || now === latest) return
    latest = now
    const playing = run.state?.playing ?? false
    try {
      const { fragment } = await api.link(run.session, true) // somebody may be stepping by event
      const kept: KeptRun = { fragment, address: visited.from, playing }
      visitedRuns.update(visited.key, { link: fragment, returned: false, playing })
      saveText(inTab, KEY, JSON.stringify(kept))
    } catch {
      // busy or too long: the one before stays
    }
  }
  const timer = setInterval(() => void keep(), EVERY_MS)
  const hide = (): void => void keep()
  document.addEventListener('visibilitychange', hide)
  return () => {
    clearInterval(timer)
    document.removeEventListener('visibilitychange', hide)
  }
}
