<!-- Draws a ring around a node that a lesson is about, or at which a counterexample fails. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Picture } from '../canvas/picture'
  import type { Anchor } from '../canvas/types'
  import { run } from '../run/run.svelte'

  let { id, view, fails = false }: { id: string; view: Picture; fails?: boolean } = $props()

  let at = $state.raw<Anchor | null>(null)
  $effect(() =>
    onTick(() => {
      const node = run.indexOf(id)
      const now = node < 0 ? null : view.anchorOf({ node })
      if (!now || !at || Math.hypot(now.x - at.x, now.y - at.y, now.r - at.r) > 0.5) at = now
    }),
  )
</script>

{#if at}<i
    style:translate="{at.x}px {at.y}px"
    style:--radius="{at.r}px"
    class={{ fails }}
    data-testid={fails ? 'failing-node' : 'pointed'}
    aria-hidden="true"
  ></i>{/if}

<style>
  i {
    --size: max(36px, 2 * var(--radius) + 2px);
    position: absolute;
    z-index: 3;
    width: var(--size);
    height: var(--size);
    margin: calc(var(--size) / -2);
    border: 2.5px solid var(--sub);
    border-radius: 50%;
    pointer-events: none;
  }
  .fails {
    border-color: var(--wrong-ink);
    border-style: dashed;
    scale: 1.15;
  }
</style>
