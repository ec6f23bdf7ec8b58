<!-- In the first minute: marks a router on the route of the reports. The caption has the button that switches it off. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Point } from '../canvas/types'
  import { introduction } from '../state/introduction.svelte'
  import { nodeToFail } from './nodeToFail'
  import { routeOf } from '../state/route'
  import { run } from '../run/run.svelte'

  /** Where a node is in the picture, px. */
  let { find }: { find: (node: number) => Point } = $props()

  let node = $state(-1)
  let at = $state.raw<Point>({ x: 0, y: 0 })
  $effect(() => {
    const publication = run.publications.findLast(({ final }) => final)
    // When the introduction starts again, the publications are those of the previous run until the server has answered.
    if (!publication || !run.welcomed) return
    const { world, state, flights } = run.model
    const route = routeOf(flights, publication.number)
    introduction.before = { publication, route }
    if (node < 0) node = nodeToFail(world, state, route)
  })
  $effect(() => {
    introduction.marked = node
  })
  $effect(() =>
    onTick(() => {
      if (node < 0) return
      const now = find(node)
      if (Math.abs(now.x - at.x) + Math.abs(now.y - at.y) > 0.5) at = now
    }),
  )
</script>

{#if node >= 0}
  <span class="rings" style:left="{at.x}px" style:top="{at.y}px" aria-hidden="true"><i></i><i></i></span>
{/if}

<style>
  .rings {
    position: absolute;
    z-index: 4;
    pointer-events: none;
  }
  .rings::before,
  i {
    content: '';
    box-sizing: border-box;
    position: absolute;
    width: 36px;
    height: 36px;
    margin: -18px;
    border: 3px solid var(--sub);
    border-radius: 50%;
  }
  .rings::before {
    border-width: 7px;
    scale: 0.6;
  }
  i {
    animation: pulse 1.6s ease-out infinite;
  }
  i + i {
    animation-delay: 0.8s;
  }
  @keyframes pulse {
    from {
      scale: 0.4;
    }
    to {
      scale: 1.5;
      opacity: 0;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    i {
      animation: none;
    }
  }
</style>
