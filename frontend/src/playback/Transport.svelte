<!-- Shows the Back, Play and Step buttons, the clock and the speed. Their widths are fixed, so that no control moves. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { onTick } from '../state/animationLoop'
  import { ui } from '../state/openPanels.svelte'
  import { SPEEDS, controlRefusal, stepTime, stepUnit, untilText } from '../state/timeActions'
  import Icon from '../ui/Icon.svelte'
  import { clock, secondsText, times } from '../util/format'

  const playing = $derived(run.state?.playing ?? false)
  const refusal = $derived(controlRefusal())
  const forwardRefusal = $derived(
    refusal || (run.state?.ended && !run.looksBack ? 'This run has reached its time limit' : ''),
  )
  const speed = $derived(run.state?.speed ?? 1)
  /** The offered speed that is nearest to the present speed. */
  const near = $derived(
    SPEEDS.toSorted((a, b) => Math.abs(Math.log(a / speed)) - Math.abs(Math.log(b / speed)))[0] ?? 1,
  )
  const note = $derived.by(() => {
    if (run.hurrying) return 'Hurrying through the start-up'
    const goal = run.state?.until
    if (!goal || (!playing && goal.what === 'time')) return ''
    return `${playing ? 'Runs until' : 'Paused:'} ${untilText(goal)}`
  })
  const achieved = $derived(playing && run.state?.replaying === null ? run.state.achieved : 0)

  let shown = $state(secondsText(0))
  onMount(() => onTick((now) => (shown = secondsText(now, ui.whySteps?.decimals))))
</script>

<div class="transport" role="toolbar" aria-label="Time">
  {#if !run.real && !ui.presenting}
    <button
      class="icon"
      aria-label="One {stepUnit()} back"
      title={refusal || `One ${stepUnit()} back`}
      disabled={refusal !== ''}
      onclick={() => stepTime(true)}
    >
      <Icon name="stepBack" />
    </button>
    <button
      class="play"
      aria-label={playing ? 'Pause' : 'Play'}
      title={forwardRefusal || (playing ? 'Pause (Space)' : 'Play (Space)')}
      disabled={forwardRefusal !== ''}
      onclick={() => session.toggle()}
    >
      <Icon name={playing ? 'pause' : 'play'} />
    </button>
    <button
      class="icon"
      aria-label="One {stepUnit()} forward"
      title={forwardRefusal || `One ${stepUnit()} forward`}
      disabled={forwardRefusal !== ''}
      onclick={() => stepTime(false)}
    >
      <Icon name="step" />
    </button>
  {/if}
  <span
    class={['clock', shown.length > 6 && 'long']}
    title={playing ? null : clock(run.state?.t ?? 0)}
    data-testid="clock"
  >
    {shown}
  </span>
  {#if !run.real}
    <label class="quiet speed" title={refusal || 'Simulated seconds per second'}>
      <span class="aloud">Speed</span>
      <select
        value={near}
        disabled={refusal !== ''}
        onchange={({ currentTarget: select }) => {
          session.speed(Number(select.value))
          // The new speed is shown when the server reports it.
          select.value = String(near)
        }}
      >
        {#each SPEEDS as value (value)}<option {value}>{times(value)}</option>{/each}
      </select>
      <Icon name="chevron" small />
    </label>
    <span class="note" role="status">{note}</span>
    {#if !note && run.state?.held}
      <span class="note" title="The run waits until the pointer moves on">held for a preview</span>
    {:else if !note && achieved > 0 && achieved < speed * 0.8}
      <span class="note" title="This network is too large for the chosen speed">
        reaches {times(achieved)}
      </span>
    {/if}
  {/if}
</div>

<style>
  .transport {
    position: relative;
    display: flex;
    align-items: center;
    height: var(--row);
  }
  .icon {
    width: 34px;
    height: 40px;
  }
  .play {
    width: 42px;
    height: 42px;
    margin: 0 3px;
    flex: none;
    display: grid;
    place-items: center;
    border-radius: 50%;
    background: var(--ink);
    color: var(--paper);
  }
  .play:hover:enabled {
    background: var(--ink-2);
  }
  .play:disabled {
    background: var(--line-2);
    color: var(--panel);
  }
  .icon:disabled {
    color: var(--line-2);
  }
  .clock {
    flex: none;
    width: 72px;
    text-align: right;
    white-space: nowrap;
    font-size: var(--t3);
    font-weight: 650;
    letter-spacing: -0.02em;
  }
  .long {
    font-size: 17px;
  }
  .speed {
    flex: none;
    width: 58px;
    height: 30px;
    margin-left: 2px;
    border-radius: var(--r1);
    color: var(--ink-2);
    font-weight: 500;
  }
  .speed select {
    padding: 0 19px 0 0;
    text-align: right;
    text-overflow: clip;
  }
  .speed:hover {
    background: var(--sunk);
  }
  .note {
    position: absolute;
    z-index: 1;
    right: 14px;
    top: calc(50% + 13px);
    font-size: var(--t-1);
    line-height: 1;
    color: var(--ink-3);
    white-space: nowrap;
  }
  [role='status'] {
    pointer-events: none;
  }
  @media (max-width: 640px) {
    .clock {
      width: 62px;
      font-size: var(--t2);
    }
    .long {
      font-size: 14px;
    }
    .speed {
      width: 52px;
      height: 40px;
      margin: 0;
    }
    .note {
      right: auto;
      left: 124px;
    }
  }
</style>
