<!-- Marks the subscribers that have missed a publication. On the map, a button beside a mark opens the explanation. -->
<script lang="ts">
  import { TopologyView } from '../canvas/map'
  import type { Picture } from '../canvas/picture'
  import { boxAround } from '../canvas/room'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { onTick } from '../state/animationLoop'
  import { comparison } from '../state/comparison.svelte'
  import { pictures } from '../state/hook'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { previewing } from '../state/previewing.svelte'
  import { sketches } from '../state/sketches.svelte'
  import type { Box } from '../util/box'
  import { media } from '../util/media.svelte'
  import { inButtonOrder, missedSubscribers, withoutCopy, type Missed } from '../run/measures/misses'
  import { boxOnSide, freeSide, roomOfOther } from './placeMark'

  let { view }: { view: Picture } = $props()

  /** More buttons would hide the network. The other subscribers have only their halo. */
  const MOST_BUTTONS = 3
  /** So many subscribers are tried, because a crowded node has no room for a button. */
  const MOST_TRIED = 12
  const ARRANGE_MS = 300
  /** The room that the middle of a link needs for a click or a cross, px. */
  const LINK_R = 10
  const MOST_LINKS = 100

  const shown = $derived(pictures.get(view) ?? run)
  const second = $derived(Math.floor(shown.summary?.t ?? 0))
  /** The stopwatch forgets the end of the start-up at the first fault. */
  let started = { session: '', t: 0 }
  const startedAt = $derived.by(() => {
    const watch = shown.summary?.stopwatch
    if (watch?.kind === 'start') started = { session: shown.session, t: watch.correct_since_s ?? 0 }
    return started.session === shown.session ? started.t : 0
  })
  /** A previewed flood marks its own misses. The preview after a fault comes unasked, so it removes no button. */
  const isPreviewed = $derived(sketches.of(shown)?.onMap?.isHypothetical && !previewing.isLive)
  const publications = $derived(
    run.hurrying || introduction.chapter || ui.why !== null || isPreviewed ? [] : shown.publications,
  )
  const missed = $derived(
    missedSubscribers(publications, second, startedAt, shown.timeScale).filter(
      ({ id }) => !shown.world.removed?.has(shown.indexOf(id)),
    ),
  )
  const nodes = $derived(missed.map(({ id }) => shown.indexOf(id)).join())
  /** Every preview marks the subscribers that are out of its own reach. */
  const outOfReach = $derived(
    (sketches.of(shown)?.isHypothetical ? [] : publications.slice(-1))
      .flatMap((p) => withoutCopy(p, p.out_of_reach))
      .map((id) => shown.indexOf(id))
      .join(),
  )
  const listOf = (joined: string): number[] => (joined ? joined.split(',').map(Number) : [])
  // While a click on the map means something else, nothing may be in its way.
  const hasButtons = $derived(
    view instanceof TopologyView && nodes !== '' && !shown.real && !ui.placing && !session.asksForPlace,
  )

  $effect(() => {
    const picture = view
    picture.setMissed(listOf(nodes), listOf(outOfReach))
    return () => picture.setMissed([])
  })

  /** `reason` says how the subscriber has lost its copy of the flood on the map, or is empty. */
  type Mark = Missed & { reason: string }
  function withReason(mark: Missed): Mark {
    const flood = mark.count === 1 && !media.phone ? sketches.floodOf(shown) : undefined
    return { ...mark, reason: flood?.lossAt(shown.indexOf(mark.id), mark.publication) ?? '' }
  }
  const missText = ({ count, earlier }: Missed): string => `missed ${count}${earlier ? ' earlier' : ''}`
  /** On a phone's map, the whole label would rarely have room. */
  const labelOf = (mark: Mark): string => (media.phone ? 'Why?' : `${mark.reason || missText(mark)} · Why?`)
  function sizeOf(mark: Mark): { width: number; height: number } {
    const scale = ui.presenting ? 1.4 : 1
    return { width: Math.round((labelOf(mark).length * 6.7 + 18) * scale), height: 25 * scale }
  }

  let sides = new Map<string, number>()
  let buttons = $state.raw<(Mark & Box)[]>([])

  /** The boxes of these elements, in the picture's coordinates. */
  function boxesOf(elements: Iterable<Element>): Box[] {
    const { x, y } = view.element.getBoundingClientRect()
    return Array.from(elements, (element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect()
      return { left: left - x, top: top - y, right: right - x, bottom: bottom - y }
    })
  }

  /** Returns the boxes that a button must not cover: the middles of links, and other buttons. */
  function obstacles(): Box[] {
    const links =
      shown.world.m > MOST_LINKS ? [] : Array.from(shown.world.from, (_, link) => view.anchorOf({ link }))
    return [
      ...links.flatMap((at) => (at ? [boxAround(at, LINK_R)] : [])),
      ...boxesOf(view.element.closest('section')?.querySelectorAll('button:not(.missed)') ?? []),
    ]
  }

  /**
   * Chooses a side of its node for each button. A button keeps its side for as long as that is free. It avoids an open
   * card if it can, so that the card can stay.
   */
  function arrange(): void {
    const [before, taken, spots] = [sides, obstacles(), view.spots()]
    const cards = boxesOf(document.querySelectorAll('.card.floating'))
    const tried = inButtonOrder(missed, (id) => before.has(id))
    sides = new Map()
    for (const mark of tried.slice(0, MOST_TRIED).map(withReason)) {
      const v = shown.indexOf(mark.id)
      const node = view.anchorOf({ node: v })
      const rooms = spots.map((spot) => (spot.node === v ? boxAround(spot, spot.r) : roomOfOther(spot)))
      const side = [
        [...taken, ...cards, ...rooms, ...(sketches.floodOf(shown)?.boxes() ?? [])],
        [...taken, ...cards, ...rooms],
        [...taken, ...rooms],
      ]
        .map((boxes) => (node ? freeSide(node, sizeOf(mark), view.size, boxes, before.get(mark.id)) : -1))
        .find((found) => found >= 0)
      if (!node || side === undefined) continue
      taken.push(boxOnSide(node, side, sizeOf(mark), view.size))
      if (sides.set(mark.id, side).size === MOST_BUTTONS) return
    }
  }

  $effect(() => {
    if (!hasButtons) return
    let arrangedAt = -Infinity
    const stop = onTick(() => {
      if (performance.now() - arrangedAt > ARRANGE_MS) {
        arrange()
        arrangedAt = performance.now()
      }
      const placed = [...sides].flatMap(([id, side]) => {
        const [mark] = missed.filter((one) => one.id === id).map(withReason)
        const node = view.anchorOf({ node: shown.indexOf(id) })
        return mark && node ? [{ ...mark, ...boxOnSide(node, side, sizeOf(mark), view.size) }] : []
      })
      if (JSON.stringify(placed) !== JSON.stringify(buttons)) buttons = placed
    })
    return () => {
      stop()
      buttons = []
    }
  })

  /** Opens *Why?* for the missed publication. */
  function explain({ id, publication }: Missed): void {
    comparison.inspect(shown)
    ui.why = publication
    ui.whySubscriber = id
  }
</script>

{#each buttons as mark (mark.id)}
  <button
    class="missed"
    style:translate="{Math.round(mark.left)}px {Math.round(mark.top)}px"
    style:width="{sizeOf(mark).width}px"
    style:height="{sizeOf(mark).height}px"
    style:font-size="{sizeOf(mark).height / 2}px"
    aria-label="Node {shown.name(mark.id)} {missText(mark)}{mark.reason && `, ${mark.reason}`} · Why?"
    data-testid="missed"
    onclick={() => explain(mark)}
  >
    {labelOf(mark)}
  </button>
{/each}

<style>
  button {
    position: absolute;
    top: 0;
    left: 0;
    z-index: 3;
    border: 1px solid var(--wrong-ink);
    border-radius: 1em;
    background: var(--wrong-soft);
    color: var(--wrong-ink);
    font-weight: 620;
    line-height: 1;
    white-space: nowrap;
  }
  button:hover {
    background: var(--panel);
  }
</style>
