<!--
  Shows one of the story's places after a fault: a symbol, a title with its buttons, and the text below. Without a title,
  the buttons follow the text.
-->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import type { Status } from './scene'

  interface Props {
    name: 'step' | 'publication'
    of: Status | null
    children: Snippet
    actions?: Snippet
  }
  let { name, of, children, actions }: Props = $props()
</script>

<div class={[of ? 'place' : 'line', name]} data-testid="story-{name}" data-sign={of?.glyph}>
  {#if of}
    <span class="symbol"><GlyphIcon name={of.glyph === 'info' ? 'unchecked' : of.glyph} size={18} /></span>
    <b title={of.lead}>{of.lead}</b>
  {/if}
  <div class="text">{@render children()}</div>
  <div class="actions">{@render actions?.()}</div>
</div>

<style>
  .line,
  .actions {
    display: flex;
    align-items: flex-start;
    gap: 0.7em;
  }
  .text {
    grid-area: text;
    min-width: 0;
  }
  .actions {
    grid-area: actions;
    flex: none;
  }
  .place {
    --lines: var(--step-lines);
    display: grid;
    grid-template:
      'symbol title actions' 1lh
      'symbol text text' calc(var(--lines) * 1lh)
      / var(--indent) minmax(0, max-content) 1fr;
    flex: none;
    margin-bottom: var(--apart);
  }
  .place .actions {
    justify-content: end;
  }
  /* A button that may wrap would get too narrow a column, and cover the title. */
  .place .actions > :global(:is(.link, .past)) {
    white-space: nowrap;
  }
  .place .actions > :global(:first-child) {
    margin-left: 0.7em;
  }
  .place.publication {
    --lines: var(--publication-lines);
  }
  .symbol {
    display: grid;
    place-items: center;
    width: var(--sentence);
    height: 1lh;
  }
  .symbol :global(svg) {
    width: 1.25em;
    height: 1.25em;
  }
  b {
    overflow: hidden;
    color: var(--ink);
    font-weight: 620;
    letter-spacing: -0.01em;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
  @container story (min-width: 381px) and (max-width: 430px) {
    b {
      font-size: 12.5px;
    }
  }
  /* On a phone, the title of the publication needs two lines. */
  @container story (max-width: 380px) and (min-height: 101px) {
    .place.publication {
      grid-template-rows: auto auto;
      height: calc((2 + var(--lines)) * 1lh);
      align-content: start;
    }
    .publication b {
      white-space: normal;
    }
  }
  /* A low story line has one line for each place. */
  @container story (max-height: 100px) {
    .place {
      grid-template:
        'symbol title text actions' 1lh / var(--indent) minmax(0, max-content) minmax(7em, 1fr)
        auto;
    }
    b {
      margin-right: 0.7em;
    }
  }
  /* Beside a title, only a letter or two of the text would fit. *More* has the text. */
  @container story (max-height: 100px) and (max-width: 480px) {
    .place.publication,
    .place:not(:has(b:empty, :global(.notes .note))) {
      grid-template-columns: var(--indent) minmax(0, max-content) minmax(max-content, 1fr) auto;
    }
    .publication :global(.note .text),
    b:not(:empty) ~ .text :global(.second > .note .text) {
      width: 0;
    }
  }
</style>
