<!-- Shows which compared run a panel is about, and lets the user choose another. -->
<script lang="ts">
  import { comparison } from '../state/comparison.svelte'
</script>

{#if comparison.compares}
  <div class="seg" role="group" aria-label="In which run">
    {#each comparison.runs as shown (shown)}
      {const title = $derived(comparison.titleOf(shown))}
      <button aria-pressed={shown === comparison.inspected} onclick={() => comparison.inspect(shown)}>
        {title}
      </button>
    {/each}
  </div>
{/if}

<style>
  .seg {
    flex: none;
    flex-wrap: wrap;
    margin: var(--around, 0);
  }
  button {
    flex-basis: auto;
    min-width: 40%;
    padding: 0 6px;
    height: auto;
    min-height: 30px;
    overflow-wrap: anywhere;
  }
</style>
