<!-- The messages in flight while the Code view is closed: beside the map, or below it on an upright screen. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { ui } from '../../state/openPanels.svelte'
  import RunChoice from '../../ui/RunChoice.svelte'
  import InFlight from './InFlight.svelte'

  // The list marks its messages on the map.
  onMount(() => void (ui.pane = 'network'))
</script>

<div class="flight-panel"><RunChoice /><InFlight /></div>

<style>
  .flight-panel {
    --around: 8px 12px 2px;
    flex: 0 0 min(clamp(350px, 26vw, 440px), 50%);
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    background: var(--panel);
    border-left: 1px solid var(--line);
  }
  @media (min-width: 1100px) {
    :global(.presenting) .flight-panel {
      --t0: 16px;
      --t1: 18px;
      --t2: 21px;
      flex-basis: clamp(470px, 32vw, 640px);
      font-size: var(--t1);
    }
  }
  /* The stage gives way as it does for the Code view. */
  :global(#app .split:has(> .flight-panel) .stage .head) {
    flex-wrap: wrap;
  }
  :global(#app .split:has(> .flight-panel) .stage .head > [data-testid='stopwatch']) {
    flex: 1 0 190px;
  }
  :global(#app .split:has(> .flight-panel) .stage.presenting .head > .sentences) {
    display: none;
  }
  @media (max-width: 1099px) and (orientation: portrait) {
    :global(.split:has(> .flight-panel)) {
      flex-direction: column;
    }
    .flight-panel {
      flex-basis: min(50%, 340px);
      border-left: 0;
      border-top: 1px solid var(--line);
    }
    :global(#app .page:has(.flight-panel) .lanes) {
      display: none;
    }
    :global(#app .page.learning-below:has(.flight-panel)) {
      --work: 58dvh;
    }
  }
  @media (max-width: 640px) {
    :global(#app .split:has(> .flight-panel) .stage .head > [data-testid='stopwatch']),
    :global(#app .split:has(> .flight-panel) .captions .usual) {
      display: none;
    }
    :global(#app .split:has(> .flight-panel) .stage) {
      --head: 44px;
      --reserved: 0px;
    }
    :global(#app .split:has(> .flight-panel) .stage .head) {
      justify-content: end;
    }
  }
</style>
