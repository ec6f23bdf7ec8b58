<!-- A ring around a node that a lesson is about, or at which a counterexample fails. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Point } from '../canvas/types'
  import { run } from '../run/run.svelte'

  /** `find`: where a node is in the picture, px; null: nowhere. */
  let {
    id,
    find,
    fails = false,
  }: { id: string; fails?: boolean; find: (node: number) => Point | null } = $props()

  let at = $state.raw<Point | null>(null)
  $effect(() =>
    onTick(() => {
      const node = run.indexOf(id)
      const now = node < 0 ? null : find(node)
      if (now === null || at === null || Math.hypot(now.x - at.x, now.y - at.y) > 0.5) at = now
    }),
  )
</script>

{#if at}<i
    style:translate="{at.x}px {at.y}px"
    class={{ fails }}
    data-testid={fails ? 'failing-node' : 'pointed'}
    aria-hidden="true"
  ></i>{/if}

<style>
  i {
    position: absolute;
    z-index: 3;
    width: 56px;
    height: 56px;
    margin: -28px;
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
      width: 26px;
      height: 26px;
      margin: -13px;
      border-width: 2px;
    }
  }
</style>
