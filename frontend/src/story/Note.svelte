<!--
  Shows a note in the second line of the story. Text that does not fit, and the details, are behind the button *More*.
-->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { HTMLAttributes } from 'svelte/elements'
  import type { Glyph } from '../run/symbols'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Icon from '../ui/Icon.svelte'
  import { onReflow } from './fit'
  import Panel from './Panel.svelte'

  interface Props extends HTMLAttributes<HTMLDivElement> {
    /** null: the note belongs to a place, which has a symbol of its own. */
    glyph?: Glyph | 'info' | null
    details?: readonly string[]
    /** The children show more of themselves in the panel. */
    expands?: boolean
    children: Snippet
    /** Follows the children, and is told whether it is in the panel. */
    tail?: Snippet<[boolean]> | undefined
    /** What only the panel shows, below the details. */
    more?: Snippet | undefined
    actions?: Snippet
    ondismiss?: () => void
  }
  let {
    glyph = 'info',
    details = [],
    expands = false,
    children,
    tail,
    more,
    actions,
    ondismiss,
    ...rest
  }: Props = $props()

  let clamped = $state(false)
  let open = $state(false)
  const measure = (text: HTMLElement): (() => void) =>
    onReflow(text, text, () => (clamped = text.scrollHeight > text.clientHeight + 3))
</script>

<div class="note" {...rest}>
  {#if glyph}
    <span class="sign">
      {#if glyph === 'info'}<Icon name={glyph} />{:else}<GlyphIcon name={glyph} size={15} />{/if}
    </span>
  {/if}
  <div class="text" data-clamped={clamped || null} {@attach measure}>
    {@render children()}{@render tail?.(false)}
  </div>
  {#if clamped || expands || details.length || more || open}
    <Panel label="More about the run" bind:open>
      {#snippet button()}More{/snippet}
      <div>{@render children()}{@render tail?.(true)}</div>
      {#each details as detail, k (k)}<p>{detail}</p>{/each}
      {@render more?.()}
    </Panel>
  {/if}
  {@render actions?.()}
  {#if ondismiss}
    <button class="dismiss" aria-label="Dismiss" title="Dismiss" onclick={ondismiss}>
      <Icon name="close" small />
    </button>
  {/if}
</div>

<style>
  .note {
    display: flex;
    align-items: flex-start;
    gap: inherit;
    min-width: 0;
  }
  .sign {
    display: grid;
    place-items: center;
    flex: none;
    width: 1.1em;
    height: 1lh;
    margin-right: -2px;
  }
  .sign :global(svg) {
    width: 1.05em;
    height: 1.05em;
  }
  .text {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines);
    line-clamp: var(--lines);
    min-width: 0;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  .note :global(b) {
    color: var(--ink);
    font-weight: 620;
  }
  .note :global(b.amber) {
    color: var(--wrong-ink);
  }
  /* In the line, an error is running text. The panel shows it as a block, with its details. */
  .text :global(:is(.problem, .problem p)) {
    display: inline;
    padding: 0;
    border: 0;
    background: none;
  }
  .text :global(.problem details) {
    display: none;
  }
  .dismiss {
    display: grid;
    place-items: center;
    flex: none;
    width: 24px;
    height: 24px;
    margin: calc(0.5lh - 12px) 0;
  }
  .dismiss:hover {
    background: var(--sunk);
  }
  /* In a narrow and high story line, the buttons stand below the text. Places have no room for that. */
  @container story (max-width: 480px) and (min-height: 150px) {
    .note:not(:global(.places) *) {
      flex-wrap: wrap;
      row-gap: 4px;
      padding-left: 1.7em;
    }
    .sign:not(:global(.places) *) {
      margin-left: -1.7em;
    }
    .text:not(:global(.places) *) {
      flex: 1 0 95%;
      -webkit-line-clamp: max(1, var(--lines) - 1);
      line-clamp: max(1, var(--lines) - 1);
    }
  }
</style>
