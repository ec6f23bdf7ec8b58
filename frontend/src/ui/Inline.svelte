<!-- Shows a sentence of a lesson or a verdict, with its bold words and code. -->
<script lang="ts">
  import { pieces } from './prose'

  let { text }: { text: string } = $props()
</script>

{#each pieces(text) as { kind, text: part }, k (k)}{#if kind === 'bold'}<b>
      {part}
    </b>{:else if kind === 'code'}<code>{part}</code>{:else}{part}{/if}{/each}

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
</style>
