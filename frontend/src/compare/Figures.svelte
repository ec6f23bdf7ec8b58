<!-- Fetches the metrics of the compared runs every two seconds, and shows them in a table. -->
<script lang="ts">
  import FiguresTable from './FiguresTable.svelte'
  import { latestFigures, watchFigures } from './latestFigures.svelte'

  $effect(() => watchFigures())

  const runs = $derived(latestFigures())
</script>

<div class="all">
  {#if runs.length}<FiguresTable {runs} />{:else}<section class="mute">Counting…</section>{/if}
</div>

<style>
  .all {
    padding-block: 4px;
  }
</style>
