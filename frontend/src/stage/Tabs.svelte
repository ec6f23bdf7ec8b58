<!-- On small screens: the run, its events, and everything else. -->
<script lang="ts">
  import { embedding } from '../util/embedding'
  import { run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { Tab } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import type { IconName } from '../ui/Icon.svelte'

  const TABS: [Tab, string, IconName][] = [
    ['run', 'Run', 'net'],
    ['events', 'Events', 'list'],
  ]
  if (!embedding) TABS.push(['more', 'More', 'more'])
</script>

<nav aria-label="Sections">
  {#each TABS as [tab, title, icon] (tab)}
    <button aria-pressed={ui.tab === tab} onclick={() => (ui.tab = tab)}><Icon name={icon} />{title}</button>
  {/each}
  {#if !embedding && !run.real}
    <button aria-pressed={ui.source !== null} onclick={() => ui.toggleSource()}>
      <Icon name="code" />Code
    </button>
  {/if}
</nav>

<style>
  nav {
    display: flex;
    background: var(--panel);
  }
  button {
    flex: 1;
    min-width: 60px;
    min-height: 44px;
    font-size: var(--t0);
    color: var(--ink-3);
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 2px;
    border-radius: 0;
  }
  [aria-pressed='true'] {
    color: var(--ink);
    font-weight: 600;
  }
</style>
