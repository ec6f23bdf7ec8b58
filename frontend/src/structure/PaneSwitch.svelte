<!-- Shows the switch between the map, the protocol's structure, and both. -->
<script lang="ts">
  import { ui, type Pane } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { panes } from './panes.svelte'

  /** `brief`: there is room for one word only, so the options are in a menu. */
  let { brief = false }: { brief?: boolean } = $props()
</script>

{#if panes.options.length && brief}
  <span class="quiet">
    <select
      aria-label="Pictures"
      data-testid="pane-switch"
      value={panes.shown}
      onchange={(e) => (ui.pane = e.currentTarget.value as Pane)}
    >
      {#each panes.options as [pane, label] (pane)}<option value={pane}>{label}</option>{/each}
    </select>
    <Icon name="chevron" small />
  </span>
{:else if panes.options.length}
  <div
    class="seg"
    role="group"
    aria-label="Pictures"
    title="Switch the pictures (O)"
    data-testid="pane-switch"
  >
    {#each panes.options as [pane, label] (pane)}
      <button aria-pressed={panes.shown === pane} onclick={() => (ui.pane = pane)}>{label}</button>
    {/each}
  </div>
{/if}

<style>
  .seg,
  .quiet {
    flex: none;
  }
  .seg button {
    flex: none;
    min-width: 4.4em;
    height: 2.3em;
    padding: 0 0.9em;
  }
  .seg button:hover {
    color: var(--ink);
  }
  .seg button[aria-pressed='true'] {
    box-shadow: 0 0 0 1px var(--line-2);
  }
  .quiet {
    height: 40px;
    border-radius: var(--r1);
    font-size: 14px;
    font-weight: 500;
    color: var(--ink-2);
  }
</style>
