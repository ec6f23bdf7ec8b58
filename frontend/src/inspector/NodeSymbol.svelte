<!-- Shows a node as the pictures draw it, with its name inside if the name is short. -->
<script lang="ts">
  import { lowestWrongBit } from '../canvas/wrong'
  import { FLAG } from '../run/model'
  import { drawnRoots } from '../run/roots'
  import type { Run } from '../run/run.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  let { v, shown }: { v: number; shown: Run } = $props()

  const name = $derived(shown.world.names[v] ?? '')
  const flags = $derived((void shown.summary, shown.model.state.flags[v] ?? 0))
  const root = $derived((void shown.summary, drawnRoots(shown.model).has(v)))
  const alive = $derived(flags & FLAG.alive)
</script>

<span
  class={{
    root,
    subscriber: alive && flags & FLAG.subscriber,
    failed: !alive,
    wrong: alive && flags & lowestWrongBit(shown.model.state),
    long: name.length > 2,
  }}
  aria-hidden="true"
>
  {#if !alive}<GlyphIcon name="cross" />{:else if name.length <= 4}{name}{/if}
</span>

<style>
  span {
    display: grid;
    place-items: center;
    width: 38px;
    height: 38px;
    border: 1.5px solid var(--ink);
    border-radius: 50%;
    font-size: 15px;
    font-weight: 650;
    white-space: nowrap;
  }
  .long {
    font-size: 11px;
  }
  .root {
    border-width: 2px;
    border-radius: 2px;
  }
  .subscriber {
    background: var(--ink);
    color: var(--paper);
  }
  .failed {
    border: 1.5px dashed var(--ghost);
  }
  .wrong {
    box-shadow:
      0 0 0 4px var(--wrong-soft),
      0 0 0 5.5px var(--wrong);
  }
</style>
