/** Manages the tracks of the session: the main `run`, and the compared runs, each with its own connection. */
import { untrack } from 'svelte'
import { onTick } from './animationLoop'
import { sameLink } from '../run/network'
import { Run, run, type Selection } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import type { ComparedInfo, Stop } from '../wire/messages.gen'
import { isBehind } from './behind'
import { RunLanes } from './lanes'
import { titlesOf } from './titles'

const LANES_MS = 100

/** Returns the same selection in another track. Nodes have the same indices everywhere, but links depend on the radio. */
function translate(selection: Selection, from: Run, to: Run): Selection {
  if (from === to || !selection || 'node' in selection) return selection
  const link = sameLink(selection.link, from.world, to.world)
  return link < 0 ? null : { link }
}

class Comparison {
  private chosen = $state.raw(run)
  private others = $state.raw<Run[]>([])
  /** Whether a run's history was replaced, so that the lanes must be rebuilt. */
  private renewed = false

  /** All tracks, beginning with the main run. */
  readonly runs = $derived([run, ...this.others])
  readonly titles = $derived(titlesOf(this.runs))
  readonly compares = $derived(this.others.length > 0)
  /** The track that the cards, the drawer and Why? are about. */
  readonly inspected = $derived(this.runs.includes(this.chosen) ? this.chosen : run)
  /** The tracks that the server is still simulating up to the session's time. */
  readonly behind = $derived(this.runs.filter((one) => !this.stopOf(one) && isBehind(one.state, run.state)))

  /** Returns why a compared track has stopped, or null if it has not. */
  stopOf(shown: Run): Stop | null {
    return session.compared.find(({ id }) => id === shown.session)?.stop ?? null
  }

  titleOf(shown: Run): string {
    return this.titles[this.runs.indexOf(shown)] ?? ''
  }

  inspect(shown: Run): void {
    this.chosen = shown
  }

  /** Selects a node or link of the track `shown` in every track that has it, and inspects `shown`. */
  select(selection: Selection, shown = this.inspected): void {
    this.chosen = shown
    for (const one of this.runs) one.select(translate(selection, shown, one))
  }

  /** Keeps the other tracks in step with `run`. Call it while the app is set up. */
  start(): void {
    $effect(() => {
      const { compared } = session
      untrack(() => this.follow(compared))
    })
    $effect(() => (this.compares ? untrack(() => this.watch()) : undefined))
    $effect(() => {
      const { selection, channel } = run
      for (const other of this.others.filter(({ welcomed }) => welcomed))
        untrack(() => {
          other.channel = channel
          // A link that `run` does not have stays selected.
          const stays = !selection && !translate(other.selection, other, run)
          other.select(stays ? other.selection : translate(selection, run, other))
        })
    })
  }

  /** Connects to these runs, and closes the connections to others. */
  private follow(compared: readonly ComparedInfo[]): void {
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
  private watch(): () => void {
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
        session.lanes = lanes.curves
      }
      lanes.update()
    })
    return () => {
      stop()
      stopViewing()
      session.lanes = null
    }
  }
}

export const comparison = new Comparison()

/** Returns whether the drawer and the menu offer the metrics: for a comparison, or once something has been published. A single run in a hunt has none. */
export const hasMetrics = ({ real, hunting, publications }: Run): boolean =>
  comparison.compares || (!real && !hunting && publications.length > 0)
