<!-- Puts a button beside each subscriber on the map that has missed the publication. The button opens the explanation. -->
<script lang="ts">
  import { TopologyView } from '../canvas/map'
  import type { Picture } from '../canvas/picture'
  import { boxAround } from '../canvas/room'
  import { FLAG, hasFlag } from '../run/model'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { idsOf } from '../run/subscribers'
  import { onTick } from '../state/animationLoop'
  import { comparison } from '../state/comparison.svelte'
  import { pictures } from '../state/hook'
  import { markedPublication } from '../state/marks'
  import { ui } from '../state/openPanels.svelte'
  import { sketches } from '../state/sketches.svelte'
  import type { Box } from '../util/box'
  import { media } from '../util/media.svelte'
  import { boxOnSide, freeSide, roomOfOther } from './placeMark'

  let { view }: { view: Picture } = $props()

  /** More buttons would hide the network. The other subscribers have only their badge. */
  const MOST_BUTTONS = 5
  /** So many subscribers are tried, because a crowded node has no room for a button. */
  const MOST_TRIED = 12
  const ARRANGE_MS = 300
  /** The room that the middle of a link needs for a click or a cross, px. */
  const LINK_R = 10
  const MOST_LINKS = 100

  const shown = $derived(pictures.get(view) ?? run)
  const publication = $derived(markedPublication(shown))
  const missed = $derived(
    (publication ? idsOf(publication, 'missed') : []).filter(
      (id) => (
        void shown.summary,
        hasFlag(shown.model, shown.indexOf(id), FLAG.alive) &&
          hasFlag(shown.model, shown.indexOf(id), FLAG.subscriber)
      ),
    ),
  )
  // While a click on the map means something else, nothing may be in its way.
  const hasButtons = $derived(
    view instanceof TopologyView && missed.length > 0 && !shown.real && !ui.placing && !session.asksForPlace,
  )

  /** `reason` says how the subscriber has lost its copy of the flood on the map, or is empty. */
  interface Mark {
    id: string
    reason: string
  }
  function withReason(id: string): Mark {
    const flood = media.phone ? undefined : sketches.floodOf(shown)
    return { id, reason: (publication && flood?.lossAt(shown.indexOf(id), publication.number)) || '' }
  }
  /** On a phone's map, the whole label would rarely have room. */
  const leadOf = ({ reason }: Mark): string => (media.phone ? '' : `${reason || 'missed'} · `)
  function sizeOf(mark: Mark): { width: number; height: number } {
    const scale = ui.presenting ? 1.4 : 1
    return { width: Math.round((leadOf(mark).length * 6.3 + 38) * scale), height: 24 * scale }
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

  /** Returns the boxes that a button must not cover: the middles of links, the labels of faults, and other buttons. */
  function obstacles(): Box[] {
    const links =
      shown.world.m > MOST_LINKS ? [] : Array.from(shown.world.from, (_, link) => view.anchorOf({ link }))
    return [
      ...links.flatMap((at) => (at ? [boxAround(at, LINK_R)] : [])),
      ...(view instanceof TopologyView ? view.faultBoxes : []),
      ...boxesOf(view.element.closest('section')?.querySelectorAll('button:not(.missed)') ?? []),
    ]
  }

  /** Chooses a side of its node for each button. A button keeps its side for as long as that is free. */
  function arrange(): void {
    const [before, taken, spots] = [sides, obstacles(), view.spots()]
    const tried = missed.toSorted((a, b) => Number(before.has(b)) - Number(before.has(a)))
    sides = new Map()
    for (const mark of tried.slice(0, MOST_TRIED).map(withReason)) {
      const v = shown.indexOf(mark.id)
      const node = view.anchorOf({ node: v })
      const rooms = spots.map((spot) => (spot.node === v ? boxAround(spot, spot.r) : roomOfOther(spot)))
      const side = [
        [...taken, ...rooms, ...(sketches.floodOf(shown)?.boxes() ?? [])],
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
        const [mark] = missed.filter((one) => one === id).map(withReason)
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
  function explain({ id }: Mark): void {
    if (!publication) return
    const { number } = publication
    comparison.inspect(shown)
    ui.why = number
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
    aria-label="Node {shown.name(mark.id)} missed{mark.reason && `, ${mark.reason}`} · Why?"
    data-testid="missed"
    onclick={() => explain(mark)}
  >
    {leadOf(mark)}<u>Why?</u>
  </button>
{/each}

<style>
  button {
    position: absolute;
    top: 0;
    left: 0;
    z-index: 3;
    border-radius: 6px;
    background: color-mix(in srgb, var(--paper) 85%, transparent);
    color: var(--ink);
    font-weight: 620;
    line-height: 1;
    white-space: nowrap;
  }
  u {
    color: var(--sub);
  }
  button:hover {
    background: var(--sunk);
  }
</style>
