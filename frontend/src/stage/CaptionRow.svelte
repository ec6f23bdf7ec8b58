<!--
  The row below the pictures, for captions, notices and the sheet of the selection, and otherwise for its children.

  The stage reserves its height (`--reserved`), so the pictures stay in place when a caption comes or goes. A longer
  caption makes the row grow, but not while the pointer aims at a picture: until the pointer leaves, the caption scrolls.
  Captions that introduce a run or a step have the class `whole`. They always get their height, because the pointer may
  have come to lie on a picture only when a menu closed or a button moved.
-->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import Advice from '../guide/Advice.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { isCounterexample } from '../run/counterexample'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import { keepHeight } from './keepHeight'
  import OnDisk from './OnDisk.svelte'
  import Reconnecting from './Reconnecting.svelte'

  /** `docked`: the inspector shows the selection. `layout`: see `keepHeight`. */
  let { docked, layout, children }: { docked: boolean; layout: string; children: Snippet } = $props()

  const selects = $derived(
    !docked && comparison.inspected.selection !== null && (session.owner || !session.poll),
  )
</script>

{#snippet sheet()}
  {#await import('../inspector/NodeSheet.svelte') then { default: NodeSheet }}<NodeSheet />
  {:catch}<NotLoaded />{/await}
{/snippet}

<div class="captions" {@attach keepHeight(layout)}>
  <Reconnecting />
  <OnDisk />
  {#if run.welcomed && !run.real && isCounterexample(run.scenario)}
    {#await import('../guide/Counterexample.svelte') then { default: Counterexample }}
      {#key run.session}<Counterexample />{/key}
    {/await}
  {/if}
  <Advice sheet={selects ? sheet : null}><div class="usual">{@render children()}</div></Advice>
</div>

<style>
  .captions {
    flex: 1;
    min-width: 0;
    min-height: max(var(--reserved), min(var(--kept, 0px), 20dvh));
    display: flex;
    flex-direction: column;
  }
  @media (hover: hover) {
    :global(.tracks:hover + .below) > .captions:not(:has(:global(.whole))) {
      --tallest-caption: var(--kept);
    }
  }
  .usual {
    flex: 1;
    display: flex;
    flex-direction: column;
    justify-content: center;
    padding: 0 14px 0 var(--inset);
  }
  .usual:has(> :global(:is(.words, .strip))) {
    padding-block: 6px;
  }
  .captions:has(> :global(.message)) .usual {
    display: none;
  }
  /* A caption with several buttons has them below its text. */
  :global(.stage.narrow) .captions :global(.message:has(> button + button:not(.icon))) {
    flex-wrap: wrap;
    align-content: safe center;
  }
  :global(.stage.narrow) .captions :global(.message) {
    column-gap: 8px;
    line-height: 1.3;
  }
</style>
