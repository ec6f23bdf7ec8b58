<!--
  Shows a pane of the stage: a row with the title and a hint, and the picture below it. The stage sets the row's `--title`
  (its height) and `--caption` (its display).
-->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import Icon from '../ui/Icon.svelte'

  interface Props {
    kind: 'map' | 'structure'
    /** The name for screen readers, which also says to which run the pane belongs. */
    label: string
    title: string
    /** A result that stands beside the title, however narrow the pane is. */
    count: string
    hint: string
    /** Replaces the hint where that does not fit. */
    brief: string
    /** Shows the whole picture again; null: it is not zoomed. */
    onfit: (() => void) | null
    hidden?: boolean
    /** The picture leaves its corners empty, so that a short title may stand in one of them. */
    round?: boolean
    /** The picture takes the row too. The title and this text stand in a corner, and the hint is only a tooltip. */
    corner?: string | null
    size?: [width: number, height: number]
    children: Snippet
  }
  let {
    kind,
    label,
    title,
    count,
    hint,
    brief,
    onfit,
    hidden = false,
    round = false,
    corner = null,
    size = $bindable([0, 0]),
    children,
  }: Props = $props()

  /** How far letters reach beyond their lines, px. */
  const OVERHANG = 4
  let rowHeight = $state(Infinity)
  const heights = $state([0, 0])
  const fitting = $derived(heights.findIndex((height) => height + OVERHANG <= rowHeight))
</script>

<section
  class={['pane', kind, round && !count && !hint && 'round', corner !== null && 'folded']}
  aria-label={label}
  {hidden}
  style:--corner="{(size[0] - size[1]) / 2}px"
  bind:clientWidth={null, (width) => (size = [width ?? 0, size[1]])}
  bind:clientHeight={null, (height) => (size = [size[0], height ?? 0])}
>
  <p class="caption" bind:clientHeight={rowHeight}>
    <b title={corner === null ? null : hint}>{title}</b>
    {#if count}<b class="count" data-testid="count">{count}</b>{/if}
    {#if corner === null}
      <span class="hints">
        {#each [hint, brief] as text, k (k)}
          <span class={{ unseen: k !== fitting }} bind:clientHeight={heights[k]}>{text}</span>
        {/each}
      </span>
    {/if}
  </p>
  {#if corner}<p class="corner">{corner}</p>{/if}
  <div class="area">{@render children()}</div>
  {#if onfit}
    <button class="tool" title="Show everything (0)" onclick={onfit}><Icon name="fit" small />Fit</button>
  {/if}
</section>

<style>
  .pane {
    position: absolute;
  }
  .caption {
    display: var(--caption, flex);
    align-items: center;
    gap: 0.65em;
    height: var(--title);
    margin-right: var(--switch, 0);
    padding: 0 var(--inset);
    overflow: hidden;
    font-size: var(--title-size, 14px);
    white-space: nowrap;
  }
  b {
    font-weight: 650;
  }
  .count {
    color: var(--pub);
  }
  /* The reasons for the nodes inside a ring may need two lines. */
  .hints {
    flex: 1;
    min-width: 0;
    display: grid;
    align-items: center;
    color: var(--ink-3);
    line-height: 1.1;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .hints > span {
    grid-area: 1 / 1;
  }
  .unseen {
    visibility: hidden;
  }
  .area {
    position: absolute;
    inset: var(--title) 0 0;
    overflow: hidden;
  }
  /* A layout that is short of height sets `--ring-top`. The unfolding needs pictures of the same size. */
  :global(.split:not([data-swap])) > .round > .area {
    top: var(--ring-top, var(--title));
  }
  :global(.pictures:not([data-swap])) > .folded > .area {
    top: 0;
  }
  :is(.round, .folded) > .caption,
  .corner {
    position: relative;
    z-index: 1;
    pointer-events: none;
  }
  .folded b {
    pointer-events: auto;
    cursor: help;
  }
  .corner {
    width: var(--corner);
    padding: 0 8px 0 var(--inset);
    color: var(--ink-3);
    font-size: 13px;
    line-height: 1.25;
  }
  .tool {
    position: absolute;
    z-index: 5;
    top: calc(var(--title) + 4px);
    right: 12px;
    height: 26px;
    font-size: 13px;
  }
</style>
