<!-- Shows the time of a shared moment, and the question that was shared with it. -->
<script lang="ts">
  import { momentText } from '../util/format'
  import { session } from '../run/session.svelte'
  import { replayFrom } from '../state/timeActions'
  import Note from './Note.svelte'
</script>

{#if session.moment}
  {const { t, from_s, question } = $derived(session.moment)}
  <Note
    role="group"
    aria-label="The shared moment"
    data-testid="shared-moment"
    ondismiss={() => (session.moment = null)}
  >
    {#if question}<b>{question}</b> The shared moment is at {momentText(t)}.
    {:else}<b>Watch the moment at {momentText(t)}.</b>{/if}
    {#snippet actions()}
      {#if session.owner}<button class="link offer" onclick={() => replayFrom(from_s)}>Again</button>{/if}
    {/snippet}
  </Note>
{/if}
