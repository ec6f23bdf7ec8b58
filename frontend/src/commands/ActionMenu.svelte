<!-- Shows the action buttons of a card or of the drawer. Enter in a picture moves the focus here, and Esc returns it. -->
<script lang="ts" module>
  export interface MenuItem {
    label: string
    /** The key that does the same. It is printed on the main button. */
    key?: string | null
    main?: boolean
    disabled?: boolean
    title?: string
    run: () => void
    /** Called when the mouse or the keyboard focus arrives at the button, and when it leaves. */
    aim?: ((isAimed: boolean) => void) | undefined
  }
</script>

<script lang="ts">
  import { ui } from '../state/openPanels.svelte'

  /** `label` names the menu. `showsKey`: the main button has room for its key. */
  let { label, items, showsKey = false }: { label: string; items: MenuItem[]; showsKey?: boolean } = $props()

  const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }

  let menu: HTMLElement
  /** The picture from which the keyboard came here. */
  let origin: Element | null = null

  const buttons = (): HTMLElement[] => [...menu.querySelectorAll<HTMLElement>('button:enabled')]

  $effect(() => {
    if (!ui.focusActions) return
    ui.focusActions = false
    origin = document.activeElement
    buttons()[0]?.focus({ preventScroll: true })
  })

  /** Returns the focus to the picture; false if it did not come from there. */
  function leave(): boolean {
    const picture = origin
    origin = null
    if (picture instanceof HTMLElement) picture.focus({ preventScroll: true })
    return picture !== null
  }

  /** Moves the focus between the buttons on an arrow key, and back to the picture on Escape. */
  function press(e: KeyboardEvent): void {
    const step = STEPS[e.key]
    if (step) {
      const all = buttons()
      all.at((all.findIndex((item) => item === document.activeElement) + step) % all.length)?.focus()
    } else if (e.key !== 'Escape' || !leave()) return
    e.preventDefault()
    e.stopPropagation()
  }
</script>

<div
  role="menu"
  tabindex="-1"
  aria-orientation="horizontal"
  aria-label={label}
  bind:this={menu}
  onkeydown={press}
>
  <!-- The key is the index, so that a button stays under the pointer when its action changes. -->
  {#each items as item, i (i)}
    {const key = $derived(item.key?.toUpperCase())}
    <button
      role="menuitem"
      class={item.main ? 'solid' : 'outline'}
      disabled={item.disabled}
      aria-keyshortcuts={key}
      title={item.title ?? (key && `${item.label} (${key})`)}
      onpointermove={(e) => e.pointerType === 'mouse' && item.aim?.(true)}
      onpointerleave={() => item.aim?.(false)}
      onfocus={(e) => e.currentTarget.matches(':focus-visible') && item.aim?.(true)}
      onfocusout={() => queueMicrotask(() => item.aim?.(false))}
      onclick={() => {
        item.aim?.(false)
        leave()
        item.run()
      }}
    >
      {item.label}{#if showsKey && item.main && key}<kbd aria-hidden="true" data-key={key}></kbd>{/if}
    </button>
  {/each}
</div>

<style>
  [role='menu'] {
    display: flex;
    gap: 7px;
    outline: none;
  }
  button {
    flex: 1 1 auto;
    height: 2.6em;
    padding: 0 0.6em;
    border-radius: 6px;
  }
  .outline {
    background: var(--panel);
  }
  kbd::after {
    content: attr(data-key);
    display: block;
    padding: 0 0.4em;
    border: 1px solid color-mix(in srgb, currentColor 45%, transparent);
    border-radius: 4px;
    font: 500 0.85em / 1.4 var(--sans);
  }
  @media (max-width: 640px), (pointer: coarse) {
    button {
      height: 44px;
    }
    kbd {
      display: none;
    }
  }
</style>
