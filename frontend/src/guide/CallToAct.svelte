<!-- In the first minute: a router on the way of the reports, to switch off. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Point } from '../canvas/types'
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { act } from '../commands/actions'
  import { nodeToFail } from './nodeToFail'
  import { routeOf } from '../state/route'
  import { run } from '../run/run.svelte'

  /** Where a node is in the picture, px. */
  let { find, width }: { find: (node: number) => Point; width: number } = $props()

  /** What the button needs beside the node, px. */
  const ROOM = 240

  let node = $state(-1)
  let at = $state.raw<Point>({ x: 0, y: 0 })
  $effect(() => {
    const publication = run.publications.findLast(({ final }) => final)
    if (!publication) return
    const { world, state, flights } = run.model
    const route = routeOf(flights, publication.number)
    introduction.before = { publication, route }
    if (node < 0) node = nodeToFail(world, state, route)
  })
  $effect(() =>
    onTick(() => {
      if (node < 0) return
      const now = find(node)
      if (Math.abs(now.x - at.x) + Math.abs(now.y - at.y) > 0.5) at = now
    }),
  )

  function switchOff(): void {
    const id = run.world.ids[node]
    if (id !== undefined) void act({ do: 'fail-node', node: id })
  }
</script>

{#if node >= 0}
  <span class="rings" style:left="{at.x}px" style:top="{at.y}px" aria-hidden="true"><i></i><i></i></span>
  <button
    class={['call', media.phone ? 'below' : at.x > width - ROOM && 'left']}
    style:left={media.phone ? null : `${at.x}px`}
    style:top={media.phone ? null : `${at.y}px`}
    onclick={switchOff}
  >
    Switch {media.phone ? 'the marked' : 'this'} router off.
  </button>
{/if}

<style>
  .rings,
  .call {
    position: absolute;
    z-index: 4;
  }
  .rings {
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
    border: 2px solid var(--ink);
    border-radius: 50%;
  }
  .rings::before {
    border-width: 4px;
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
  .call {
    translate: 30px -50%;
    height: 42px;
    padding: 0 18px;
    border-radius: 21px;
    background: var(--ink);
    color: var(--paper);
    font-size: var(--t2);
    font-weight: 650;
    white-space: nowrap;
    box-shadow: var(--shadow);
  }
  .left {
    translate: calc(-100% - 30px) -50%;
  }
  .below {
    left: 50%;
    bottom: 16px;
    translate: -50%;
  }
  @media (prefers-reduced-motion: reduce) {
    i {
      animation: none;
    }
  }
</style>
