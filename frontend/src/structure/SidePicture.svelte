<!-- The picture that does not have the main stage. It fills its parent, which is a flex container. -->
<script lang="ts">
  import type { Run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import { overlayOf } from './overlayOf'
  import OverlayPane from './OverlayPane.svelte'

  let { shown }: { shown: Run } = $props()
  const overlay = $derived(overlayOf(shown))
</script>

{#key `${overlay}/${shown.session}`}
  <!-- A poll is answered on the map, so the map keeps the main stage during a poll. -->
  {#if overlay && ui.pane === 'overlay' && !session.poll}
    {#await import('./SideMap.svelte') then { default: SideMap }}<SideMap {shown} />{:catch}<NotLoaded
      />{/await}
  {:else if overlay}<OverlayPane {shown} name={overlay} />{/if}
{/key}
