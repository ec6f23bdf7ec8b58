<!-- Shows the time of a shared moment and its question. It has its own row, because the question is about the story. -->
<script lang="ts">
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { replayFrom } from '../state/timeActions'
  import Icon from '../ui/Icon.svelte'
  import { secondsText } from '../util/format'
</script>

<!-- Why? shows its own, earlier time. -->
{#if session.moment && (ui.why === null || session.moment.question)}
  {const { t, from_s, question } = $derived(session.moment)}
  <div class="moment" role="group" aria-label="The shared moment" data-testid="shared-moment">
    <p>
      {#if ui.why !== null}<b>{question}</b>
      {:else if question}<b>{question}</b> The shared moment is at {secondsText(t)}.
      {:else}<b>Watch the moment at {secondsText(t)}.</b>{/if}
    </p>
    {#if session.owner && ui.why === null}
      <button class="link" onclick={() => replayFrom(from_s)}>Again</button>
    {/if}
    <button class="dismiss" aria-label="Dismiss" title="Dismiss" onclick={() => (session.moment = null)}>
      <Icon name="close" small />
    </button>
  </div>
{/if}

<style>
  .moment {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 0 8px 0 clamp(16px, 2vw, 24px);
    border-bottom: 1px solid var(--line);
    background: var(--sunk);
    color: var(--ink-2);
  }
  p {
    min-width: 0;
    padding-block: 3px;
    overflow-wrap: anywhere;
  }
  b {
    color: var(--ink);
    font-weight: 620;
  }
  button {
    flex: none;
    min-width: 26px;
    min-height: 26px;
  }
  .dismiss {
    display: grid;
    place-items: center;
    margin-left: auto;
  }
  @media (max-width: 640px), (pointer: coarse) {
    button {
      min-width: 44px;
      min-height: 44px;
    }
  }
</style>
