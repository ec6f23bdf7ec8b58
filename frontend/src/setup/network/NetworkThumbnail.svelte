<!-- Shows the picture of a network in the set-up panel. It keeps its size while the network is loading. -->
<script lang="ts">
  import { paintThumbnail } from '../../air/map/thumbnail'
  import type { StaticNetwork } from '../../wire/api'
  import NetworkPicture from './NetworkPicture.svelte'

  let { network, label = 'The network' }: { network: StaticNetwork | null; label?: string } = $props()

  const PADDING = { top: 28, right: 28, bottom: 28, left: 28 }
</script>

<div role="img" aria-label={label} class={{ small: network?.symbols }}>
  {#key network}{#if network?.symbols}<NetworkPicture
        {network}
        painter={paintThumbnail}
      />{:else}<NetworkPicture {network} padding={PADDING} />{/if}{/key}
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
  .small {
    height: min(150px, 20dvh);
  }
</style>
