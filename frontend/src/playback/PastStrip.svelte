<!-- Instead of the playback buttons while a moment of the past is shown. -->
<script lang="ts">
  import { momentText } from '../format'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { fork, replaySlowly } from './timeActions'
  import Icon from '../ui/Icon.svelte'
  import JumpMenu from './JumpMenu.svelte'

  const playing = $derived(run.state?.playing ?? false)
  const t = $derived(run.state?.t ?? 0)
</script>

<div class="strip" role="toolbar" aria-label="The past">
  <b data-testid="moment">{session.owner ? 'You are at' : 'This was at'} {momentText(t)}</b>
  {#if session.owner}
    {#if playing}
      <button class="ghost" onclick={() => session.pause()}><Icon name="pause" />Pause</button>
    {:else}
      <button class="ghost" onclick={replaySlowly}><Icon name="play" />Replay slowly</button>
    {/if}
    <button
      class="ghost"
      title="What the run was until now stays as a branch (B)"
      onclick={() => void fork()}
    >
      <Icon name="fork" />Continue from here
    </button>
    <span class="jump"><JumpMenu /></span>
    <span class="grow"></span>
    <button class="now" onclick={() => session.seek(null)}>Back to now, {momentText(run.present)}</button>
  {/if}
</div>

<style>
  .strip {
    display: flex;
    align-items: center;
    gap: 4px;
    height: 48px;
    padding: 0 var(--s4);
    background: var(--ink);
    color: var(--paper);
  }
  b {
    font-size: var(--t3);
    font-weight: 650;
    margin-right: 14px;
    white-space: nowrap;
  }
  .strip > .ghost,
  .jump > :global(.popover > .ghost) {
    color: inherit;
  }
  .strip > .ghost:hover:enabled,
  .jump > :global(.popover > .ghost:is(:hover, [aria-expanded='true'])) {
    background: color-mix(in srgb, var(--paper) 14%, transparent);
  }
  .jump {
    color: var(--paper);
  }
  .jump :global(.panel) {
    color: var(--ink);
  }
  .now {
    height: 34px;
    padding: 0 14px;
    background: var(--paper);
    color: var(--ink);
    font-weight: 600;
    white-space: nowrap;
  }
  @media (max-width: 1320px) {
    .strip {
      height: 44px;
    }
  }
  @media (max-width: 640px) {
    .strip {
      display: grid;
      grid-template-columns: 1fr 1fr;
      align-items: center;
      gap: 8px;
      height: auto;
      padding: 8px 14px;
    }
    .now {
      order: -1;
    }
    b {
      order: -2;
      margin: 0;
      font-size: var(--t2);
    }
    .strip > .ghost {
      height: 44px;
      border: 1px solid color-mix(in srgb, var(--paper) 35%, transparent);
    }
    .now {
      height: 44px;
    }
    .jump,
    .grow {
      display: none;
    }
  }
</style>
