<!-- Shows a panel that reads the run only once, as soon as the run has opened. Another run gets a new panel. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { run } from '../run/run.svelte'

  let { children }: { children: Snippet } = $props()
</script>

{#if run.welcomed}{@render children()}{:else}<p class="mute" role="status">Waiting for the run…</p>{/if}
