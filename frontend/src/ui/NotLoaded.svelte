<!-- Stands in for a part of the web UI whose script could not be loaded, or is late. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { run } from '../run/run.svelte'
  import { LATE_MS } from '../state/laterScript.svelte'

  /** `yet`: the script is still loading. */
  let { yet = false }: { yet?: boolean } = $props()

  let isLate = $state(false)
  onMount(() => {
    const timer = setTimeout(() => (isLate = true), LATE_MS)
    return () => clearTimeout(timer)
  })
  const reload = (): void => location.reload()
</script>

{#if !yet || isLate}<p role="alert">
    This part of the page {yet ? 'has not arrived yet' : 'could not be loaded'}.
    {#if run.outage}<b>Waiting for the server.</b>{:else}<button class="link" onclick={reload}>
        Reload the page
      </button>{/if}
  </p>{/if}

<style>
  p {
    padding: 16px 20px;
  }
</style>
