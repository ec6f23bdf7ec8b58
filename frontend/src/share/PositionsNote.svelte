<!-- Says what a link reveals about the nodes, if the network has geographic positions. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
</script>

{#if run.scenario?.topology['origin']}
  <p>The link contains the nodes’ names and distances, but no latitudes or longitudes.</p>
{/if}
