<!-- Frames the Code view to the left of its sibling or below it, with an edge that the user can drag to resize it. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte'
  import { inBrowser, readText, saveText } from '../util/storage'
  import { claimSwipes } from '../util/swipes'

  interface Props {
    below: boolean
    /** It takes the focus when it opens. */
    focused: boolean
    editing: boolean
    children: Snippet
  }
  let { below, focused, editing, children }: Props = $props()

  /** The size limits and the step of the arrow keys, in percent of the parent's size. */
  const [LEAST, MOST, STEP] = [20, 85, 5]
  const STEPS: Readonly<Record<string, number>> = {
    ArrowLeft: -STEP,
    ArrowUp: STEP,
    ArrowRight: STEP,
    ArrowDown: -STEP,
    Home: -100,
    End: 100,
  }
  const limited = (percent: number): number => Math.min(MOST, Math.max(LEAST, percent))

  const key = $derived(`ringcast.code-${below ? 'height' : 'width'}`)
  /** The size that the user has chosen, in percent, or 0 to let the style sheet decide. */
  let chosen = $derived(Number(readText(inBrowser, key)) || 0)
  let frame = $state.raw<HTMLElement>()
  let width = $state(0)
  let height = $state(0)
  const share = $derived.by(() => {
    const parent = frame?.parentElement
    const part = below ? height / (parent?.clientHeight || 1) : width / (parent?.clientWidth || 1)
    return Math.round(limited(chosen || 100 * part))
  })

  onMount(() => {
    const before = document.activeElement
    if (focused) frame?.focus({ preventScroll: true })
    return () => {
      if (before instanceof HTMLElement && document.activeElement === document.body) before.focus()
    }
  })

  function resize(percent: number): void {
    chosen = limited(percent)
    saveText(inBrowser, key, String(chosen))
  }

  function drag(e: PointerEvent & { currentTarget: HTMLElement }): void {
    const box = frame?.parentElement?.getBoundingClientRect()
    if (!box || !e.currentTarget.hasPointerCapture(e.pointerId)) return
    resize(100 * (below ? (box.bottom - e.clientY) / box.height : (e.clientX - box.left) / box.width))
  }

  /** Resizes the view when an arrow key, Home or End is pressed on its edge. */
  function press(e: KeyboardEvent): void {
    const step = STEPS[e.key]
    if (step === undefined || e.shiftKey) return
    e.preventDefault()
    resize(share + step)
  }
</script>

<section
  class={['code-view', below ? 'under' : 'beside', editing && 'editor']}
  data-testid={editing ? 'editor' : null}
  aria-label="Code"
  tabindex="-1"
  style:flex-basis={chosen ? `calc(${limited(chosen)}% - ${below ? 'var(--lent, 0px)' : '0px'})` : null}
  bind:this={frame}
  bind:offsetWidth={width}
  bind:offsetHeight={height}
>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (a separator that moves is a widget) -->
  <div
    class="edge"
    role="separator"
    tabindex="0"
    aria-label="Size of the code"
    aria-orientation={below ? 'horizontal' : 'vertical'}
    aria-valuemin={LEAST}
    aria-valuemax={MOST}
    aria-valuenow={share}
    {@attach claimSwipes}
    onpointerdown={(e) => e.currentTarget.setPointerCapture(e.pointerId)}
    onpointermove={drag}
    onkeydown={press}
  ></div>
  {@render children()}
</section>

<style>
  .code-view {
    --code-size: 12px;
    --around: 4px 12px;
    --ran: color-mix(in srgb, var(--pub-soft) 55%, var(--panel));
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    background: var(--panel);
    outline: none;
  }
  /* 110 characters and the line numbers, where the stage keeps two fifths. */
  .beside {
    order: -1;
    flex: 0 0 min(calc(66 * var(--code-size) + 76px), 60.5%);
    border-right: 1px solid var(--line);
  }
  .under {
    --share: 50%;
    order: 1;
    flex: 0 0 calc(var(--share) - var(--lent, 0px));
    border-top: 1px solid var(--line);
  }
  .under.editor {
    --share: 62%;
  }
  :global(:has(> .code-view.under)) {
    flex-direction: column;
  }
  /* The lines of an exercise are short. */
  @media (min-width: 1280px) {
    :global(:where(.learning)) .editor {
      --code-size: 13.5px;
    }
  }
  /* Safari on a phone zooms into an editor with smaller type. */
  @media (pointer: coarse) {
    .code-view.editor {
      --code-size: 16px;
    }
  }
  :global(.page.presenting) .code-view {
    --code-size: 16px;
  }
  /* On a phone, a structure is only as wide as the stage is high. */
  @media (max-width: 640px) {
    :global(.split:has(.maps:not(.compared) .pictures[data-pane='overlay'])) > .under {
      --share: 44%;
    }
  }
  .edge {
    position: absolute;
    z-index: 6;
    display: grid;
    place-items: center;
    user-select: none;
    outline-offset: -2px;
  }
  .edge::before {
    content: '';
    width: 4px;
    height: 36px;
    border-radius: 2px;
    background: var(--line-2);
  }
  .edge:hover::before {
    background: var(--ink-3);
  }
  .beside > .edge {
    inset: 0 -9px 0 auto;
    width: 11px;
    cursor: col-resize;
  }
  .under > .edge {
    inset: -14px 0 auto;
    height: 19px;
    cursor: row-resize;
  }
  .under > .edge::before {
    width: 36px;
    height: 4px;
  }
</style>
