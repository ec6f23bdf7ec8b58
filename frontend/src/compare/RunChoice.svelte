<!-- Chooses the compared run in which the selected node is inspected. -->
<script lang="ts">
  import { ui } from '../openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { comparison } from './comparison.svelte'
</script>

<div class="seg" role="group" aria-label="In which run">
  {#each comparison.runs as shown, k (shown.session)}
    {const title = $derived(comparison.titles[k])}
    <button {title} aria-pressed={shown === (ui.inspected ?? run)} onclick={() => (ui.inspected = shown)}>
      {title}
    </button>
  {/each}
</div>

<style>
  .seg {
    margin-top: 10px;
  }
  button {
    min-width: 0;
    padding: 0 6px;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
