<!-- Shows the time controls of the chosen run, and its timeline with the measured interval. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { TimelineView } from '../../canvas/timeline'
  import { timelineGeometry } from '../../canvas/timeline/geometry'
  import { eventMarks, withOwnLabels } from '../../playback/eventMarks'
  import Icon from '../../ui/Icon.svelte'
  import { secondsText } from '../../util/format'
  import { theme } from '../../util/theme.svelte'
  import type { Replay } from '../replay.svelte'

  interface Props {
    /** It stays the same. */
    replay: Replay
    interval: { from_s: number; to_s: number; label: string } | null
  }
  let { replay, interval }: Props = $props()

  const { run } = $derived(replay)
  const playing = $derived(run.state?.playing ?? false)
  const layers = $derived(run.summary?.layers.length ?? 0)
  const geometry = $derived(
    timelineGeometry({ screen: 'wide', open: false, layers, delivery: false, overview: false }),
  )
  let host: HTMLElement
  let view = $state.raw<TimelineView>()
  let now = $state('')
  let [width, labelWidth, left, right] = $state([0, 0, 0, 0])

  /** The row has room only for what goes wrong, and for the labels of faults. */
  const marks = () =>
    eventMarks(withOwnLabels(run.measures.marks, []), run.measures.deliveryRatio, () => undefined).flatMap(
      (mark) => (mark.effect === 'fault' ? mark : mark.symbol === 'missed' ? { ...mark, label: '' } : []),
    )

  onMount(() => {
    const made = new TimelineView(host, geometry, {
      onMark: ({ t }) => replay.seek(t),
      onSeek: (t) => replay.seek(t),
      onWindow: () => undefined,
      onOverview: () => undefined,
    })
    view = made
    const stopViewing = run.addViewer({ history: () => made.setCurves(run.model.curves) })
    const stopTicking = replay.onTick((t) => {
      made.frame(t)
      now = secondsText(t)
      const xOf = (s = 0): number => Math.round(Math.min(width, Math.max(0, made.xOf(s))))
      ;[left, right] = [xOf(interval?.from_s), xOf(interval?.to_s)]
    })
    return () => {
      stopViewing()
      stopTicking()
      made.destroy()
    }
  })

  $effect(() => {
    void run.summary // the marks are not reactive, but the summary follows them
    view?.setMarks(marks())
  })
  $effect(() => view?.setGeometry(geometry))
  $effect(() => view?.setTimeScale(run.timeScale))
  $effect(() => view?.setPresent(run.state?.present ?? null))
  $effect(() => view?.setMeasuredAt(run.state?.measured_at ?? 0))
  $effect(() => {
    void theme.name
    view?.setTheme()
  })
</script>

{#snippet step(back: boolean)}
  {const label = $derived(`One second ${back ? 'back' : 'forward'}`)}
  <button
    class="icon"
    aria-label={label}
    title={label}
    disabled={!run.live}
    onclick={() => run.send({ type: 'step', what: 'second', back })}
  >
    <Icon name={back ? 'stepBack' : 'step'} />
  </button>
{/snippet}

<div class="time">
  <div class="transport" role="toolbar" aria-label="Time">
    {@render step(true)}
    <button
      class="play"
      aria-label={playing ? 'Pause' : 'Play'}
      disabled={!run.live}
      onclick={() => (playing ? run.send({ type: 'pause' }) : replay.play())}
    >
      <Icon name={playing ? 'pause' : 'play'} />
    </button>
    {@render step(false)}
    <b class="clock" data-testid="run-clock">{now}</b>
  </div>
  <div class="trace" style:height="{geometry.height}px" bind:clientWidth={width} bind:this={host}>
    {#if interval && right > 0}
      <span class="interval" style:left="{left}px" style:width="{right - left}px"></span>
      <b
        data-testid="run-interval"
        style:left="{Math.max(0, Math.min(width - labelWidth, (left + right - labelWidth) / 2))}px"
        bind:clientWidth={labelWidth}
      >
        {interval.label}
      </b>
    {/if}
  </div>
</div>

<style>
  .time {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 14px;
    height: 100%;
    padding: 0 var(--inset) 0 calc(var(--inset) - 10px);
    overflow-x: clip;
  }
  .transport {
    display: flex;
    align-items: center;
    gap: 2px;
  }
  .icon {
    width: 34px;
    height: 40px;
  }
  .play {
    width: 42px;
    height: 42px;
    display: grid;
    place-items: center;
    border-radius: 50%;
    background: var(--ink);
    color: var(--paper);
  }
  .play:disabled {
    background: var(--line-2);
  }
  .clock {
    min-width: 3.4em;
    text-align: right;
    white-space: nowrap;
    font-size: var(--t3);
    font-weight: 650;
    letter-spacing: -0.02em;
  }
  .trace {
    position: relative;
    align-self: end;
    margin-bottom: 3px;
  }
  .trace > :is(b, span) {
    position: absolute;
    color: var(--color);
    white-space: nowrap;
    pointer-events: none;
  }
  .trace > b {
    top: -18px;
  }
  .interval {
    top: 1px;
    height: 7px;
    border: 2px solid;
    border-bottom: 0;
  }
  @media (max-width: 640px) {
    .time {
      gap: 8px;
    }
    .clock {
      font-size: var(--t2);
    }
  }
</style>
