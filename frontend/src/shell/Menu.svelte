<!-- Shows the menu of a small screen, with the header's buttons and the tabs of the drawer. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { hasMetrics } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { DrawerTab } from '../state/openPanels.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { currentView, showView, VIEWS } from '../state/views'
  import type { ViewName } from '../state/views'
  import Icon from '../ui/Icon.svelte'
  import type { IconName } from '../ui/Icon.svelte'
  import { inPage } from '../wire/connection'

  let { onchosen }: { onchosen: () => void } = $props()

  const ICONS: Record<ViewName, IconName> = { Learn: 'book', Play: 'net', Code: 'code' }

  const choose = (act: () => unknown) => (): void => {
    onchosen()
    act()
  }

  const drawer = (tab: DrawerTab) => (): void => {
    ui.openDrawer(tab)
  }
</script>

{#snippet item(title: string, icon: IconName, act: () => unknown)}
  <button onclick={choose(act)}><Icon name={icon} />{title}</button>
{/snippet}

<nav aria-label="Views">
  {#each VIEWS as view (view)}
    <button
      role="link"
      aria-current={view === currentView() && 'page'}
      onclick={choose(() => showView(view))}
    >
      <Icon name={ICONS[view]} />{view}
    </button>
  {/each}
</nav>
{#if !sweepPage.sweep}
  <div>
    {@render item('Set up a run', 'radio', () => (ui.setup = 'network'))}
    {@render item('Events', 'list', drawer('events'))}
    {@render item('Totals', 'traffic', drawer('totals'))}
    {#if hasMetrics(run)}{@render item('Metrics', 'swap', drawer('metrics'))}{/if}
    {#if session.compared.length && session.owner}
      {@render item('End comparison', 'close', () => session.compare([]))}
    {/if}
  </div>
{/if}
{#if !sweepPage.sweep || sweepPage.sweep.id}
  <div>
    {#if !sweepPage.sweep}{@render item('Present', 'present', () => ui.present(true))}{/if}
    {#if !inPage}{@render item('Sweep on Spark', 'sweep', () => sweepPage.open(null))}{/if}
  </div>
{/if}

<style>
  nav,
  div {
    margin: -6px -8px;
  }
  div {
    margin-top: 12px;
    padding-top: 6px;
    border-top: 1px solid var(--line);
  }
  button {
    display: flex;
    gap: 14px;
    align-items: center;
    width: 100%;
    height: 44px;
    padding: 0 12px;
    font-size: var(--t2);
  }
  button:hover,
  [aria-current='page'] {
    background: var(--sunk);
  }
  [aria-current='page'] {
    font-weight: 600;
  }
</style>
