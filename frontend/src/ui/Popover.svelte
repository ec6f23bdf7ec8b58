<!-- Shows a button and the panel that it opens. Escape, a click elsewhere, Tab out of it or the event `close` closes the panel. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { tick } from 'svelte'

  interface Props {
    /** Names the panel for screen readers. */
    label: string
    open?: boolean
    align?: 'left' | 'right'
    side?: 'below' | 'above'
    width?: number
    /** The panel lies above everything, also where its surroundings scroll. */
    floats?: boolean
    button: Snippet
    buttonClass?: string
    buttonLabel?: string | undefined
    children: Snippet
  }
  let {
    label,
    open = $bindable(false),
    align = 'left',
    side = 'below',
    width = 320,
    floats = false,
    button,
    buttonClass = 'ghost',
    buttonLabel,
    children,
  }: Props = $props()

  let root = $state<HTMLElement>()
  let trigger = $state<HTMLButtonElement>()
  let panel = $state<HTMLElement>()
  /** A right-aligned panel would leave the screen on the left. */
  let flipped = $state(false)

  /** Where a floating panel lies on the screen, as CSS. */
  let place = $state('')

  /** Positions a floating panel below or above its button, whichever has more room. */
  function float(): void {
    const box = trigger?.getBoundingClientRect()
    place = ''
    if (!floats || !box) return
    const left = Math.max(12, Math.min(box.left, innerWidth - width - 12))
    const vertical =
      box.bottom < innerHeight / 2
        ? `top: ${box.bottom + 6}px; max-height: ${innerHeight - box.bottom - 14}px`
        : `bottom: ${innerHeight - box.top + 6}px; top: auto; max-height: ${box.top - 14}px`
    place = `position: fixed; inset: auto; left: ${left}px; ${vertical};`
  }

  /** Moves a panel left if it would leave the screen on the right, and limits the height of a panel that opens upwards. */
  function keepOnScreen(element: HTMLElement): void {
    const beyond = element.getBoundingClientRect().right - (document.documentElement.clientWidth - 8)
    if (beyond > 0) element.style.marginLeft = `${-beyond}px`
    if (side === 'above') element.style.maxHeight = `${element.getBoundingClientRect().bottom - 8}px`
  }

  async function toggle(): Promise<void> {
    open = !open
    if (!open) return
    float()
    flipped = align === 'right' && (trigger?.getBoundingClientRect().right ?? width) < width + 8
    await tick()
    panel?.focus()
  }

  /** Closes the panel. With `back`, the focus returns to the button. */
  export function close(back: boolean): void {
    if (!open) return
    // A field reports its typed text only when it loses the focus, and not when it is removed.
    panel?.querySelector<HTMLElement>(':focus')?.blur()
    open = false
    if (back) trigger?.focus()
  }

  const outside = (e: Event): boolean => !(e.target instanceof Node && root?.contains(e.target))
</script>

<svelte:window onpointerdown={(e) => outside(e) && close(false)} />
<!-- The document gets a key before the window, where Escape would also close something behind the panel. -->
<svelte:document
  onkeydown={(e) => {
    if (open && e.key === 'Escape') {
      e.stopPropagation()
      close(true)
    }
  }}
/>

<div
  class="popover"
  bind:this={root}
  onfocusout={(e) => e.relatedTarget instanceof Node && !root?.contains(e.relatedTarget) && close(false)}
>
  <button
    bind:this={trigger}
    class={buttonClass}
    aria-haspopup="dialog"
    aria-expanded={open}
    aria-label={buttonLabel}
    title={buttonLabel}
    onclick={toggle}
  >
    {@render button()}
  </button>
  {#if open}
    <div
      bind:this={panel}
      {@attach keepOnScreen}
      class={['panel', 'raised', 'scroll', flipped ? 'left' : align, side]}
      style="width: {width}px; {place}"
      role="dialog"
      aria-label={label}
      tabindex="-1"
      onclose={() => close(false)}
    >
      {@render children()}
    </div>
  {/if}
</div>

<style>
  .popover {
    position: relative;
    flex: none;
  }
  .panel {
    position: absolute;
    z-index: 20;
    max-width: calc(100vw - 24px);
    max-height: calc(100dvh - 76px);
    padding: 14px 16px;
    white-space: normal;
    font-weight: 400;
    text-align: left;
  }
  .below {
    top: calc(100% + 6px);
  }
  .above {
    bottom: calc(100% + 6px);
  }
  .left {
    left: 0;
  }
  .right {
    right: 0;
  }
  @media (max-width: 640px), (max-height: 499px) {
    .panel {
      position: fixed;
      inset: 58px 8px auto;
      width: auto !important;
      max-width: none;
    }
    .panel.above {
      inset: auto 8px 64px;
    }
  }
</style>
