/** The runs that the server plays beside `run`, each with a connection of its own. */
import { onTick } from '../animationLoop'
import { Run, run } from '../run/run.svelte'
import { session, type Lane } from '../run/session.svelte'
import type { ComparedInfo } from '../wire/messages.gen'
import { RunLanes } from './lanes'
import { titlesOf } from './titles'

const LANES_MS = 100

class Comparison {
  private others = $state.raw<Run[]>([])
  /** A run has got another history. */
  private renewed = false

  /** All runs that are compared, that of the session first. */
  readonly runs = $derived([run, ...this.others])
  readonly titles = $derived(titlesOf(this.runs))

  /** Connects to these runs, and closes the connections to others. */
  follow(compared: readonly ComparedInfo[]): void {
    const before = this.others
    this.others = compared.map(({ id }) => {
      const known = before.find((other) => other.session === id)
      if (known) return known
      const made = new Run()
      made.addViewer({ history: () => (this.renewed = true) })
      made.open({ id, token: null })
      return made
    })
    for (const other of before) if (!this.others.includes(other)) other.close()
  }

  /** Keeps summaries and lanes up to date until the returned function is called. All are drawn at the time of `run`. */
  watch(): () => void {
    let [lanes, drawn, updated] = [new RunLanes([], []), '', 0]
    const stopViewing = run.addViewer({ history: () => (this.renewed = true) })
    const stop = onTick(() => {
      const wall = performance.now()
      for (const other of this.others) other.tick(wall / 1000)
      if (wall - updated < LANES_MS) return
      updated = wall
      const shown = [...this.titles, ...this.runs.map((one) => one.session)].join()
      if (shown !== drawn || this.renewed || lanes.outdated) {
        drawn = shown
        this.renewed = false
        lanes = new RunLanes(
          this.titles,
          this.runs.map(({ model }) => model.curves),
        )
        session.lanes = { curves: lanes.curves, labels: () => this.labels() }
      }
      lanes.update()
    })
    return () => {
      stop()
      stopViewing()
      session.lanes = null
      this.follow([])
    }
  }

  /** Each run as a lane: correct when all of its layers are. */
  private labels(): Lane[] {
    return this.runs.map(({ session: id, summary }, k) => {
      const layers = summary?.layers ?? []
      const wrong = layers.reduce((sum, layer) => sum + layer.wrong, 0)
      return {
        name: id, // titles may be equal
        title: this.titles[k] ?? '',
        wrong,
        since: wrong || !summary?.checked ? null : Math.max(...layers.map(({ since }) => since ?? 0)),
        sign: wrong ? 'bad' : summary?.checked ? 'ok' : 'unchecked',
      }
    })
  }
}

export const comparison = new Comparison()
