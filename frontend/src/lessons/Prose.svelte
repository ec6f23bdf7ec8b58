<!-- Renders paragraphs of a lesson's text. The names of messages have the same colours as on the stage. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import Inline from '../ui/Inline.svelte'

  let { paragraphs }: { paragraphs: readonly string[] } = $props()

  const shapeOf = (name: string) => run.protocol?.messages.find((message) => message.name === name)?.shape

  /** Returns the width in em of an item's indentation and bullet, by which its further lines are indented too. */
  function indentOf(paragraph: string): number {
    const [, spaces = '', bullet, number] = /^(\u2003*)(?:([•◦] )|(\d+[.)] ))?/.exec(paragraph) ?? []
    return spaces.length + (bullet ? 0.75 : number ? 0.6 * number.length - 0.75 : 0)
  }
</script>

{#each paragraphs as paragraph, i (i)}
  <p style:--indent="{indentOf(paragraph)}em"><Inline text={paragraph} {shapeOf} /></p>
{/each}

<style>
  p {
    font-size: var(--t2);
    line-height: var(--leading, 1.55);
    color: var(--ink-2);
    text-wrap: pretty;
    padding-left: var(--indent);
    text-indent: calc(-1 * var(--indent));
  }
</style>
