<!-- Says that a link reveals where the nodes are, if the network has geographic positions. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
</script>

{#if run.scenario?.topology['origin']}
  <p>The link contains the names and geographic positions of the nodes.</p>
{/if}
