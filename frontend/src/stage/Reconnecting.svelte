<!-- Shown while the connection is lost or refused, with the reason and the time of the next try. -->
<script lang="ts">
  import { capitalise } from '../util/format'
  import { run } from '../run/run.svelte'

  let now = $state(Date.now())
  const waiting = $derived(run.link.state === 'waiting' ? run.link : null)

  $effect(() => {
    if (!waiting) return
    const timer = setInterval(() => (now = Date.now()), 250)
    return () => clearInterval(timer)
  })
  const left = $derived(waiting ? Math.max(0, Math.ceil((waiting.at - now) / 1000)) : 0)
</script>

{#if run.outage}
  <div class="message away" role="status" data-testid="reconnecting">
    <svg width="92" height="28" viewBox="0 0 92 28" aria-hidden="true">
      <path d="M2 14h56" stroke="var(--legit)" stroke-width="3" />
      <path d="M58 3v22" stroke="var(--ink)" stroke-width="2" />
      <circle cx="58" cy="4" r="4" fill="var(--ink)" />
      <path d="M62 24 74 8m-4 16L82 8m-4 16L90 8" stroke="var(--line-2)" stroke-width="1.5" />
    </svg>
    <div class="text">
      <b>{run.welcomed ? 'Reconnecting. Your run is saved.' : 'Waiting to connect.'}</b>
      {#if run.outage.reason}{capitalise(run.outage.reason)}.{/if}
      {#if run.welcomed}You can still look around, and act again when the server is back.
      {:else}The run opens as soon as the server accepts the connection.{/if}
    </div>
    <div class="try">
      <button class="outline" onclick={() => run.retry()}>Try now</button>
      <span class="mute">{waiting ? `next try in ${left} s` : 'trying…'}</span>
    </div>
  </div>
{/if}

<style>
  /* It stays visible while the stage says that the run is being opened. */
  .away {
    position: relative;
    z-index: 10;
  }
  svg {
    flex: none;
  }
  .try {
    display: flex;
    flex-wrap: wrap;
    gap: 3px 10px;
    align-items: center;
    justify-content: center;
    white-space: nowrap;
    font-size: var(--t0);
  }
  @media (max-width: 640px), (max-height: 499px) {
    svg {
      display: none;
    }
  }
</style>
