<!-- The playback buttons, and events and layers on one time axis. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { SPEEDS, redo, undo, undoes, untilText } from '../state/timeActions'
  import { TimelineView } from '../canvas/timeline'
  import type { TimelineGeometry } from '../canvas/types'
  import { durationText, clock, count, plural, percentOf, times } from '../util/format'
  import { onTick } from '../state/animationLoop'
  import { exposeTimes } from '../state/hook'
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { WINDOW_S, type DeliveryCounts } from '../run/measures/deliveryRatio'
  import { countsFrom } from '../run/measures/stopwatch'
  import type { Mark } from '../run/model'
  import { run } from '../run/run.svelte'
  import { session, type Lane } from '../run/session.svelte'
  import { theme } from '../util/theme.svelte'
  import Icon from '../ui/Icon.svelte'
  import Branches from './Branches.svelte'
  import FlightButton from './FlightButton.svelte'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import JumpMenu from './JumpMenu.svelte'
  import PastStrip from './PastStrip.svelte'
  import SkipBack from './SkipBack.svelte'

  const UNDO = {
    command: 'Back to the moment before the latest action (U)',
    run: 'Back to the run before this one (U)',
  }

  let host = $state.raw<HTMLElement>()
  let face = $state.raw<HTMLElement>()
  let view = $state.raw<TimelineView>()
  let following = $state(true)
  let geometry = $state.raw<TimelineGeometry>()
  /** The scale of the overview. */
  let overview = $state.raw({ width: 0, seconds: 1 })

  const laneHeight = $derived(media.phone ? 25 : media.low ? 22 : 26)
  const playing = $derived(run.state?.playing ?? false)
  const ended = $derived(run.state?.ended ?? false)
  const disabled = $derived(!session.owner || !run.live || run.state === null)
  const undoable = $derived(session.owner ? undoes() : null)
  const why = $derived(
    !run.welcomed
      ? 'Not connected yet'
      : !session.owner
        ? 'Only the person who started this run can do that'
        : !run.live
          ? 'The server does not answer'
          : 'This run has reached its time limit',
  )
  const slow = $derived(
    run.state !== null &&
      run.state.playing &&
      run.state.achieved > 0 &&
      run.state.achieved < run.state.speed * 0.8 &&
      run.state.replaying === null,
  )
  // A node that uses no link yet is correct by itself, which deserves no tick.
  const layers = $derived<Lane[]>(
    session.lanes?.labels() ??
      (run.summary?.layers ?? []).map((layer) =>
        layer.sign === 'ok' && run.headline?.topic === 'measuring'
          ? { ...layer, sign: 'unchecked' as const, since: null }
          : layer,
      ),
  )
  const delivers = $derived(run.offers('publish') && !session.lanes)
  const someOutOfReach = $derived(
    run.publications.some((p) => p.out_of_reach.length && p.t > (run.summary?.t ?? 0) - WINDOW_S),
  )
  const qualifier = ({ onItsWay, kept }: DeliveryCounts): string =>
    kept ? `, ${count(kept)} kept` : someOutOfReach ? ' in reach' : onItsWay ? ' so far' : ''
  // While a network starts, commands are no faults to recover from.
  const recovery = $derived(run.summary?.stopwatch.start && !session.lanes ? run.state?.recovery : null)

  // Another height or number of lanes needs a new timeline.
  $effect(() => {
    if (!host) return
    const { lanes } = session
    const seeks = session.owner && !run.real
    const made = new TimelineView(host, {
      laneHeight,
      phone: media.phone,
      delivery: delivers,
      onMark: (mark) => {
        if (mark.symbol === 'pub' && !run.real) ui.why = run.measures.deliveryRatio.numberAt(mark.t)
        if (ui.why !== null) return
        if (mark.node >= 0) run.select({ node: mark.node })
        if (seeks) session.seek(mark.t)
      },
      onSeek: seeks ? (t) => session.seek(t) : undefined,
      onWindow: (_from, _to, follows) => (following = follows),
      onOverview: (width, seconds) => (overview = { width, seconds }),
    })
    const stopViewing = run.addViewer({
      history: () => {
        made.setCurves(lanes?.curves ?? run.model.curves)
        made.setDelivery(run.measures.deliveryRatio)
        geometry = made.geometry()
      },
      marks: () => made.setMarks(marks()),
    })
    geometry = made.geometry()
    const stopTicking = onTick((now) => made.frame(now))
    view = made
    const { left } = host.getBoundingClientRect()
    const stopExposing = exposeTimes((t) => left + made.xOf(t))
    return () => {
      stopExposing()
      stopTicking()
      stopViewing()
      made.destroy()
      view = undefined
    }
  })

  /** What was done, and where compared runs first differ. */
  const marks = (): Mark[] =>
    session.difference
      ? [...run.measures.marks, session.difference].toSorted((a, b) => a.t - b.t)
      : run.measures.marks
  $effect(() => view?.setMarks(marks()))
  $effect(() => view?.setPresent(run.state?.present ?? null))
  $effect(() => view?.setMeasuredAt(run.state?.measured_at ?? 0))
  /** Branches may have gone further than this one. */
  $effect(() => view?.setFurthest(Math.max(0, ...session.branches.others.map((branch) => branch.t))))

  $effect(() => {
    void theme.name
    view?.setTheme()
  })

  /** The time on the clock, cut to tenths. While the run goes on, the layers' news is slightly ahead of it. */
  let shownTime = $state(0)
  onMount(() =>
    onTick((now) => {
      shownTime = Math.floor(Math.round(now * 1000) / 100) / 10
      const text = clock(now)
      if (face && face.textContent !== text) face.textContent = text
    }),
  )

  /** How long a layer took to recover, if that counts from the stopwatch's start; otherwise since when it is correct. */
  function took(layer: number, since: number): string {
    const [seconds, rounds] = [recovery?.seconds[layer], recovery?.rounds[layer]]
    if (!seconds || typeof rounds !== 'number' || !countsFrom(run.summary?.stopwatch, recovery?.t))
      return `${media.narrow ? '' : 'since '}${clock(since, 0)}`
    if (media.narrow || introduction.chapter) return durationText(seconds)
    return `${durationText(seconds)}, ${plural(rounds, 'round')}`
  }

  function wellSince(layer: number, since: number): string {
    const seconds = recovery?.seconds[layer]
    if (!recovery || !seconds) return `All correct since ${clock(since, 1)}`
    const cause = recovery.t > 0 ? `the latest change, at ${clock(recovery.t, 1)}` : 'the start'
    return `All correct ${durationText(seconds)} and ${plural(recovery.rounds[layer] ?? 0, 'round')} after ${cause}; since ${clock(since, 1)}. A round is one turn for every node.`
  }

  /** The offered speed that is nearest to the present one. */
  const near = $derived(
    SPEEDS.toSorted((a, b) => Math.abs(Math.log(a / speed)) - Math.abs(Math.log(b / speed)))[0] ?? 1,
  )
  const speed = $derived(run.state?.speed ?? 1)
</script>

<footer class="timeline" aria-label="Timeline">
  {#if run.looksBack}
    <PastStrip />
  {:else}
    <div class="transport" role="toolbar" aria-label="Time">
      <span class="now" bind:this={face} data-testid="clock">00:00.000</span>
      {#if !run.real}
        <SkipBack refusal={disabled ? why : ''} />
        <button
          class="play"
          aria-label={playing ? 'Pause' : 'Play'}
          title={disabled || ended ? why : playing ? 'Pause (Space)' : 'Play (Space)'}
          disabled={disabled || ended}
          onclick={() => session.toggle()}
        >
          <Icon name={playing ? 'pause' : 'play'} />
        </button>
        <label class="quiet speed" title={disabled ? why : 'Simulated seconds per second'}>
          <span class="aloud">Speed</span>
          <select value={near} {disabled} onchange={(e) => session.speed(Number(e.currentTarget.value))}>
            {#each SPEEDS as value (value)}<option {value}>{times(value)}</option>{/each}
          </select>
          <Icon name="chevron" small />
        </label>
        {#if slow}
          <span class="help desk" title="This network is too large for the chosen speed">
            reaches {times(run.state?.achieved ?? 0)}
          </span>
        {/if}
        {#if !disabled}<span class="desk"><JumpMenu /></span>{/if}
        {#if run.state?.until && (playing || run.state.until.what !== 'time')}
          <span class="help" role="status">
            {playing ? 'Runs until' : 'Paused:'}
            {untilText(run.state.until)}
          </span>
        {/if}
        {#if undoable}
          <button
            class="ghost desk"
            {disabled}
            title={disabled ? why : UNDO[undoable]}
            onclick={() => void undo()}
          >
            <Icon name="undo" />Undo
          </button>
        {/if}
        {#if run.state?.redoable}
          <button
            class="ghost desk"
            {disabled}
            title="Redo what you undid (Shift U)"
            onclick={() => void redo()}
          >
            <Icon name="redo" />Redo
          </button>
        {/if}
      {/if}
      <span class="grow"></span>
      {#if run.state && !playing}<FlightButton />{/if}
      {#if !following}
        <button class="ghost" onclick={() => view?.follow()}>Follow the run</button>
      {/if}
      {#if run.state && run.state.viewers > 1}
        <span class="help desk">
          {plural(run.state.viewers, 'viewer')}{#if session.owner && run.state.followers}, {run.state
              .followers} following your map{/if}
        </span>
      {/if}
    </div>
  {/if}
  <div class="lanes" style:height="{geometry?.height ?? 0}px">
    {#if geometry}
      {#if geometry.events}
        <span class="cap" style:top="{geometry.events.top}px" style:height="{geometry.events.height}px">
          events
        </span>
      {/if}
      <ul aria-label="Layers">
        {#each layers as layer, i (layer.name)}
          {const lane = $derived(geometry.layers[i])}
          {#if lane}
            <li
              class={['lab', layer.sign === 'ok' && 'good']}
              data-layer={layer.name}
              style:top="{lane.top}px"
              style:height="{lane.height}px"
            >
              {#if layer.meaning}
                <span class="sign" role="img" aria-label={layer.meaning} title={layer.meaning}>
                  <GlyphIcon name={layer.sign} size={15} />
                </span>
              {:else}<GlyphIcon name={layer.sign} size={15} />{/if}
              <b>{layer.title}</b>
              {#if layer.wrong > 0}
                <span class="cnt">{count(layer.wrong)}</span>{#if !media.narrow}<span class="since">
                    wrong
                  </span>{/if}
              {:else if layer.since !== null}
                {const since = $derived(Math.min(layer.since, shownTime))}
                <span class="since" title={wellSince(i, since)} data-testid="stabilised">
                  {took(i, since)}
                </span>
              {/if}
            </li>
          {/if}
        {/each}
      </ul>
      {#if geometry.delivery}
        <div
          class="lab"
          style:top="{geometry.delivery.top}px"
          style:height="{geometry.delivery.height}px"
          title="Share of the subscribers in reach that got the publications of the last minute. It can still rise while deliveries are on the way or kept for later"
          data-testid="delivery"
        >
          <GlyphIcon name="delivered" size={15} />
          <b>Delivery</b>
          {#if typeof run.delivery === 'object'}
            <span class="share">
              {percentOf(run.delivery.reached, run.delivery.expected)}
            </span>{#if !media.narrow}<span class="since">
                of {count(run.delivery.expected)}{qualifier(run.delivery)}
              </span>{/if}
          {:else}<span class="since">{run.delivery}</span>{/if}
        </div>
      {/if}
      {#if geometry.overview}
        <span class="cap" style:top="{geometry.overview.top}px" style:height="{geometry.overview.height}px">
          whole run
        </span>
      {/if}
    {/if}
    <div class="plot" bind:this={host}></div>
  </div>
  {#if view && geometry}<Branches {overview} />{/if}
</footer>

<style>
  .timeline {
    background: var(--panel);
    border-top: 1px solid var(--line);
    position: relative;
    z-index: 4;
    /* A canvas keeps its old width until its next frame. */
    overflow-x: clip;
  }
  /* The canvas reaches beyond the lanes for the playhead. Buttons and labels lie above it. */
  .timeline :global([role='toolbar'] > *),
  .cap,
  .lab {
    z-index: 1;
  }
  .timeline :global([role='toolbar'] > :has([role='dialog'])) {
    z-index: 20;
  }
  .transport {
    display: flex;
    align-items: center;
    gap: 4px;
    height: 48px;
    padding: 0 var(--s4);
  }
  .now {
    font-size: var(--t3);
    font-weight: 650;
    letter-spacing: -0.01em;
    min-width: 104px;
    margin-right: 6px;
  }
  .play {
    width: 36px;
    height: 36px;
    border-radius: 50%;
    background: var(--ink);
    color: var(--paper);
    display: grid;
    place-items: center;
    margin: 0 4px;
    flex: none;
  }
  .play:hover:enabled {
    background: var(--ink-2);
  }
  .play:disabled {
    background: var(--line-2);
    color: var(--panel);
  }
  .speed {
    height: 34px;
    border-radius: var(--r1);
    color: var(--ink-2);
    font-weight: 500;
  }
  .speed:hover {
    background: var(--sunk);
  }
  .lanes {
    position: relative;
    margin: 0 var(--s4) 8px 20px;
  }
  .cap,
  .lab {
    position: absolute;
    left: 0;
    width: var(--label);
    padding-right: 14px;
    display: flex;
    align-items: center;
    white-space: nowrap;
  }
  .cap {
    justify-content: flex-end;
    font-size: var(--t0);
    color: var(--ink-3);
    font-weight: 500;
  }
  .lab {
    display: grid;
    grid-template-columns: 20px 1fr auto auto;
    gap: 6px;
  }
  .lab b {
    font-weight: 550;
    white-space: normal;
    line-height: 0.92;
  }
  .sign {
    display: flex;
  }
  .cnt {
    font-weight: 650;
    color: var(--wrong-ink);
  }
  .share {
    font-weight: 650;
    color: var(--pub);
  }
  .since {
    white-space: nowrap;
    color: var(--ink-3);
    font-size: var(--t0);
  }
  .good .since {
    color: var(--legit);
  }
  .plot {
    position: absolute;
    left: var(--label);
    right: 0;
    top: 0;
    bottom: 0;
    clip-path: inset(-16px -16px -6px);
  }
  @media (max-width: 1320px) {
    .transport {
      height: 44px;
    }
  }
  @media (max-width: 640px) {
    .transport {
      height: 56px;
      padding: 0 12px;
    }
    .play {
      width: 44px;
      height: 44px;
    }
    .now {
      margin-left: auto;
      margin-right: 0;
      order: 9;
      min-width: 0;
    }
    .desk,
    .grow {
      display: none;
    }
    .lanes {
      margin: 0 16px 6px 14px;
    }
    .lab {
      grid-template-columns: 18px 1fr auto;
      gap: 4px;
      padding-right: 8px;
    }
  }
</style>
