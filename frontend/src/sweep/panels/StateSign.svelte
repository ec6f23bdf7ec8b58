<!-- Draws the symbol for the state of a sweep. -->
<script lang="ts">
  import type { Job } from '../../wire/messages.gen'

  let { state }: { state: Job['state'] } = $props()
</script>

<svg width="12" height="12" viewBox="0 0 12 12" role="img" aria-label={state} fill="none" stroke-width="1.6">
  {#if state === 'queued'}
    <circle cx="6" cy="6" r="4.4" stroke="var(--ink-3)" stroke-dasharray="2.2 2" />
  {:else if state === 'running'}
    <circle cx="6" cy="6" r="4.4" stroke="var(--ink-3)" />
    <path d="M6 6V1.6A4.4 4.4 0 0 1 6 10.4z" fill="var(--ink)" />
  {:else if state === 'done'}
    <path d="m2 6.4 2.7 2.7L10 3.4" stroke="var(--legit)" stroke-width="2" />
  {:else if state === 'cancelled'}
    <rect x="2.4" y="2.4" width="7.2" height="7.2" stroke="var(--ink-3)" />
  {:else}
    <path d="M6 1.5 11 10.5H1z" fill="var(--wrong)" stroke="none" />
  {/if}
</svg>
