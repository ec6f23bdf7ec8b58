<!-- Draws the answers of a poll on the map. The more votes a node or link has, the wider and darker is its mark. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Point } from '../canvas/types'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'

  /** `find`: where a node is in the picture, px. */
  let { find }: { find: (node: number) => Point } = $props()

  const result = $derived(
    (session.poll?.result ?? []).filter(({ answer }) => answer.every((id) => run.indexOf(id) >= 0)),
  )
  const paths = $state<string[]>([])

  // A closed path of one point is a dot.
  $effect(() =>
    onTick(() =>
      result.forEach(({ answer }, i) => {
        const points = answer.map((id) => find(run.indexOf(id)))
        paths[i] = `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}Z`
      }),
    ),
  )
</script>

<svg aria-hidden="true" data-testid="heat-map">
  {#each result as { answer, votes }, i (i)}
    {const share = $derived(votes / (result[0]?.votes ?? 1))}
    <path d={paths[i]} stroke-width={(answer.length > 1 ? 6 : 28) + 24 * share} opacity={0.2 + 0.4 * share} />
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    z-index: 3;
    width: 100%;
    height: 100%;
    stroke: var(--run-b);
    stroke-linecap: round;
    stroke-linejoin: round;
    pointer-events: none;
    mix-blend-mode: multiply;
  }
  :global([data-theme='dark']) svg {
    mix-blend-mode: screen;
  }
</style>
