<!-- Shows the Share button and its panel. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import WhenOpen from '../ui/WhenOpen.svelte'
  import Icon from '../ui/Icon.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import Popover from '../ui/Popover.svelte'
</script>

{#snippet instead(yet: boolean)}
  {#if yet}<p class="mute">Preparing the link…</p>{/if}
  <NotLoaded {yet} />
{/snippet}

<Popover
  label="Share this moment"
  bind:open={ui.share}
  align="right"
  width={440}
  buttonClass="share-button"
  buttonLabel="Share"
>
  {#snippet button()}<Icon name="share" /><span class="desk">Share</span>{/snippet}
  <WhenOpen>
    {#if run.edited}<Lazy part={() => import('../code/edit/ShareChange.svelte')} {instead} />
    {:else}<Lazy part={() => import('../share/ShareMoment.svelte')} {instead} />{/if}
  </WhenOpen>
</Popover>

<style>
  :global(.share-button) {
    display: inline-flex;
    align-items: center;
    gap: 7px;
    height: 34px;
    padding: 0 14px;
    background: var(--ink);
    color: var(--paper);
    font-weight: 600;
  }
  :global(.share-button:hover) {
    background: var(--ink-2);
  }
  @media (max-width: 640px), (max-height: 499px) {
    .desk {
      display: none;
    }
    :global(.share-button) {
      background: none !important;
      color: var(--ink-2) !important;
      width: 44px;
      height: 44px;
      padding: 0;
      justify-content: center;
    }
  }
</style>
