<!-- Shows the sentence of a preview and the note below it, on a card or in the preview's own label. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { PreviewText } from '../state/previewing.svelte'

  /** `brief`: the note follows the sentence in the same line. */
  let { text, brief = false, children }: { text: PreviewText; brief?: boolean; children?: Snippet } = $props()
</script>

{#if text.parts.length}
  <p class={['sentence', brief && 'brief']}>
    {#each text.parts as { text: words, tone }, k (k)}<span class={tone}>{words}</span>{/each}
  </p>
{/if}
<p class={['note', brief && 'brief']}>
  {text.note || (brief ? 'Preview' : 'Only a preview.')}
  {@render children?.()}
</p>

<style>
  .sentence {
    font-weight: 650;
    line-height: 1.35;
    overflow-wrap: anywhere;
  }
  .brief {
    display: inline;
  }
  .sentence.brief {
    margin-right: 0.3em;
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
