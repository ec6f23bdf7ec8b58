<!-- The picture that does not have the main stage. It fills its parent, which is a flex container. -->
<script lang="ts">
  import type { Run } from '../run/run.svelte'
  import { overlayOf } from './overlayOf'
  import OverlayPane from './OverlayPane.svelte'

  let { shown }: { shown: Run } = $props()
  const overlay = $derived(overlayOf(shown))
</script>

{#if overlay}{#key `${overlay}/${shown.session}`}<OverlayPane {shown} name={overlay} />{/key}{/if}
