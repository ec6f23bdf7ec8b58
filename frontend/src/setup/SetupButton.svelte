<!-- Shows the sentence that says what is simulated, as a button that loads and opens the set-up panel. -->
<script lang="ts">
  import { mobilityOf } from '../run/mobility'
  import { nodeCount } from '../run/model'
  import { run } from '../run/run.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import Popover from '../ui/Popover.svelte'
  import { plural } from '../util/format'
  import { sentenceOf } from './sentence'

  const nodes = $derived(nodeCount(run.world))
  const sentence = $derived(sentenceOf(comparison.runs, nodes, run.edited))
  const rest = $derived(
    [
      run.scenario?.workload && 'automatic traffic',
      mobilityOf(run.scenario).kind !== 'static' && 'nodes move',
      `seed ${run.scenario?.seed ?? 1}`,
      plural(nodes, 'node'),
    ]
      .filter(Boolean)
      .join(', '),
  )
</script>

<Popover
  label="Set up a run"
  bind:open={() => ui.setup !== null, (isOpen) => (ui.setup = isOpen ? 'network' : null)}
  width={860}
  buttonClass="pick"
>
  {#snippet button()}
    {#if sentence}
      <span class="nm" title="Change the network, protocol or conditions ({rest})">
        <b>{sentence.protocol}</b>
        {#if sentence.variant}({sentence.variant}){/if}
        <span class="network">on <b>{sentence.network}</b></span>
        <span class="radio">with {sentence.radio}</span>
      </span>
      <span class="aloud">, {rest}</span>
    {:else}
      <span class="nm">Set up a run</span>
    {/if}
    <Icon name="chevron" small />
  {/snippet}
  <Lazy part={() => import('./SetupPanel.svelte')}>
    {#snippet instead(yet)}
      {#if yet}<p class="mute" role="status">Loading…</p>{/if}
      <NotLoaded {yet} />
    {/snippet}
  </Lazy>
</Popover>

<style>
  :global(header > div.popover.popover:has(> .pick)) {
    position: static;
    flex: 0 1 auto;
    min-width: 0;
  }
  /* The panel is placed in the header, so that it stays inside a window of any width. */
  @media (min-width: 641px) and (min-height: 500px) {
    :global(header .popover > .pick + div.panel) {
      top: calc(100% + 2px);
      left: clamp(12px, 100vw - 872px, 350px);
    }
  }
  :global(.pick) {
    position: relative;
    display: flex;
    align-items: center;
    gap: 10px;
    max-width: 100%;
    height: 36px;
    padding: 0 14px;
    border-radius: var(--r2);
    background: var(--sunk);
    color: var(--ink-2);
    font-size: 14px;
  }
  :global(.pick:is(:hover, [aria-expanded='true'])) {
    box-shadow: inset 0 0 0 1px var(--line-2);
  }
  .nm {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    line-height: 1.15;
    text-align: left;
  }
  b {
    color: var(--ink);
    font-weight: 650;
  }
  :global([data-crowded='3']) .radio,
  :global([data-clipped]) .network {
    display: none;
  }
  @media (max-width: 640px) {
    .radio {
      display: none;
    }
  }
</style>
