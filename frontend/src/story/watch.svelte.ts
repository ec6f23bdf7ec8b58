/** Collects the scene of the story from the live run. */
import { untrack } from 'svelte'
import type { Comparing } from '../compare/firstDifference.svelte'
import { episodeOf } from '../repair/episode'
import { hasChart, hasRepair } from '../repair/hasRepair'
import { deliveriesOf } from '../repair/misses'
import { hasFlag, FLAG, nodeCount } from '../run/model'
import { run, type Run } from '../run/run.svelte'
import { session } from '../run/session.svelte'
import { countOf } from '../run/subscribers'
import { comparison } from '../state/comparison.svelte'
import { ui } from '../state/openPanels.svelte'
import { previewing } from '../state/previewing.svelte'
import { sketches } from '../state/sketches.svelte'
import { askWhy } from './answers.svelte'
import { deedsOf, ownMarks } from './deeds'
import { followDuplicates } from './duplicates.svelte'
import { routeNews } from './routeNews.svelte'
import type { Repair, Scene, Story } from './scene'
import { tell } from './tell'
import { leavingOf } from './unsubscription'

/** How long a routine publication's outcome is shown, and how long a publication that never arrives can be shown. */
const [READ_MS, LONGEST_MS] = [3000, 10_000]

/** Returns a getter for the publication to report. A later publication replaces it only after there was time to read. */
function followPublications(): () => number | null {
  let followed = $state<number | null>(null)
  let [since, travelledAt] = [0, 0]
  $effect.pre(() => {
    const [latest, now] = [run.publications.at(-1)?.number ?? null, performance.now()]
    const told = run.publications.find(({ number }) => number === followed)
    if (told && countOf(told, 'on-its-way')) travelledAt = now
    if (latest === followed) return
    const follow = (): void => {
      followed = latest
      since = travelledAt = performance.now()
    }
    const left = told && run.state?.playing ? Math.min(travelledAt + READ_MS, since + LONGEST_MS) - now : 0
    if (left <= 0) return follow()
    const timer = setTimeout(follow, left)
    return () => clearTimeout(timer)
  })
  return () => run.shownPublication ?? followed
}

/** Returns a getter for the links that the latest healing has added to the tree, if the earlier tree was seen. */
function followTree(): () => string[][] {
  let added = $state.raw<string[][]>([])
  let before: { of: string; id: string; t: number; start: number; parent: Int32Array } | null = null
  const moment = $derived(`${run.session} ${run.state?.jumps}`)
  const stop = $derived(run.summary?.wrong ? null : (run.summary?.stopwatch.correct_since_s ?? null))
  $effect.pre(() => {
    if (stop === null) return
    const of = moment
    untrack(() => {
      const [{ parent }, { ids, from, to }] = [run.model.state, run.world]
      const start = run.summary?.stopwatch.caused_s ?? 0
      const [id, t] = [run.session, run.summary?.t ?? 0]
      // A tree that was seen before a jump in time still counts if no command lies between it and the fault.
      const precedes = (seen: number): boolean =>
        seen <= start &&
        !run.events.some(({ do: name, t: at = 0 }) => name !== 'publish' && seen < at && at < start)
      const known = before && (before.of === of || (before.id === id && precedes(before.t))) ? before : null
      const old = known?.start === start ? null : known?.parent
      if (old)
        // Going through the links keeps their ends in the order in which cards and commands name them.
        added = [...from].flatMap((a, k) => {
          const b = to[k] ?? 0
          const hangs = (v: number, up: number): boolean =>
            parent[v] === up && hasFlag(run.model, v, FLAG.alive)
          const isNew = (hangs(a, b) || hangs(b, a)) && old[a] !== b && old[b] !== a
          return isNew ? [[ids[a] ?? '', ids[b] ?? '']] : []
        })
      else if (!known || known.parent.some((up, v) => up !== parent[v])) added = []
      before = { of, id, t, start, parent: parent.slice() }
    })
  })
  return () => added
}

const has = (id: string, flag: number): boolean => hasFlag(run.model, run.indexOf(id), flag)

const stepsOf = ({ state, layerSteps }: Run): Pick<Repair, 'steps' | 'phrases'> => ({
  steps: episodeOf(state?.recovery).steps,
  phrases: layerSteps,
})

/** Returns what is known of the repair at the moment shown. */
function repairOf(): Repair {
  const { from_s, steps } = episodeOf(run.state?.recovery)
  const layer = steps?.current ?? null
  const isWrong = (v: number): boolean =>
    layer !== null && hasFlag(run.model, v, FLAG.alive) && hasFlag(run.model, v, FLAG.wrong(layer))
  const losses = run.state?.losses
  return {
    from_s,
    steps,
    phrases: run.layerSteps,
    wrong: run.world.ids.filter((_, v) => isWrong(v)),
    deliveries: deliveriesOf(run, from_s),
    loss: losses && !losses.links.length ? losses.everywhere : 0,
  }
}

/** Returns a getter for the story, which gives null until a run has opened. Call it while a component is set up. */
export function watchStory(comparing: () => Comparing | null): () => Story | null {
  const [followed, newTreeLinks] = [followPublications(), followTree()]
  const answers = askWhy(() => story?.main.asks)
  const duplicated = followDuplicates(() => story?.main.about)
  const firstOwn = $derived(session.owner ? session.firstOwn : Infinity)
  const deeds = $derived(deedsOf(run.events, firstOwn))
  const published = $derived(run.events.slice(firstOwn).findLast((event) => event.do === 'publish'))
  $effect(() => {
    ui.ownMarks = ownMarks(deeds, (id) => run.name(id))
  })

  const story: Story | null = $derived.by(() => {
    const { facts, headline, state, protocol, publications, world } = run
    if (!facts || !headline || !state || !protocol) return null
    const { summary } = facts
    const { offer } = previewing
    const own = publications.findLast(
      ({ node, t }) => node === published?.node && Math.abs(t - (published.t ?? 0)) < 1e-3,
    )
    const scene: Scene = {
      facts: run.changed ? { ...facts, failure: '' } : facts,
      topic: headline.topic,
      protocol,
      name: (id) => run.name(id),
      topics: run.topics,
      deeds,
      publications,
      ownPublication: own?.number ?? null,
      stepStart: ui.parts ? ui.stepStart : 0,
      followed: followed(),
      pictured: run.shownPublication,
      answers: answers(),
      explains: !run.real,
      owner: session.owner,
      playback: state,
      routing: state,
      failed: nodeCount(world) - summary.alive,
      hasFailed: (id) => run.indexOf(id) >= 0 && !has(id, FLAG.alive),
      awaitsCheck: !state.playing && state.recovery.seconds.every((s) => s === null),
      repair: repairOf(),
      hasChart: comparison.compares ? comparison.runs.some(hasRepair) : hasChart(run),
      leaving: leavingOf(run.routes, world.ids),
      duplicated: duplicated(),
      newTreeLinks: newTreeLinks(),
      offer: offer && { node: world.ids[offer.node] ?? '', publish: offer.publish },
      spreadText: sketches.floodOf(run)?.textOf,
      disconnected: run.outage !== null || run.link.state === 'closed',
      comparing: comparing(),
      compared: comparison.compares
        ? comparison.runs.flatMap((one) =>
            one.facts ? [{ title: comparison.titleOf(one), facts: one.facts, ...stepsOf(one) }] : [],
          )
        : [],
    }
    const told = tell(scene)
    return { ...told, ...routeNews.retell?.(told, scene) }
  })
  return () => story
}
