<!-- Shows the animation between the map and the ring, above both pictures. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import type { TopologyView } from '../canvas/map'
  import type { OverlayView } from '../canvas/overlay'
  import { SwapView } from '../canvas/swap'
  import type { Run } from '../run/run.svelte'
  import { onTick } from '../state/animationLoop'
  import { pictures } from '../state/hook'

  interface Props {
    shown: Run
    map: TopologyView
    ring: OverlayView
    /** 0 is the map, 1 is the ring. The goal may change at any time; null: `progress` is held from outside. */
    goal: 0 | 1 | null
    progress: number
    view?: SwapView | undefined
  }
  let { shown, map, ring, goal, progress = $bindable(), view = $bindable() }: Props = $props()

  let host: HTMLElement

  onMount(() => {
    const made = new SwapView(host, map, ring, progress)
    view = made
    pictures.set(made, shown)
    const stop = onTick((now, speed) => {
      try {
        made.progress = progress
        made.frame(goal, now, speed)
        progress = made.progress
      } catch (error) {
        // The stage must not stay between the two pictures.
        progress = goal ?? 1
        throw error
      }
    })
    return () => {
      stop()
      pictures.delete(made)
      view = undefined
    }
  })
</script>

<div bind:this={host} data-picture="swap" aria-hidden="true"></div>

<style>
  div {
    position: absolute;
    inset: var(--title) 0 0;
    z-index: 4;
    overflow: hidden;
  }
</style>
