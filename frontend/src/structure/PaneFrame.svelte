<!-- A pane of the stage: a row with the title and a hint, and the picture below it. The stage sets the row's `--title` (its height) and `--caption` (its display). -->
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
    /** Replaces the hint in a narrow pane. */
    brief: string
    /** Shows the whole picture again; null: it is not zoomed. */
    onfit: (() => void) | null
    hidden?: boolean
    children: Snippet
  }
  let { kind, label, title, count, hint, brief, onfit, hidden = false, children }: Props = $props()

  /** How far letters reach beyond their lines, px. */
  const OVERHANG = 4
  let rowHeight = $state(Infinity)
  let hintHeight = $state(0)
</script>

<section class={['pane', kind]} aria-label={label} {hidden}>
  <p class="caption" bind:clientHeight={rowHeight}>
    <b>{title}</b>
    {#if count}<b class="count" data-testid="count">{count}</b>{/if}
    <span class={['hint', hintHeight + OVERHANG > rowHeight && 'too-long']} bind:clientHeight={hintHeight}>
      {hint}
    </span>
    <span class="brief">{brief}</span>
  </p>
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
    container-type: inline-size;
    align-items: center;
    gap: 0.65em;
    height: var(--title);
    padding: 0 var(--inset);
    overflow: hidden;
    font-size: var(--title-size, 14px);
    white-space: nowrap;
  }
  .pane:has(> .tool) .caption {
    padding-right: 76px;
  }
  b {
    font-weight: 650;
  }
  .count {
    color: var(--pub);
  }
  span {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    color: var(--ink-3);
  }
  /* The reasons for the nodes inside a ring may need two lines. */
  .hint {
    overflow: visible;
    line-height: 1.1;
    white-space: normal;
  }
  .too-long {
    visibility: hidden;
  }
  .brief {
    display: none;
  }
  @container (max-width: 33em) {
    .hint {
      display: none;
    }
    .brief {
      display: block;
    }
  }
  @container (max-width: 21em) {
    .brief {
      display: none;
    }
  }
  .area {
    position: absolute;
    inset: var(--title) 0 0;
    overflow: hidden;
  }
  .tool {
    position: absolute;
    z-index: 5;
    top: max(0px, var(--title) / 2 - 13px);
    right: 12px;
    height: 26px;
    font-size: 13px;
  }
</style>
