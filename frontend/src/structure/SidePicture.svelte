<!-- The picture that does not have the main stage. It fills its parent, which is a flex container. -->
<script lang="ts">
  import type { Run } from '../run/run.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import { overlayOf, structureIsStaged } from './overlayOf'
  import OverlayPane from './OverlayPane.svelte'

  let { shown }: { shown: Run } = $props()
  const overlay = $derived(overlayOf(shown))
</script>

{#key `${overlay}/${shown.session}`}
  {#if overlay && structureIsStaged()}
    {#await import('./SideMap.svelte') then { default: SideMap }}<SideMap {shown} />{:catch}<NotLoaded
      />{/await}
  {:else if overlay}<OverlayPane {shown} name={overlay} />{/if}
{/key}
