<!-- In the first minute: where the report after the fault left the way of the one before. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Point } from '../canvas/types'
  import { introduction } from '../state/introduction.svelte'
  import { detourOf } from './detour'
  import type { Hop } from '../state/route'

  /** Where a node is in the picture, px. */
  let { find }: { find: (node: number) => Point } = $props()

  const detour = $derived(detourOf(introduction.before, introduction.after))
  let [left, taken] = $state(['', ''])

  const point = (node: number): string => `${find(node).x.toFixed(1)} ${find(node).y.toFixed(1)}`
  const path = (links: Hop[] = []): string => links.map(([a, b]) => `M${point(a)}L${point(b)}`).join('')
  $effect(() =>
    onTick(() => {
      left = path(detour?.left)
      taken = path(detour?.taken)
    }),
  )
</script>

<svg aria-hidden="true">
  <path class="left" d={left} data-testid="old-way" />
  <path class="taken" d={taken} data-testid="new-way" />
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    z-index: 3;
    width: 100%;
    height: 100%;
    fill: none;
    stroke-linecap: round;
    pointer-events: none;
  }
  .left {
    stroke: var(--ink);
    stroke-width: 3;
    stroke-dasharray: 0 6;
  }
  .taken {
    stroke: var(--sub);
    stroke-width: 6;
  }
</style>
