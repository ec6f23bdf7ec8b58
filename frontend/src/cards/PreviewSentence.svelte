<!-- Shows the sentence of a preview, its note, and the key that carries the preview out. -->
<script lang="ts">
  import type { SaidPreview } from '../state/previewing.svelte'

  let { said }: { said: SaidPreview } = $props()
</script>

<span data-testid="preview">
  {#if said.parts.length}
    <b class="sentence">
      {#each said.parts as { text, tone }, k (k)}<span class={tone}>{text}</span>{/each}.
    </b>
  {/if}
  <span class="note">
    {said.note || 'Only a preview.'}
    {#if said.key}Press <kbd class="kbd">{said.key.name}</kbd> to {said.key.verb}.{/if}
  </span>
</span>

<style>
  b {
    color: var(--ink);
    font-weight: 650;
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
</style>
