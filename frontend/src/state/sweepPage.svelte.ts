/** Whether the page shows a run or a sweep, by the path of the address. */
import { publicPath } from '../util/rootPath'
import { readSweepPath } from './url'

class SweepPage {
  /** `id` null: a new sweep; null: a run. */
  sweep = $state.raw(readSweepPath(location.pathname))
  /** Title of the browser tab. */
  title = $state('Sweep')
  /** Address of the run, to return to. */
  private run = this.sweep ? publicPath('/') : here()

  constructor() {
    addEventListener('popstate', () => (this.sweep = readSweepPath(location.pathname)))
  }

  /** `chart`: its settings, as the hash of the address. */
  open(id: string | null, chart = ''): void {
    if (!this.sweep) this.run = here()
    this.go(publicPath(id === null ? '/sweep' : `/sweep/${id}${chart && `#${chart}`}`))
  }

  leave(): void {
    this.go(this.run)
  }

  /** Shows a new run, which has no address yet. */
  toFreshRun(): void {
    this.go(publicPath('/'))
  }

  /** Returns to an earlier address. */
  return(path: string): void {
    this.run = here()
    this.go(path)
  }

  private go(path: string): void {
    if (path !== here()) history.pushState(null, '', path)
    this.sweep = readSweepPath(location.pathname)
  }
}

const here = (): string => location.pathname + location.hash

export const sweepPage = new SweepPage()
