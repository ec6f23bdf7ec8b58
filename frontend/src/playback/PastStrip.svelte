<!-- Instead of the playback buttons while a moment of the past is shown. -->
<script lang="ts">
  import { clock, momentText } from '../util/format'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { fork, replaySlowly } from '../state/timeActions'
  import Icon from '../ui/Icon.svelte'
  import FlightButton from './FlightButton.svelte'
  import JumpMenu from './JumpMenu.svelte'
  import SkipBack from './SkipBack.svelte'

  const playing = $derived(run.state?.playing ?? false)
  const t = $derived(run.state?.t ?? 0)
  // Within the same second, the present without its milliseconds would seem to be earlier than the past.
  const now = $derived(Math.floor(run.present) > t ? `, ${momentText(run.present)}` : '')
</script>

<div class="strip" role="toolbar" aria-label="The past">
  <b data-testid="moment"><small>{session.owner ? 'You are at' : 'This was at'}</small> {clock(t)}</b>
  {#if session.owner}
    <SkipBack />
    {#if playing}
      <button class="ghost" onclick={() => session.pause()}><Icon name="pause" />Pause</button>
    {:else}
      <button class="ghost" onclick={replaySlowly}><Icon name="play" />Replay slowly</button>
    {/if}
    <button
      class="ghost"
      title="The rest of the current run is kept as a branch (B)"
      onclick={() => void fork()}
    >
      <Icon name="fork" />Continue from here
    </button>
    <span class="jump"><JumpMenu /></span>
    {#if !playing}<span class="jump flight"><FlightButton /></span>{/if}
    <span class="grow"></span>
    <button class="now" onclick={() => session.seek(null)}>Back to now{now}</button>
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
  /* As wide as the clock of the present, so that the button after it stays under the pointer. */
  b {
    flex: none;
    min-width: 104px;
    margin-right: 6px;
    font-size: var(--t3);
    font-weight: 650;
    line-height: 1.1;
    white-space: nowrap;
  }
  small {
    display: block;
    font-size: var(--t-1);
    font-weight: 500;
  }
  .strip > :global(.ghost),
  .jump > :global(.ghost),
  .jump > :global(.popover > .ghost) {
    color: inherit;
  }
  .strip > :global(.ghost:hover:enabled),
  .jump > :global(.ghost:hover:enabled),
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
  /* Between a lesson and the inspector, the menu Act leads to the messages in flight. */
  :global(.learning.docked) .flight {
    display: none;
  }
  /* Between a lesson and the inspector. The keys still jump. */
  @media (max-width: 1439px) {
    :global(.learning.docked) .jump,
    :global(.learning.docked) .strip > .ghost :global(svg) {
      display: none;
    }
    :global(.learning.docked) .strip > :global(.ghost) {
      padding: 0 8px;
    }
  }
  @media (max-width: 640px) {
    .strip {
      display: grid;
      grid-template-columns: auto auto auto;
      align-items: center;
      gap: 8px;
      height: auto;
      padding: 6px 12px;
    }
    .now {
      order: -1;
    }
    b {
      order: -2;
      grid-column: span 2;
      margin: 0;
      font-size: var(--t2);
    }
    .strip > .ghost :global(svg) {
      display: none;
    }
    .strip > :global(.ghost) {
      height: 44px;
      padding: 0 8px;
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
