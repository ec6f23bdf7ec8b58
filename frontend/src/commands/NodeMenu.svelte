<!-- The small menu at a node or link. -->
<script lang="ts">
  import { linkActions, nodeActions } from './actions'
  import type { Action } from './actions'
  import { run } from '../run/run.svelte'
  import type { Run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import ChannelChoice from './ChannelChoice.svelte'
  import Icon from '../ui/Icon.svelte'
  import LossField from './LossField.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import { titleOf } from '../state/node'

  interface Props {
    /** The track whose map has the target. */
    shown: Run
    /** Where the target is now, in the pane. */
    x: number
    y: number
    width: number
    height: number
  }
  let { shown, x, y, width, height }: Props = $props()

  const target = $derived(ui.menu?.target ?? null)
  const actions = $derived.by<Action[]>(() => {
    void shown.summary?.version // alive, subscribed … are read from the model
    if (!target || !session.owner) return []
    return 'node' in target ? nodeActions(target.node) : linkActions(target.link, shown)
  })
  const title = $derived(target ? titleOf(target, shown) : '')

  let box = $state.raw<HTMLElement>()
  let [w, h] = $state([176, 220])
  const left = $derived(x + 16 + w < width - 8 ? x + 16 : Math.max(8, x - 16 - w))
  const top = $derived(Math.max(8, Math.min(y - 20, height - h - 8)))

  $effect(() => {
    if (ui.menu?.via === 'keyboard') box?.querySelector<HTMLElement>('[role=menuitem]')?.focus()
  })

  function close(): void {
    const pane = box?.contains(document.activeElement) ? box.parentElement : null
    ui.menu = null
    pane?.querySelector<HTMLElement>('[data-picture]')?.focus()
  }

  function keys(e: KeyboardEvent): void {
    if (e.key === 'Escape') {
      e.stopPropagation()
      close()
    }
    if (e.key !== 'ArrowDown' && e.key !== 'ArrowUp') return
    const items = [...(box?.querySelectorAll<HTMLElement>('[role=menuitem]') ?? [])]
    const at = items.findIndex((item) => item === document.activeElement)
    items.at((at + (e.key === 'ArrowDown' ? 1 : -1)) % items.length)?.focus()
    e.preventDefault()
    e.stopPropagation()
  }
</script>

{#if ui.menu && target}
  <div
    class="menu"
    data-testid="node-menu"
    bind:this={box}
    bind:clientWidth={w}
    bind:clientHeight={h}
    style:left="{left}px"
    style:top="{top}px"
    role="menu"
    tabindex="-1"
    aria-label="Actions on {title}"
    onkeydown={keys}
  >
    <div class="head"><b>{title}</b></div>
    {#each actions as action (action.label)}
      <button
        role="menuitem"
        onclick={() => {
          action.run()
          close()
        }}
      >
        <GlyphIcon name={action.glyph} size={15} />
        <span>{action.label}</span>
        {#if action.key}<kbd class="kbd">{action.key.toUpperCase()}</kbd>{/if}
      </button>
    {/each}
    {#if !session.owner}<p class="help note">You are watching. Make your own copy to act.</p>{/if}
    {#if 'node' in target}
      <button
        role="menuitem"
        onclick={() => {
          run.select(target)
          close()
          document.querySelector<HTMLElement>('#inspector')?.focus()
        }}
      >
        <Icon name="info" /><span>Inspect</span><kbd class="kbd">I</kbd>
      </button>
      {#if session.owner && run.offers('subscribe') && (run.topics.length > 1 || run.protocol?.by_content)}
        <div class="foot"><span class="mute">on</span> <ChannelChoice /></div>
      {/if}
    {:else if session.owner}
      <div class="foot"><LossField {shown} link={target.link} /></div>
    {/if}
  </div>
{/if}

<style>
  .menu {
    position: absolute;
    z-index: 6;
    min-width: 168px;
    max-width: 272px;
    background: var(--panel);
    border: 1px solid var(--line);
    border-radius: var(--r2);
    box-shadow: var(--shadow);
    padding: 4px;
  }
  .menu:focus {
    outline: none;
  }
  .head {
    padding: 4px 9px 5px;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    border-bottom: 1px solid var(--line);
    margin-bottom: 4px;
  }
  .menu > button {
    width: 100%;
    height: 30px;
    padding: 0 9px;
    display: grid;
    grid-template-columns: 18px 1fr auto;
    gap: 8px;
    align-items: center;
    text-align: left;
    font-weight: 500;
    color: var(--ink-2);
  }
  .menu > button span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .menu > button:hover,
  .menu > button:focus-visible {
    background: var(--sunk);
    color: var(--ink);
  }
  .foot {
    border-top: 1px solid var(--line);
    margin-top: 4px;
    padding: 6px 8px 4px;
    display: flex;
    gap: 6px;
    align-items: center;
  }
  .note {
    padding: 4px 9px;
  }
</style>
