<!-- Where the inspector is not docked: the selection with its main actions, or on request everything about it. -->
<script lang="ts">
  import { onDestroy } from 'svelte'
  import { comparison } from '../state/comparison.svelte'
  import { run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import NodeMenu from '../commands/NodeMenu.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Icon from '../ui/Icon.svelte'
  import RunChoice from '../ui/RunChoice.svelte'
  import SelectionFacts from './SelectionFacts.svelte'
  import { roleOf, titleOf, wrongLayers } from '../state/node'

  const shown = $derived(comparison.inspected)
  const version = $derived(shown.summary?.version ?? 0)
  const node = $derived(run.node)
  const role = $derived((void version, node >= 0 ? roleOf(node, shown) : 'link'))
  const wrong = $derived((void version, wrongLayers(node, shown)))

  onDestroy(() => (ui.sheetOpen = false))
</script>

{#if shown.selection}
  {const title = $derived(titleOf(shown.selection, shown))}
  <div
    class={['sheet', ui.sheetOpen && 'open']}
    role={ui.sheetOpen ? 'dialog' : 'group'}
    aria-label="Selected: {title}"
  >
    {#if !ui.sheetOpen}
      <p>
        <b>{title}</b>
        <span class="mute">{comparison.compares ? `in ${comparison.titleOf(shown)}: ` : ''}{role}</span>
        {#if wrong.length}
          <span role="img" aria-label="Wrong: {wrong.join(', ')}" title="Wrong: {wrong.join(', ')}">
            <GlyphIcon name="bad" size={14} />
          </span>
        {/if}
      </p>
      <NodeMenu brief />
    {/if}
    <button class="link" aria-expanded={ui.sheetOpen} onclick={() => (ui.sheetOpen = !ui.sheetOpen)}>
      {ui.sheetOpen ? 'Back to the picture' : 'More about it'}
    </button>
    {#if ui.sheetOpen}
      <RunChoice />
      <div class="facts scroll"><SelectionFacts /></div>
    {:else}
      <button class="icon" aria-label="Close" title="Deselect (Esc)" onclick={() => comparison.select(null)}>
        <Icon name="close" small />
      </button>
    {/if}
  </div>
{/if}

<style>
  .sheet {
    flex: 1;
    display: flex;
    align-items: center;
    align-content: center;
    gap: 2px 12px;
    padding: 4px 8px 4px var(--inset);
    background: var(--panel);
    box-shadow: 0 -1px var(--line);
  }
  p {
    min-width: 0;
    line-height: 1.15;
    overflow-wrap: anywhere;
  }
  b {
    font-size: var(--t2);
  }
  [role='img'] {
    display: inline-block;
    vertical-align: middle;
  }
  .link,
  .sheet > :global(.actions) {
    flex: none;
  }
  .icon {
    margin-left: auto;
    width: 30px;
    height: 30px;
  }
  /* The actions have a row of their own. */
  :global(.stage.narrow) .sheet:not(.open) {
    flex-wrap: wrap;
    p {
      flex: 1;
    }
    > :global(.actions) {
      order: 1;
      flex: 1 0 100%;
      padding-right: 6px;
    }
  }
  .open {
    --around: 0 20px;
    position: absolute;
    z-index: 8;
    inset: 0;
    flex-direction: column;
    align-items: stretch;
    padding: 0;
  }
  .open .link {
    align-self: start;
    padding: 12px 20px;
  }
  .facts {
    min-height: 0;
  }
  .facts > :global(section) {
    padding: 10px 20px;
    border-top: 1px solid var(--line);
  }
</style>
