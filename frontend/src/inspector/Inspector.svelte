<!--
  The panel on the right. Above, the network in words or what is selected; below, the picture that does not have the main
  stage, the events or the messages. The metrics of a comparison need the whole height, so they have a tab too.
-->
<script lang="ts">
  import { comparison } from '../state/comparison.svelte'
  import RunChoice from '../ui/RunChoice.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { View } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import Words from '../guide/Words.svelte'

  type Tab = [view: View | 'metrics', title: string]

  const shown = $derived(comparison.inspected)
  const hasMetrics = $derived(comparison.compares && !shown.selection)
  // Each comparison opens with its metrics.
  $effect(() => {
    if (!comparison.compares) ui.metrics = true
  })
  const tabs = $derived.by(() => {
    const all: Tab[] = [
      ['events', 'Events'],
      ['messages', 'Messages'],
    ]
    if (hasMetrics) all.unshift(['metrics', 'Metrics'])
    return all
  })
  const view = $derived(hasMetrics && ui.metrics ? 'metrics' : ui.view === 'overlay' ? 'events' : ui.view)

  function choose(name: Tab[0]): void {
    if (hasMetrics) ui.metrics = name === 'metrics'
    if (name !== 'metrics') ui.view = name
  }
</script>

<aside class="dock" id="inspector" tabindex="-1" aria-label="Inspector">
  {#if !hasMetrics}
    <RunChoice />
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
    <div class="upper scroll" tabindex="0" role="group" aria-label="Selection">
      {#if shown.selection}
        {#await import('./SelectionFacts.svelte') then { default: SelectionFacts }}<SelectionFacts />
        {:catch}<NotLoaded />{/await}
      {:else}
        <section class="first">
          <h2 class="aloud">{run.protocol?.title || 'The network'}</h2>
          <Words />
        </section>
      {/if}
    </div>
  {/if}
  <div class="views" role="group" aria-label="What to show below">
    {#each tabs as [name, title] (name)}
      <button aria-pressed={view === name} onclick={() => choose(name)}>{title}</button>
    {/each}
  </div>
  {#if hasMetrics && view !== 'metrics'}<RunChoice />{/if}
  <div class="lower">
    {#if view === 'metrics'}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
      <div class="metrics scroll" tabindex="0" role="group" aria-label="Comparison">
        {#await import('../compare/Figures.svelte') then { default: Figures }}<Figures />{/await}
      </div>
    {:else if view === 'events'}{#await import('./EventLog.svelte') then { default: EventLog }}<EventLog
        />{/await}
    {:else if view === 'messages'}{#await import('./MessageCounts.svelte') then { default: MessageCounts }}<MessageCounts
        />{/await}
    {/if}
  </div>
</aside>

<style>
  .dock {
    --around: 8px 20px;
    flex: 1;
    min-width: 0;
    background: var(--panel);
    border-left: 1px solid var(--line);
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow: hidden;
  }
  .dock:focus-visible,
  .scroll:focus-visible {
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
    flex-wrap: wrap;
    gap: 0 16px;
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
  .views:first-child {
    border-top: 0;
  }
  @media (max-height: 760px) {
    .first {
      padding-block: 12px !important;
    }
  }
</style>
