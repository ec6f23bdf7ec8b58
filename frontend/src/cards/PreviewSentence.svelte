<!-- Shows the sentence of a preview and the note below it, on a card or in the preview's own label. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { PreviewText } from '../state/previewing.svelte'

  let { text, children }: { text: PreviewText; children?: Snippet } = $props()
</script>

{#if text.parts.length}
  <p class="sentence">
    {#each text.parts as { text: words, tone }, k (k)}<span class={tone}>{words}</span>{/each}
  </p>
{/if}
<p class="note">{text.note} {@render children?.()}</p>

<style>
  .sentence {
    font-weight: 650;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  .pub {
    color: var(--pub);
  }
  .miss {
    color: var(--wrong-ink);
  }
  .note {
    font-size: max(12px, 0.87em);
    color: var(--ink-3);
  }
  .sentence + .note {
    margin-top: 0.3em;
  }
</style>
