/**
 * Chooses what is previewed: the node or link on which the pointer rests, or else the selection, or else the last
 * publisher after a fault in a quiet run. A preview gives way to the real run when the user gives a command, and to a real
 * publication. It returns under a resting pointer when that publication has finished.
 */
import { untrack } from 'svelte'
import { hasFailed, isAlive } from '../canvas/failures'
import { act, subscribes } from '../commands/actions'
import { current } from '../lessons/lesson.svelte.js'
import { allowsPreview } from '../lessons/previews'
import { changeOf, effectOf } from '../run/commands'
import { idsAt } from '../run/model'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { countOf } from '../run/subscribers'
import { comparison } from '../state/comparison.svelte'
import { pictures } from '../state/hook'
import { ui } from '../state/openPanels.svelte'
import { isPreviewOff, previewing, type Subject } from '../state/previewing.svelte'
import { sketches } from '../state/sketches.svelte'
import type { PreviewOutcome } from '../wire/messages.gen'
import type { Question } from './asking.svelte'
import { afterFault } from './quiet'

/** How long the pointer rests before it gets a preview, ms. */
export const REST_MS = 150
/** A click that comes sooner must not wait behind the copy of a playing run with more than `MANY_NODES` nodes, ms. */
const [REST_ON_SWITCH_MS, MANY_NODES] = [500, 100]
/** A preview that has been shown for this long gives way to a real publication, ms. */
const READ_MS = 5000
/** How long the finished route of a real publication is shown, and how long an unfinished route can be shown, ms. */
const [ROUTE_MS, LONGEST_MS] = [1500, 10_000]

export type Wanted = Subject & Question & { source: 'pointer' | 'selection' | 'fault' }

/** Whether no publication may be previewed. `isPlacing` is as in `isPreviewOff`. */
export function isOff(isPlacing?: boolean): boolean {
  if (!run.welcomed || run.state?.replaying !== null || isPreviewOff(isPlacing)) return true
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
function selected(): Subject | null {
  const shown = comparison.inspected
  return shown.selection && ui.drawer !== 'selection' ? { shown, hit: shown.selection } : null
}

/** Whether the map shows the publication of an open air view. */
export const isCharted = (shown: Run): boolean => typeof sketches.floodOf(shown)?.charted === 'number'

const isUp = (node: number): boolean => node >= 0 && works({ shown: run, hit: { node } })

/** Identifies the failure of a node, or of the link between two nodes, in this session. */
const failureKey = (ids: readonly string[]): string => JSON.stringify([run.session, ids.toSorted()])

/** Returns the key of the failure that the user has caused, unless the user has since published or caused another fault. */
function ownFailure(): string {
  const event = run.events
    .slice(session.firstOwn)
    .findLast((one) => one.do === 'publish' || effectOf(one) === 'fault')
  return event && changeOf(event) === 'fails' ? failureKey(event.link ?? [event.node ?? '']) : ''
}

/** Returns the last publisher that still works, or else a working node that does not subscribe, or -1. */
function lastPublisher(): number {
  const last = run.publications.map(({ node }) => run.indexOf(node)).findLast(isUp)
  return last ?? run.world.ids.findIndex((_, node) => isUp(node) && !subscribes(node))
}

type Promised = Pick<PreviewOutcome, 'node' | 'channel'>

interface Watched {
  wanted: () => Wanted | null
  /** Notes the publisher that a preview shows, so that later previews of the same failure keep that publisher. */
  promise: (wanted: Wanted, publication: Promised) => void
}

/** Follows what to preview. `isAwaited`: the preview has not arrived yet. Call it while a component is set up. */
export function watchSubject(isAwaited: () => boolean): Watched {
  const off = $derived(isOff())
  const chosen = $derived(selected())
  let rested = $state.raw<Subject | null>(null)
  let restsOnSwitch = $state(false)
  /** The preview of the selection has given way to the real run. */
  let hasYielded = $state(false)
  /** The subject on which the pointer still rests while its preview gives way. */
  let pointed: Subject | null = null
  /** The real publication to which the preview has given way. */
  let awaited = $state.raw<{ number: number | undefined; at: number } | null>(null)
  /** The publisher and the topic that the latest preview of each failure has shown, by `failureKey`. */
  const promised = new Map<string, Promised>()
  /** The failure that is being previewed, and whether the server would by now choose another publisher for it. */
  let promisedFor = ''
  let isPinned = $state(false)
  let since = 0
  let pointedAt = 0
  /** A command's effect must stay visible, unless the pointer has moved on since, even before the server's answer. */
  const isCommandLater = (): boolean => session.commandSentAt >= pointedAt

  /** Begins a new preview, which owes nothing to the previous preview. */
  function begin(): void {
    since = performance.now()
    awaited = null
    promisedFor = ''
    isPinned = false
  }
  /** Calls `then` after the pointer's rest, and returns a function that cancels this. */
  function rest(then: () => void, ms = REST_MS): () => void {
    const timer = setTimeout(() => {
      begin()
      performance.clearMarks('preview-rested')
      performance.mark('preview-rested')
      then()
    }, ms)
    return () => clearTimeout(timer)
  }
  $effect(() => {
    const subject = hovered()
    rested = null
    pointed = subject
    pointedAt = performance.now()
    return subject ? rest(() => (rested = isCommandLater() ? null : subject)) : undefined
  })
  $effect(() => {
    restsOnSwitch = false
    if (!previewing.atSwitch) return
    const isCostly = untrack(() => run.state?.playing && run.world.ids.length > MANY_NODES)
    return rest(() => (restsOnSwitch = true), isCostly ? REST_ON_SWITCH_MS : REST_MS)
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
    if (chosen && !isSame(pointed, chosen)) pointed = null
    hasYielded = false
    begin()
  })
  /** The time to read a slow preview begins when that preview arrives. */
  let arrivedAt = 0
  $effect(() => {
    arrivedAt = isAwaited() ? Infinity : performance.now()
  })
  const latest = $derived(run.publications.at(-1)?.number)
  let publishedAt = -Infinity
  let before = untrack(() => ({ given: session.commandsGiven, latest }))
  $effect(() => {
    const [was, now] = [before, { given: session.commandsGiven, latest }]
    before = now
    const isCommanded = now.given !== was.given
    const isPublished = now.latest !== was.latest
    if (isPublished) publishedAt = performance.now()
    const isRead = performance.now() - Math.max(since, arrivedAt) > READ_MS || session.commandSentAt > since
    if (!isCommanded && !(isPublished && isRead)) return
    // The user's own publication may arrive before the confirmation of its command.
    const isFollowed = (untrack(() => awaited)?.at ?? NaN) >= session.commandSentAt
    if (publishedAt >= session.commandSentAt && !isFollowed) awaited = { number: now.latest, at: publishedAt }
    if (!isCommanded || isCommandLater()) rested = null
    restsOnSwitch = false
    hasYielded = true
  })
  const isTravelling = $derived(
    run.publications.some((p) => p.number === awaited?.number && countOf(p, 'on-its-way') > 0),
  )
  const playing = $derived(run.state?.playing)
  $effect(() => {
    // A publication that is paused on its way stays on the pictures.
    if (!awaited || (isTravelling && !playing)) return
    const timer = setTimeout(
      () => {
        since = performance.now()
        awaited = null
        rested = pointed
        restsOnSwitch = previewing.atSwitch
      },
      isTravelling ? LONGEST_MS : ROUTE_MS,
    )
    return () => clearTimeout(timer)
  })

  const aftermath = $derived.by(() => {
    const { summary, state } = run
    if (off || !summary?.subscribers || !state || run.real || run.looksBack) return null
    if (ui.parts || comparison.compares || run.shownPublication !== null) return null
    return afterFault({
      t: Math.max(summary.t, state.t),
      speed: state.speed,
      timeScale: run.hopScale,
      events: run.events,
      hasWorkload: Boolean(run.scenario?.workload),
      latest: run.publications.at(-1),
      isWrong: summary.wrong > 0,
      healedAt: summary.stopwatch.correct_since_s,
    })
  })
  /** Returns the publisher that the preview of a failure has shown, or -1 if there is none or it has failed. */
  function promisedAt(key: string): number {
    const node = run.indexOf(promised.get(key)?.node ?? '')
    return isUp(node) ? node : -1
  }
  const publisher = $derived.by(() => {
    if (!aftermath) return -1
    const node = promisedAt(ownFailure())
    return node >= 0 ? node : lastPublisher()
  })
  /** Returns the topic of the live preview: the topic that the user has chosen, or else the promised topic. */
  const liveTopic = () => run.topic(run.channel === null ? promised.get(ownFailure())?.channel : undefined)
  $effect(() => {
    const node = run.world.ids[publisher]
    if (node === undefined || !session.owner) return
    previewing.offer = { node: publisher, publish: () => void act({ do: 'publish', node, ...liveTopic() }) }
    return () => (previewing.offer = null)
  })

  function wish(source: Wanted['source'], { shown, hit }: Subject, fails = 'link' in hit): Wanted {
    const ids = idsAt(shown.world, hit)
    // For a failure, the server takes each publisher's own topic unless the user has chosen a topic.
    const topic = fails && run.channel === null ? {} : source === 'fault' ? liveTopic() : run.topic()
    const node = !fails ? ids[0] : isPinned ? run.world.ids[promisedAt(failureKey(ids))] : undefined
    return {
      source,
      shown,
      hit,
      request: { ...(fails && { fail: ids }), ...(node !== undefined && { node }), ...topic },
    }
  }
  const wanted = $derived.by((): Wanted | null => {
    if (off) return null
    const isSelected = chosen !== null && works(chosen)
    if (isSelected && restsOnSwitch) return wish('selection', chosen, true)
    if (rested && works(rested)) return wish(isSame(rested, chosen) ? 'selection' : 'pointer', rested)
    if (isSelected && !hasYielded) return wish('selection', chosen)
    return aftermath === 'live' && publisher >= 0 && !isCharted(run)
      ? wish('fault', { shown: run, hit: { node: publisher } })
      : null
  })
  return {
    wanted: () => wanted,
    promise({ request: { fail, node } }, shown) {
      if (!fail || node !== undefined) return
      const key = failureKey(fail)
      if (key === promisedFor && promisedAt(key) >= 0) isPinned = promised.get(key)?.node !== shown.node
      else promised.set(key, { node: shown.node, channel: shown.channel })
      promisedFor = key
    },
  }
}
