<!-- Shows the card of a lifted node, with a line to that node. On a phone, it docks outside the map. It takes no clicks. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte'
  import type { TopologyView } from '../canvas/map'
  import { clamp, covers, type Bearing } from '../canvas/room'
  import { onTick } from '../state/animationLoop'
  import type { Box } from '../util/box'
  import { media } from '../util/media.svelte'
  import { bestBearing, cardAt } from './placement'

  interface Props {
    view: TopologyView
    node: number
    /** A hand holds the node, and would hide a card that docks below the map. */
    isHeld: boolean
    isResting: boolean
    /** What the card should not cover, each with the cost of covering it. */
    obstacles: () => [Box, number][]
    children: Snippet
  }
  let { view, node, isHeld, isResting, obstacles, children }: Props = $props()

  /** The pause between two searches for a better position, while the node rests and while it moves, ms. */
  const [RESTING_MS, MOVING_MS] = [200, 700]
  let card: HTMLElement
  let leader: HTMLElement
  let bearing: Bearing | undefined
  let checkedAt = 0

  function place(): void {
    const at = view.anchorOf({ node })
    if (!at) return
    const pane = view.element.getBoundingClientRect()
    const size = { width: card.offsetWidth, height: card.offsetHeight }
    const put = (left: number, top: number): void => {
      card.style.cssText = `visibility: visible; left: ${Math.round(left)}px; top: ${Math.round(top)}px`
    }
    if (media.phone)
      return put(8, clamp(isHeld ? pane.top - size.height : pane.bottom, 0, innerHeight - size.height))
    const isDue = performance.now() - checkedAt > (isResting ? RESTING_MS : MOVING_MS)
    if (!bearing || isDue || covers(cardAt(bearing, at, size, pane), at)) {
      bearing = bestBearing(at, size, pane, obstacles(), bearing)
      checkedAt = performance.now()
    }
    const box = cardAt(bearing, at, size, pane)
    put(pane.left + box.left, pane.top + box.top)
    const dx = clamp(at.x, box.left + 12, box.right - 12) - at.x
    const dy = clamp(at.y, box.top + 12, box.bottom - 12) - at.y
    leader.style.width = `${Math.max(0, Math.hypot(dx, dy) - at.r - 6)}px`
    leader.style.transform = `translate(${at.x}px, ${at.y}px) rotate(${Math.atan2(dy, dx)}rad) translateX(${at.r + 6}px)`
  }
  onMount(() => {
    // The line runs below the nodes and the labels.
    const line = leader
    view.element.querySelector('[data-layer=nodes]')?.before(line)
    return () => line.remove()
  })
  onMount(() => onTick(place))
</script>

<div class={['move popup', media.phone && 'docked']} data-testid="move" aria-hidden="true" bind:this={card}>
  <div class="leader" hidden={media.phone} bind:this={leader}></div>
  {@render children()}
</div>

<style>
  .leader {
    position: absolute;
    inset: 0 auto auto 0;
    border-top: 1px solid var(--ink-3);
    transform-origin: 0 0;
    pointer-events: none;
  }
  .move {
    position: fixed;
    z-index: 8;
    visibility: hidden;
    display: grid;
    gap: 0.3em;
    width: 27.5em;
    padding: 0.8em 1.05em;
    font-size: calc(14.5px * var(--scale, 1));
    line-height: 1.35;
    overflow-wrap: anywhere;
    pointer-events: none;
  }
  @media (max-width: 1100px), (max-height: 499px) {
    .move {
      width: 23em;
      font-size: 13px;
    }
  }
  .move.docked {
    width: calc(100vw - 16px);
    min-height: 108px;
    align-content: center;
    gap: 2px;
    padding: 6px 10px;
  }
</style>
