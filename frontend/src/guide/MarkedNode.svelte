<!-- Marks a node on the route of the publications during the introduction, and then the node that was switched off. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Point } from '../canvas/types'
  import { introduction } from '../state/introduction.svelte'
  import { nodeToFail } from './nodeToFail'
  import { routeOf } from '../state/route'
  import { run } from '../run/run.svelte'

  /** Where a node is in the picture, px. */
  let { find }: { find: (node: number) => Point } = $props()

  const asks = $derived(introduction.chapter === 'fault')
  const failed = $derived(run.events.findLast((event) => event.do === 'fail-node')?.node)
  const node = $derived(asks ? introduction.marked : run.indexOf(failed ?? ''))
  let at = $state.raw<Point | null>(null)
  $effect(() => {
    const publication = run.publications.findLast(({ final }) => final)
    // When the introduction starts again, the publications are those of the previous run until the server has answered.
    if (!asks || !publication || !run.welcomed) return
    const { world, state, flights } = run.model
    const route = routeOf(flights, publication.number)
    introduction.before = { publication, route }
    if (introduction.marked < 0) introduction.marked = nodeToFail(world, state, route)
  })
  $effect(() =>
    onTick(() => {
      if (node < 0) return
      const now = find(node)
      if (!at || Math.abs(now.x - at.x) + Math.abs(now.y - at.y) > 0.5) at = now
    }),
  )
</script>

{#if node >= 0 && at}
  <span class="rings" style:left="{at.x}px" style:top="{at.y}px" data-testid="marked" aria-hidden="true">
    {#if asks}<i></i><i></i>{/if}
  </span>
{/if}

<style>
  .rings {
    position: absolute;
    z-index: 5;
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
    box-shadow: 0 0 0 2px var(--paper);
  }
  i {
    animation: pulse 1.6s ease-out infinite;
  }
  i + i {
    animation-delay: 0.8s;
  }
  @keyframes pulse {
    from {
      scale: 1;
    }
    to {
      scale: 2;
      opacity: 0;
    }
  }
</style>
