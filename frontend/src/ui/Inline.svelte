<!-- Shows a sentence of a lesson or a verdict, with its bold words and code. -->
<script lang="ts">
  import { pieces } from './prose'

  /** `shapeOf` returns the shape of the message with this name, which determines its colour. */
  let { text, shapeOf }: { text: string; shapeOf?: (name: string) => string | undefined } = $props()
</script>

{#each pieces(text) as { kind, text: part }, k (k)}{#if kind === 'bold'}<b>
      {part}
    </b>{:else if kind === 'code'}<code data-shape={shapeOf?.(part)}>{part}</code>{:else}{part}{/if}{/each}

<style>
  :global(p) > b {
    color: var(--ink);
  }
  b {
    font-weight: 650;
  }
  code {
    font: 0.9em var(--mono);
    color: var(--pub);
    background: var(--pub-soft);
    border-radius: 4px;
    padding: 1px 5px;
  }
  [data-shape='subscription'] {
    color: var(--sub);
    background: color-mix(in srgb, var(--sub) 10%, transparent);
  }
  [data-shape='structure'] {
    color: var(--ink-2);
    background: color-mix(in srgb, var(--ink-3) 10%, transparent);
  }
</style>
