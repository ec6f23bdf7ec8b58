/** Waits for a busy server, and says so. */
import { mount } from 'svelte'
import Waiting, { type Wait } from './Waiting.svelte'
import { pauseMs } from './retryAfter'

const waiting = $state({ all: [] as Wait[] })
let shown = false

/** Waits until a request that was first refused at `since` may be repeated; false: it is given up. */
export async function waitToRetry(retryAfter: string, since: number, reason: string): Promise<boolean> {
  const ms = pauseMs(retryAfter, Date.now() - since)
  if (ms === null) return false
  if (!shown) mount(Waiting, { target: document.body, props: { waiting } })
  shown = true
  return new Promise((resolve) => {
    const end = (again: boolean): void => {
      clearTimeout(timer)
      waiting.all = waiting.all.filter((wait) => wait.stop !== stop)
      resolve(again)
    }
    const stop = (): void => end(false)
    const timer = setTimeout(() => end(true), ms)
    waiting.all.push({ reason, at: Date.now() + ms, stop })
  })
}
