<!-- The picture of a network in the set-up panel. It keeps its size while the network is loaded. -->
<script lang="ts">
  import type { StaticNetwork } from '../../wire/api'
  import NetworkPicture from './NetworkPicture.svelte'

  let { network }: { network: StaticNetwork | null } = $props()

  const PADDING = { top: 28, right: 28, bottom: 28, left: 28 }
</script>

<div role="img" aria-label="The network">
  {#key network}<NetworkPicture {network} padding={PADDING} />{/key}
</div>

<style>
  div {
    position: relative;
    height: min(220px, 26dvh);
    background: var(--paper);
    border: 1px solid var(--line);
    border-radius: var(--r2);
    overflow: hidden;
  }
</style>
