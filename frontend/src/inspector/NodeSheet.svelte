<!-- Phone: what is selected, with its four actions; drawn up, everything about it. -->
<script lang="ts">
  import { linkActions, nodeActions } from '../commands/actions'
  import { comparison } from '../state/comparison.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import ActionButtons from '../commands/ActionButtons.svelte'
  import Inspector from './Inspector.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import { roleOf, titleOf, wrongLayers } from '../state/node'

  const shown = $derived(comparison.inspected)
  const version = $derived(shown.summary?.version ?? 0)
  const node = $derived(run.node)
  const actions = $derived.by(() => {
    void version
    const { selection } = shown
    if (!selection || !session.owner) return []
    return 'node' in selection
      ? nodeActions(selection.node).slice(0, 4)
      : linkActions(selection.link, shown).slice(0, 3)
  })
  const role = $derived((void version, node >= 0 ? roleOf(node, shown) : 'link'))
  const wrong = $derived((void version, wrongLayers(node, shown)))
</script>

{#if shown.selection}
  <div class={['sheet', ui.sheetOpen && 'open']}>
    <button
      class="grip"
      aria-label={ui.sheetOpen ? 'Less' : 'More about it'}
      aria-expanded={ui.sheetOpen}
      onclick={() => (ui.sheetOpen = !ui.sheetOpen)}
    ></button>
    {#if ui.sheetOpen}
      <Inspector alone />
    {:else}
      <div class="row">
        <div class="names">
          <b>{titleOf(shown.selection, shown)}</b>
          <span class="mute">{comparison.compares ? `in ${comparison.titleOf(shown)}: ` : ''}{role}</span>
        </div>
        {#if wrong.length}
          <span class="wrong"><GlyphIcon name="bad" size={14} />{wrong.join(', ').toLowerCase()}</span>
        {/if}
        <button class="link" onclick={() => comparison.select(null)}>Close</button>
      </div>
      {#if actions.length}<ActionButtons {actions} />{/if}
    {/if}
  </div>
{/if}

<style>
  .sheet {
    margin: -10px -16px;
    padding: 0 16px 10px;
    background: var(--panel);
    display: flex;
    flex-direction: column;
  }
  .open {
    position: absolute;
    z-index: 8;
    inset: 0;
    margin: 0;
    padding: 0;
  }
  .grip {
    height: 24px;
    width: 100%;
    position: relative;
    flex: none;
  }
  .grip::before {
    content: '';
    position: absolute;
    left: calc(50% - 18px);
    top: 8px;
    width: 36px;
    height: 4px;
    border-radius: 2px;
    background: var(--line-2);
  }
  .names {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    flex: 1;
  }
  b {
    font-size: 16px;
  }
  .wrong {
    display: flex;
    gap: 6px;
    align-items: center;
    font-size: var(--t0);
    color: var(--ink-2);
  }
  .sheet :global(.acts) {
    margin-top: 8px;
  }
</style>
