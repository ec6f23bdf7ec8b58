<!-- Renders paragraphs of a lesson's text. The names of messages have the same colours as on the stage. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import Inline from '../ui/Inline.svelte'

  let { paragraphs }: { paragraphs: readonly string[] } = $props()

  const shapeOf = (name: string) => run.protocol?.messages.find((message) => message.name === name)?.shape
</script>

{#each paragraphs as paragraph, i (i)}
  <p><Inline text={paragraph} {shapeOf} /></p>
{/each}

<style>
  p {
    font-size: var(--t2);
    line-height: var(--leading, 1.55);
    color: var(--ink-2);
    text-wrap: pretty;
  }
</style>
