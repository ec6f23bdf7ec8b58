<!-- The actions on the selected node or link. The inspector shows them, or else the sheet below the pictures. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { linkActions, nodeActions } from './actions'
  import { comparison } from '../state/comparison.svelte'
  import { titleOf } from '../state/node'
  import { ui } from '../state/openPanels.svelte'
  import { session } from '../run/session.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'

  /** `brief`: only one row of actions fits. `children`: settings that the actions use. */
  let { brief = false, children }: { brief?: boolean; children?: Snippet } = $props()

  const IN_ONE_ROW = 4
  const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }

  const shown = $derived(comparison.inspected)
  const target = $derived(shown.selection)
  const actions = $derived.by(() => {
    void shown.summary?.version // The model, which says whether a node works or subscribes, is not reactive.
    if (!target) return []
    const all = 'node' in target ? nodeActions(target.node) : linkActions(target.link, shown)
    return brief ? all.slice(0, IN_ONE_ROW) : all
  })

  let menu = $state.raw<HTMLElement>()
  /** The picture from which the keyboard came here. */
  let origin: Element | null = null

  $effect(() => {
    if (!ui.focusActions) return
    ui.focusActions = false
    origin = document.activeElement
    menu?.querySelector('button')?.focus()
  })

  /** Returns the focus to the picture; false if it did not come from there. */
  function leave(): boolean {
    const picture = origin
    origin = null
    if (picture instanceof HTMLElement) picture.focus()
    return picture !== null
  }

  function press(e: KeyboardEvent): void {
    const step = STEPS[e.key]
    if (step) {
      const items = [...(menu?.querySelectorAll('button') ?? [])]
      const at = items.findIndex((item) => item === document.activeElement)
      items.at((at + step) % items.length)?.focus()
    } else if (e.key !== 'Escape' || !leave()) return
    e.preventDefault()
    e.stopPropagation()
  }
</script>

{#if target && session.owner}
  <div class={['actions', brief && 'brief']} data-testid="node-menu">
    <div
      role="menu"
      tabindex="-1"
      aria-orientation="horizontal"
      aria-label="Actions on {titleOf(target, shown)}"
      bind:this={menu}
      onkeydown={press}
    >
      {#each actions as action, i (i)}
        <button
          role="menuitem"
          title={action.key ? `${action.label} (${action.key.toUpperCase()})` : action.label}
          onclick={() => {
            action.run()
            leave()
          }}
        >
          <GlyphIcon name={action.glyph} size={14} />{(brief && action.brief) || action.label}
        </button>
      {/each}
    </div>
    {@render children?.()}
  </div>
{:else if target && !session.poll}
  <p class="help">You are watching.{shown.real ? '' : ' Make your own copy to act.'}</p>
{/if}

<style>
  .actions {
    display: grid;
    gap: 6px;
  }
  .actions:not(.brief) {
    margin-top: 10px;
  }
  [role='menu'] {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
  }
  button {
    flex: 1 1 auto;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 4px;
    min-height: 2.5em;
    padding: 0 4px;
    border: 1px solid var(--line-2);
    background: var(--panel);
    font-size: var(--t0);
    font-weight: 500;
    overflow-wrap: anywhere;
  }
  .brief button {
    padding: 0 0.6em;
  }
  button:hover {
    background: var(--sunk);
  }
  @media (max-width: 640px), (max-height: 499px) {
    button {
      min-height: 44px;
    }
    .brief button {
      padding: 0 3px;
    }
  }
</style>
