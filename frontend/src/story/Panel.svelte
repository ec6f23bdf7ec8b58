<!-- Shows a button in the story line, and the panel that it opens above everything else. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { session } from '../run/session.svelte'
  import { openModal } from '../ui/modal'

  interface Props {
    label: string
    button: Snippet
    children: Snippet
    open?: boolean
  }
  let { label, button, children, open = $bindable(false) }: Props = $props()

  const WIDTH = 420
  let trigger: HTMLButtonElement
  let panel: HTMLDialogElement

  /** Opens the panel below its button and within the window. */
  function show(): void {
    open = true
    const { left, bottom } = trigger.getBoundingClientRect()
    const width = Math.min(WIDTH, innerWidth - 16)
    Object.assign(panel.style, {
      width: `${width}px`,
      left: `${Math.max(8, Math.min(left - width / 2, innerWidth - width - 8))}px`,
      top: `${bottom + 6}px`,
      maxHeight: `${innerHeight - bottom - 14}px`,
    })
    openModal(panel)
    panel.focus()
  }

  // The panel would cover the presenter's next step or question.
  const task = $derived(`${session.followedStep?.step} ${session.poll?.id}`)
  $effect(() => void (task && panel.close()))

  /** A click on the backdrop has the dialog as its target. */
  function closeIfOutside({ target, clientX: x, clientY: y }: MouseEvent): void {
    const { left, top, right, bottom } = panel.getBoundingClientRect()
    if (target === panel && (x < left || x > right || y < top || y > bottom)) panel.close()
  }
</script>

<!-- The browser closes the panel. The key must not also close something behind it. -->
<svelte:document onkeydown={(e) => open && e.key === 'Escape' && e.stopPropagation()} />

<button bind:this={trigger} class="link" aria-haspopup="dialog" aria-expanded={open} onclick={show}>
  {@render button()}
</button>
<!-- A modal dialog is the only element that lies above everything else in Safari before 17, which has no popovers. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (Escape also closes it) -->
<dialog
  bind:this={panel}
  class="raised scroll"
  aria-label={label}
  tabindex="-1"
  onclick={closeIfOutside}
  onclose={() => (open = panel?.open ?? false)}
>
  {#if open}{@render children()}{/if}
</dialog>

<style>
  dialog {
    inset: auto;
    max-width: none;
    padding: 14px 16px;
    color: var(--ink-2);
    line-height: 1.42;
    overflow-wrap: anywhere;
  }
  dialog::backdrop {
    background: none;
  }
  dialog[open] {
    display: grid;
    gap: 8px;
    justify-items: start;
  }
</style>
