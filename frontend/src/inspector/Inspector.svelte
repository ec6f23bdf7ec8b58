<!--
  The panel on the right. Above, the network in words or what is selected; below, the overlay, the events or the messages.
-->
<script lang="ts">
  import { OVERLAYS } from '../canvas/overlay/overlays'
  import { comparison } from '../state/comparison.svelte'
  import RunChoice from '../ui/RunChoice.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { View } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { overlayOf } from '../structure/overlayOf'
  import LinkFacts from './LinkFacts.svelte'
  import NodeFacts from './NodeFacts.svelte'
  import SidePicture from '../structure/SidePicture.svelte'
  import Words from '../guide/Words.svelte'

  /** Whether it is all there is: on small screens the rest has places of its own. */
  let { alone = false }: { alone?: boolean } = $props()

  const shown = $derived(comparison.inspected)
  const overlay = $derived(overlayOf(shown))
  const views = $derived<[View, string][]>([
    ...(overlay ? ([['overlay', OVERLAYS[overlay]!.title]] as [View, string][]) : []),
    ['events', 'Events'],
    ['messages', 'Messages'],
  ])
  const view = $derived(ui.view === 'overlay' && !overlay ? 'events' : ui.view)
</script>

<aside class={['dock', alone && 'alone']} id="inspector" tabindex="-1" aria-label="Inspector">
  {#if shown.selection}<RunChoice />{/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
  <div class="upper scroll" tabindex="0" role="group" aria-label="Selection">
    {#if run.node >= 0}
      <NodeFacts v={run.node} />
    {:else if shown.selection && 'link' in shown.selection}
      <LinkFacts k={shown.selection.link} />
    {:else if comparison.compares && !alone}
      {#await import('../compare/Figures.svelte') then { default: Figures }}<Figures />{/await}
    {:else}
      <section class="first">
        <h2 class="aloud">{run.scenario?.name || run.protocol?.title || 'The network'}</h2>
        <Words />
      </section>
    {/if}
  </div>
  {#if !alone}
    {#if !shown.selection}<RunChoice />{/if}
    <div class="views" role="group" aria-label="What to show below">
      {#each views as [name, title] (name)}
        <button aria-pressed={view === name} onclick={() => (ui.view = name)}>{title}</button>
      {/each}
    </div>
    <div class="lower">
      {#if view === 'events'}{#await import('./EventLog.svelte') then { default: EventLog }}<EventLog
          />{/await}
      {:else if view === 'messages'}{#await import('./MessageCounts.svelte') then { default: MessageCounts }}<MessageCounts
          />{/await}
      {:else}<SidePicture {shown} />{/if}
    </div>
  {/if}
</aside>

<style>
  .dock {
    --around: 8px 20px;
    flex: 0 0 var(--dock);
    background: var(--panel);
    border-left: 1px solid var(--line);
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow: hidden;
  }
  .dock:focus-visible,
  .upper:focus-visible {
    outline-offset: -2px;
  }
  .upper {
    flex: 0 1 auto;
    min-height: 0;
  }
  .dock :global(section:not(.pane)) {
    padding: 10px 20px;
  }
  .dock :global(.upper section + section) {
    border-top: 1px solid var(--line);
  }
  .first {
    padding-block: 20px 18px !important;
  }
  .views {
    display: flex;
    gap: 18px;
    padding: 0 20px;
    border-top: 1px solid var(--line);
    flex: none;
  }
  .views button {
    height: 38px;
    color: var(--ink-3);
    font-weight: 500;
    border-radius: 0;
    border-bottom: 2px solid transparent;
  }
  .views button:hover {
    color: var(--ink);
  }
  .views [aria-pressed='true'] {
    color: var(--ink);
    border-color: var(--ink);
  }
  .lower {
    flex: 1 0 min(262px, 48%);
    min-height: 0;
    display: flex;
    flex-direction: column;
  }
  .alone {
    flex: 1;
    border: 0;
  }
  @media (max-height: 760px) {
    .first {
      padding-block: 12px !important;
    }
  }
</style>
