<!-- Says why other networks cannot be simulated with the events of the run, and offers the remedy. -->
<script lang="ts">
  import type { Draft } from '../draft.svelte'

  let { draft, onreplaced }: { draft: Draft; onreplaced?: () => void } = $props()

  function replace(): void {
    draft.replaceEvents()
    onreplaced?.()
  }
</script>

<p class="help warned" role="alert">
  Other networks lack nodes or links that the events of this run name.
  <button type="button" class="link" onclick={replace}>Use automatic traffic instead of the events</button>
</p>
