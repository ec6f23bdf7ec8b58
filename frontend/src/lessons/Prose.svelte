<!-- Renders paragraphs of a lesson's text. -->
<script lang="ts">
  import Inline from '../ui/Inline.svelte'

  let { paragraphs }: { paragraphs: readonly string[] } = $props()
</script>

{#each paragraphs as paragraph, i (i)}
  <p><Inline text={paragraph} /></p>
{/each}

<style>
  p {
    font-size: var(--t2);
    line-height: var(--leading, 1.55);
    color: var(--ink-2);
    text-wrap: pretty;
  }
</style>
