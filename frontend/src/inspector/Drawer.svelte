<!--
  Shows the drawer, with tabs for the selection, the messages in flight, the events, the totals, the
  metrics and the details of *Why?*.
-->
<script lang="ts">
  import InFlight from '../code/flight/InFlight.svelte'
  import Figures from '../compare/Figures.svelte'
  import { run } from '../run/run.svelte'
  import { comparison, hasMetrics } from '../state/comparison.svelte'
  import { titleOf } from '../state/node'
  import { ui, type DrawerTab } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import RunChoice from '../ui/RunChoice.svelte'
  import WhyDetails from '../why/WhyDetails.svelte'
  import EventLog from './EventLog.svelte'
  import LinkFacts from './LinkFacts.svelte'
  import MessageCounts from './MessageCounts.svelte'
  import NodeFacts from './NodeFacts.svelte'

  const PAGES = {
    flight: InFlight,
    events: EventLog,
    totals: MessageCounts,
    why: WhyDetails,
    metrics: Figures,
  }
  const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowLeft: -1 }

  const shown = $derived(comparison.inspected)
  const { selection } = $derived(shown)
  const tabs = $derived.by(() => {
    const title = selection ? titleOf(selection, shown) : 'Selection'
    const all: [DrawerTab, string | false][] = [
      // A long name would push the other tabs out of their row.
      ['selection', title.length > (comparison.compares ? 9 : 12) ? title.split(' ')[0]! : title],
      ['why', ui.why !== null && 'Why?'],
      ['flight', !run.real && 'In flight'],
      ['events', 'Events'],
      ['totals', 'Totals'],
      ['metrics', (hasMetrics(run) || ui.drawer === 'metrics') && 'Metrics'],
    ]
    return all.filter((tab): tab is [DrawerTab, string] => tab[1] !== false)
  })
  const tab = $derived(tabs.find(([name]) => name === ui.drawer)?.[0] ?? 'totals')

  let list: HTMLElement
  $effect(() => {
    if (!ui.focusDrawer) return
    ui.focusDrawer = false
    list.querySelector<HTMLElement>(`#drawer-${tab}`)?.focus({ preventScroll: true })
  })

  /** Moves to the next or previous tab when an arrow key is pressed. */
  function press(e: KeyboardEvent): void {
    const step = STEPS[e.key]
    if (!step) return
    e.preventDefault()
    ui.openDrawer(tabs.at((tabs.findIndex(([name]) => name === tab) + step) % tabs.length)![0])
  }
</script>

<aside id="drawer" aria-label="Drawer">
  <div class="top">
    <div
      role="tablist"
      aria-label="Pages of the drawer"
      class={{ many: tabs.length > 4, most: tabs.length > 5 }}
      bind:this={list}
    >
      {#each tabs as [name, title] (name)}
        <button
          role="tab"
          id="drawer-{name}"
          aria-selected={name === tab}
          aria-controls="drawer-page"
          tabindex={name === tab ? 0 : -1}
          onclick={() => (ui.drawer = name)}
          onkeydown={press}
        >
          {title}
        </button>
      {/each}
    </div>
    <button class="icon" aria-label="Close the drawer" title="Close (Esc)" onclick={() => (ui.drawer = null)}>
      <Icon name="close" />
    </button>
  </div>
  {#if tab !== 'metrics'}<RunChoice />{/if}
  {#key tab}
    {const scrolls = $derived(tab === 'selection' || tab === 'metrics')}
    <div
      id="drawer-page"
      role="tabpanel"
      aria-labelledby="drawer-{tab}"
      class={scrolls ? 'scroll' : 'fills'}
      tabindex={scrolls ? 0 : -1}
    >
      {#if tab !== 'selection'}
        {const Page = $derived(PAGES[tab])}
        <Page />
      {:else if !selection}
        <section class="mute">Select a node or link in a picture to see everything about it here.</section>
      {:else if 'node' in selection}<NodeFacts v={selection.node} />
      {:else}<LinkFacts k={selection.link} />{/if}
    </div>
  {/key}
</aside>

<style>
  aside {
    --around: 10px 20px 0;
    flex: 1;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    background: var(--panel);
    border-left: 1px solid var(--line);
    container: drawer / inline-size;
  }
  .top {
    flex: none;
    display: flex;
    align-items: center;
    padding: 0 8px 0 10px;
    box-shadow: inset 0 -1px var(--line);
  }
  [role='tablist'] {
    flex: 1;
    display: flex;
    flex-wrap: wrap;
    min-width: 0;
  }
  [role='tab'] {
    height: 45px;
    padding: 2px 11px 0;
    border-bottom: 2px solid transparent;
    border-radius: 0;
    color: var(--ink-2);
    font-weight: 500;
    white-space: nowrap;
    outline-offset: -4px;
  }
  .many [role='tab'] {
    padding-inline: 7px;
  }
  @container drawer (max-width: 350px) {
    [role='tab'] {
      padding-inline: 7px;
    }
    .many [role='tab'] {
      padding-inline: 4px;
      font-size: var(--t0);
    }
  }
  @container drawer (max-width: 440px) {
    .most {
      justify-content: space-between;
      margin-left: -6px;
    }
    .most [role='tab'] {
      padding-inline: 2px;
      font-size: var(--t0);
    }
  }
  [role='tab']:hover {
    color: var(--ink);
  }
  [role='tab'][aria-selected='true'] {
    border-color: var(--ink);
    color: var(--ink);
    font-weight: 600;
  }
  [role='tabpanel'] {
    position: relative;
    flex: 1;
    min-height: 0;
    outline-offset: -2px;
  }
  .fills {
    display: flex;
    flex-direction: column;
  }
  [role='tabpanel'] :global(section:not(.flight)) {
    padding: 14px 20px;
  }
  [role='tabpanel'] :global(section + section) {
    border-top: 1px solid var(--line);
  }
</style>
