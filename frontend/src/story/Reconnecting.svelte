<!-- Says that the connection is lost or refused, with the reason, the next try and the latest refused action. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { capitalise } from '../util/format'
  import { disconnected } from '../run/pendingCommands'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { notices } from '../state/notices.svelte'
  import Note from './Note.svelte'

  let now = $state(Date.now())
  const waiting = $derived(run.link.state === 'waiting' ? run.link : null)

  $effect.pre(() => {
    if (!waiting) return
    now = Date.now()
    const timer = setInterval(() => (now = Date.now()), 250)
    return () => clearInterval(timer)
  })
  const left = $derived(waiting ? Math.max(0, Math.ceil((waiting.at - now) / 1000)) : 0)

  /** This note hides all notices. It therefore shows the refusals itself, and they end with the outage. */
  const refusals = $derived(notices.list.filter(({ problem }) => problem === disconnected))
  let wasAway = false
  $effect(() => {
    if (wasAway && !run.outage) untrack(() => refusals.forEach(({ id }) => notices.dismiss(id)))
    wasAway = run.outage !== null
  })
</script>

{#if run.outage}
  <Note glyph="dead" data-testid="reconnecting">
    {#if refusals.length}<b class="amber">{refusals.at(-1)?.title}.</b>{/if}
    <b>Waiting for the server.</b>
    {#if run.welcomed && session.owner && run.state?.saved && !run.real}Your run is saved.{/if}
    {#if run.outage.reason}{capitalise(run.outage.reason)}.{/if}
    {#if run.welcomed}You can still look around, and act again when the server is back.
    {:else}The run opens as soon as the server accepts the connection.{/if}
    {#snippet actions()}
      <button class="link offer" onclick={() => run.retry()}>Try now</button>
      <span class="mute" aria-hidden="true">{waiting ? `next try in ${left} s` : 'trying…'}</span>
    {/snippet}
  </Note>
{/if}

<style>
  /* The width is fixed, so that the countdown does not move the button. */
  span {
    flex: none;
    width: 8.5em;
    white-space: nowrap;
  }
  @container story (max-width: 480px) {
    span {
      display: none;
    }
  }
</style>
