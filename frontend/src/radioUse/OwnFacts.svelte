<!-- Shows a node's power, antenna, role and battery life, or the signal at each end of a link. -->
<script lang="ts">
  import type { Hit } from '../canvas/types'
  import type { Run } from '../run/run.svelte'
  import { radioOf } from '../run/scenario'
  import { meshFacts, meshLine, sleepFacts } from './meshFacts'

  let {
    target,
    shown,
    brief,
    showsSleep,
  }: { target: Hit; shown: Run; brief?: boolean; showsSleep?: boolean } = $props()

  const facts = $derived([
    ...meshFacts(target, shown.world, shown.inspect),
    ...(showsSleep && 'node' in target
      ? sleepFacts(
          radioOf(shown.effective),
          shown.inspect?.node === shown.world.ids[target.node] ? shown.inspect?.budget : null,
        )
      : []),
  ])
</script>

{#if facts.length && brief}
  <p data-testid="own-values">{meshLine(target, shown.world)}</p>
{:else if facts.length}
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
