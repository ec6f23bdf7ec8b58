<!-- Shows a node's power, antenna, role and battery life, or the signal at each end of a link. -->
<script lang="ts">
  import type { Hit } from '../canvas/types'
  import type { Run } from '../run/run.svelte'
  import { meshFacts } from './meshFacts'

  let { target, shown }: { target: Hit; shown: Run } = $props()

  const facts = $derived(meshFacts(target, shown.world, shown.inspect))
</script>

{#if facts.length}
  <div data-testid="own-values">
    <dl>
      {#each facts as [term, text], k (k)}
        <dt>{term}</dt>
        <dd>{text}</dd>
      {/each}
    </dl>
    {#if 'node' in target && shown.world.own?.has_signals}
      <p class="help">Its links come from the file, so moving it changes only the drawing.</p>
    {/if}
  </div>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: fit-content(55%) minmax(0, 1fr);
    gap: 2px 12px;
    overflow-wrap: anywhere;
  }
  dt {
    color: var(--ink-2);
  }
  dd {
    text-align: right;
  }
  p {
    margin-top: 4px;
  }
</style>
