<!-- Shows a button in the story line, and the panel that it opens above everything else. -->
<script lang="ts">
  import type { Snippet } from 'svelte'

  interface Props {
    label: string
    button: Snippet
    children: Snippet
    open?: boolean
  }
  let { label, button, children, open = $bindable(false) }: Props = $props()

  const WIDTH = 420
  const id = $props.id()
  let trigger: HTMLButtonElement
  let panel: HTMLElement

  /** Positions the panel below its button and within the window. */
  function place({ newState }: ToggleEvent): void {
    open = newState === 'open'
    const { left, bottom } = trigger.getBoundingClientRect()
    const width = Math.min(WIDTH, innerWidth - 16)
    Object.assign(panel.style, {
      width: `${width}px`,
      left: `${Math.max(8, Math.min(left - width / 2, innerWidth - width - 8))}px`,
      top: `${bottom + 6}px`,
      maxHeight: `${innerHeight - bottom - 14}px`,
    })
  }
</script>

<!-- The browser closes the panel. The key must not also close something behind it. -->
<svelte:document onkeydown={(e) => open && e.key === 'Escape' && e.stopPropagation()} />

<button bind:this={trigger} class="link" popovertarget={id} aria-haspopup="dialog">{@render button()}</button>
<div
  bind:this={panel}
  {id}
  class="raised scroll"
  popover="auto"
  role="dialog"
  aria-label={label}
  tabindex="-1"
  onbeforetoggle={place}
  ontoggle={() => open && panel.focus()}
>
  {#if open}{@render children()}{/if}
</div>

<style>
  div {
    inset: auto;
    padding: 14px 16px;
    color: var(--ink-2);
    line-height: 1.42;
    overflow-wrap: anywhere;
  }
  div:popover-open {
    display: grid;
    gap: 8px;
    justify-items: start;
  }
</style>
