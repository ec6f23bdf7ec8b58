<!-- Marks the link that the introduction suggests cutting. A click on the mark or on its label cuts the link too. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { TopologyView } from '../canvas/map'
  import type { Point } from '../canvas/types'
  import { run } from '../run/run.svelte'
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { SUGGESTED } from './fault'

  let { view, verb }: { view: TopologyView; verb: string } = $props()

  let at = $state.raw<Point | null>(null)
  $effect(() =>
    onTick(() => {
      const [a, b] = SUGGESTED.link.map((id) => view.screenOf(run.indexOf(id)))
      if (!a || !b) return
      const now = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }
      if (!at || Math.abs(now.x - at.x) + Math.abs(now.y - at.y) > 0.5) at = now
    }),
  )
</script>

{#if at}
  <span
    class="rings"
    style:left="{at.x}px"
    style:top="{at.y}px"
    data-testid="marked"
    aria-hidden="true"
    onclick={() => void introduction.cause(SUGGESTED)}
  >
    <i></i><i></i><b>{verb}{media.phone ? '' : ' to cut'}</b>
  </span>
{/if}

<style>
  .rings {
    position: absolute;
    z-index: 5;
    cursor: pointer;
  }
  .rings::before,
  i {
    content: '';
    box-sizing: border-box;
    position: absolute;
    width: 26px;
    height: 26px;
    margin: -13px;
    border: 2px solid var(--ink);
    border-radius: 50%;
  }
  .rings::before {
    box-shadow: 0 0 0 2px var(--paper);
  }
  /* A finger that misses the mark must not switch off a node at the end of a short link. */
  @media (any-pointer: coarse) {
    .rings::after {
      content: '';
      position: absolute;
      inset: -24px;
      border-radius: 50%;
    }
  }
  b {
    position: absolute;
    left: 20px;
    translate: 0 -50%;
    padding: 0.2em 0.7em;
    border-radius: 5px;
    background: var(--ink);
    color: var(--paper);
    font-size: 13px;
    font-weight: 650;
    white-space: nowrap;
  }
  i {
    pointer-events: none;
    animation: pulse 1.6s ease-out infinite;
  }
  i + i {
    animation-delay: 0.8s;
  }
  @media (max-width: 899px) {
    .rings {
      scale: 0.85;
    }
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
