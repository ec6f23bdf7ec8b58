<!-- Warns if others cannot open an address that is offered for sharing. -->
<script lang="ts">
  import Warning from './Warning.svelte'
  import { inPage } from '../wire/connection'
  import { whyUnreachable } from './reach'

  let { address }: { address: string } = $props()
  const text = $derived(whyUnreachable(address, inPage))
</script>

{#if text}<Warning {text} />{/if}
