<!-- A ring around a node that a lesson is about, or at which a counterexample fails. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Picture } from '../canvas/picture'
  import type { Point } from '../canvas/types'
  import { run } from '../run/run.svelte'

  let { id, view, fails = false }: { id: string; view: Picture; fails?: boolean } = $props()

  let at = $state.raw<Point | null>(null)
  let radius = $state(0)
  $effect(() =>
    onTick(() => {
      const node = run.indexOf(id)
      const now = node < 0 ? null : view.screenOf(node)
      radius = view.spots().find((spot) => spot.node === node)?.r ?? 0
      if (now === null || at === null || Math.hypot(now.x - at.x, now.y - at.y) > 0.5) at = now
    }),
  )
</script>

{#if at}<i
    style:translate="{at.x}px {at.y}px"
    style:--radius="{radius}px"
    class={{ fails }}
    data-testid={fails ? 'failing-node' : 'pointed'}
    aria-hidden="true"
  ></i>{/if}

<style>
  i {
    --least: 56px;
    --size: max(var(--least), 2 * var(--radius) + 12px);
    position: absolute;
    z-index: 3;
    width: var(--size);
    height: var(--size);
    margin: calc(var(--size) / -2);
    border: 3px solid var(--sub);
    border-radius: 50%;
    pointer-events: none;
  }
  .fails {
    border-color: var(--wrong-ink);
    border-style: dashed;
    scale: 1.15;
  }
  @media (max-width: 899px) {
    i {
      --least: 26px;
      border-width: 2px;
    }
  }
</style>
