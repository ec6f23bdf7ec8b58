/**
 * Chooses what is previewed: the node or link on which the pointer rests, or else the selection, or else the last
 * publisher after a fault in a quiet run. A preview gives way to the real run when the user gives a command.
 */
import { untrack } from 'svelte'
import { hasFailed, isAlive } from '../canvas/failures'
import { act, subscribes } from '../commands/actions'
import { current } from '../lessons/lesson.svelte.js'
import { allowsPreview } from '../lessons/previews'
import { idsAt } from '../run/model'
import { run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { comparison } from '../state/comparison.svelte'
import { pictures } from '../state/hook'
import { ui } from '../state/openPanels.svelte'
import { isPreviewOff, previewing, type Subject } from '../state/previewing.svelte'
import type { Question } from './asking.svelte'
import { afterFault } from './quiet'

/** How long the pointer rests before it gets a preview, ms. */
const REST_MS = 150
/** A preview that has been shown for this long gives way to a real publication, ms. */
const READ_MS = 5000

export type Wanted = Subject & Question & { source: 'pointer' | 'selection' | 'fault' }

function isOff(): boolean {
  if (!run.welcomed || run.state?.replaying !== null || isPreviewOff()) return true
  return ui.lesson !== null && current.lesson !== null && !allowsPreview(current.lesson)
}

/** Whether a node or link works. The model is not reactive, but the summary changes with it. */
function works({ shown, hit }: Subject): boolean {
  void shown.summary
  return 'node' in hit ? isAlive(shown.model.state, hit.node) : !hasFailed(shown.model, hit.link)
}

const isSame = (a: Subject | null, b: Subject | null): boolean =>
  a?.shown === b?.shown && JSON.stringify(a?.hit) === JSON.stringify(b?.hit)

/** Returns the node or link under the pointer. In a comparison, a node is highlighted in every run. */
function hovered(): Subject | null {
  const runs = comparison.runs.filter((one) => one.hovered && !('message' in one.hovered))
  const under = [...pictures].find(([{ element }]) => element.matches(':hover'))?.[1]
  const shown = runs.find((one) => one === under) ?? runs[0]
  return shown?.hovered ? { shown, hit: shown.hovered } : null
}

/** Returns the selected node or link, if it has a card. */
export function selected(): Subject | null {
  const shown = comparison.inspected
  return shown.selection && ui.drawer !== 'selection' ? { shown, hit: shown.selection } : null
}

/** Returns the last publisher that still works, or else a working node that does not subscribe, or -1. */
function lastPublisher(): number {
  const isUp = (node: number): boolean => node >= 0 && works({ shown: run, hit: { node } })
  const last = run.publications.map(({ node }) => run.indexOf(node)).findLast(isUp)
  return last ?? run.world.ids.findIndex((_, node) => isUp(node) && !subscribes(node))
}

/** Returns a getter for what to preview. Call it while a component is set up. */
export function watchSubject(): () => Wanted | null {
  const off = $derived(isOff())
  const chosen = $derived(selected())
  let rested = $state.raw<Subject | null>(null)
  let restsOnSwitch = $state(false)
  /** The preview of the selection has given way to the real run. */
  let hasYielded = $state(false)
  let since = 0
  let pointedAt = 0
  /** A command's effect must stay visible, unless the pointer has moved on since, even before the server's answer. */
  const isCommandLater = (): boolean => session.commandSentAt >= pointedAt

  /** Calls `then` after the pointer's rest, and returns a function that cancels this. */
  function rest(then: () => void): () => void {
    const timer = setTimeout(() => {
      since = performance.now()
      performance.clearMarks('preview-rested')
      performance.mark('preview-rested')
      then()
    }, REST_MS)
    return () => clearTimeout(timer)
  }
  $effect(() => {
    const subject = hovered()
    rested = null
    pointedAt = performance.now()
    return subject ? rest(() => (rested = isCommandLater() ? null : subject)) : undefined
  })
  $effect(() => {
    restsOnSwitch = false
    return previewing.atSwitch ? rest(() => (restsOnSwitch = true)) : undefined
  })
  // The latest input wins, so that P and F act on a node that the arrow keys have selected.
  $effect(() => {
    if (
      chosen &&
      !isSame(
        untrack(() => rested),
        chosen,
      )
    )
      rested = null
    hasYielded = false
    since = performance.now()
  })
  const latest = $derived(run.publications.at(-1)?.number)
  let before = untrack(() => ({ given: session.commandsGiven, latest }))
  $effect(() => {
    const [was, now] = [before, { given: session.commandsGiven, latest }]
    before = now
    const isCommanded = now.given !== was.given
    if (!isCommanded && (now.latest === was.latest || performance.now() - since <= READ_MS)) return
    if (!isCommanded || isCommandLater()) rested = null
    restsOnSwitch = false
    hasYielded = true
  })

  const aftermath = $derived.by(() => {
    const { summary, state } = run
    if (off || !summary?.subscribers || !state || run.real || run.looksBack) return null
    if (ui.parts || comparison.compares || run.shownPublication !== null) return null
    return afterFault({
      t: Math.max(summary.t, state.t),
      speed: state.speed,
      timeScale: run.timeScale,
      events: run.events,
      hasWorkload: Boolean(run.scenario?.workload),
      latest: run.publications.at(-1),
      isWrong: summary.wrong > 0,
      healedAt: summary.stopwatch.stop,
    })
  })
  const publisher = $derived(aftermath ? lastPublisher() : -1)
  $effect(() => {
    const node = run.world.ids[publisher]
    if (node === undefined || !session.owner) return
    previewing.offer = { node: publisher, publish: () => void act({ do: 'publish', node, ...run.topic() }) }
    return () => (previewing.offer = null)
  })

  function wish(source: Wanted['source'], { shown, hit }: Subject, fails = 'link' in hit): Wanted {
    const ids = idsAt(shown.world, hit)
    // For a failure, the server takes each publisher's own topic unless the user has chosen a topic.
    const topic = fails && run.channel === null ? {} : run.topic()
    return { source, shown, hit, request: { ...(fails ? { fail: ids } : { node: ids[0]! }), ...topic } }
  }
  const wanted = $derived.by((): Wanted | null => {
    if (off) return null
    const isSelected = chosen !== null && works(chosen)
    if (isSelected && restsOnSwitch) return wish('selection', chosen, true)
    if (rested && works(rested)) return wish(isSame(rested, chosen) ? 'selection' : 'pointer', rested)
    if (isSelected && !hasYielded) return wish('selection', chosen)
    return aftermath === 'live' && publisher >= 0
      ? wish('fault', { shown: run, hit: { node: publisher } })
      : null
  })
  return () => wanted
}
