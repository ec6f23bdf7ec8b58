<!-- The question of whoever shared this moment. -->
<script lang="ts">
  import { momentText } from '../util/format'
  import { session } from '../run/session.svelte'
  import { replayFrom } from '../state/timeActions'
  import Icon from '../ui/Icon.svelte'
</script>

{#if session.moment}
  {const { t, from_s, question } = $derived(session.moment)}
  <aside class="message moment whole" aria-label="The shared moment" data-testid="shared-moment">
    <p class="text"><b>{question || 'Watch this moment:'}</b> {momentText(t)}</p>
    {#if session.owner}
      <button class="outline" onclick={() => replayFrom(from_s)}><Icon name="back" />Again</button>
    {/if}
    <button class="icon" aria-label="Dismiss" title="Dismiss" onclick={() => (session.moment = null)}>
      <Icon name="close" small />
    </button>
  </aside>
{/if}

<style>
  b {
    font-size: var(--t3);
    font-weight: 650;
    letter-spacing: -0.01em;
    margin-right: 6px;
  }
  @media (max-width: 640px), (max-height: 499px) {
    b {
      font-size: var(--t2);
    }
  }
</style>
