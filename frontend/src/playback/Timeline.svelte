<!-- Shows the time controls with a band for each run. One button opens the bands into the full timeline. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { timelineGeometry, type Screen } from '../canvas/timeline/geometry'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { plural } from '../util/format'
  import { media } from '../util/media.svelte'
  import Trace from './Trace.svelte'
  import Transport from './Transport.svelte'

  /** `children` stand at the end of a phone's second row. */
  let { children }: { children?: Snippet } = $props()

  /** Below these widths in px, the row is tighter, and then the button shows only its arrow. */
  const [NARROW, TINY] = [780, 375]

  let width = $state(innerWidth)
  let trace = $state<ReturnType<typeof Trace>>()
  let [showsAll, moved] = $state([true, false])
  let overview = $state.raw({ width: 0, seconds: 1 })

  const open = $derived(ui.timelineOpen)
  const screen = $derived<Screen>(media.phone ? 'phone' : media.flat ? 'flat' : media.low ? 'low' : 'wide')
  const narrow = $derived(media.phone || width < NARROW)
  const compares = $derived(session.lanes !== null)
  const branches = $derived(session.branches.others.length)
  // The summary changes ten times a second. These primitives keep the canvas from being set up as often.
  const layers = $derived(compares ? comparison.runs.length : (run.summary?.layers.length ?? 0))
  const unjudgedKey = $derived(
    compares ? comparison.runs.map(({ summary }) => Number(!summary?.layers.length)).join('') : '',
  )
  const unjudged = $derived([...unjudgedKey].map((flag) => flag === '1'))
  const delivery = $derived(run.offers('publish') && !compares)
  const hasOverview = $derived(open && (!showsAll || branches > 0))
  const geometry = $derived(
    timelineGeometry({
      screen,
      open,
      layers: open || compares ? layers : 1,
      delivery,
      overview: hasOverview,
    }),
  )

  /** Beside the user's code, the state of the given layers would be read as a verdict on that code. */
  const hidesButton = $derived(
    ui.source && !open && !compares && run.facts?.exercising && run.summary?.judgedUpTo,
  )
  const remark = $derived.by(() => {
    const { viewers = 1, followers = 0 } = run.state ?? {}
    if (viewers < 2) return branches && !open ? plural(branches, 'other branch', 'other branches') : ''
    return plural(viewers, 'viewer') + (session.owner && followers ? `, ${followers} following your map` : '')
  })
  const legend = $derived.by(() => {
    if (compares) return 'Amber counts the wrong variables of a run.'
    if (!layers) return 'No layer of this protocol is checked.'
    return `Amber counts a layer’s wrong variables.${layers > 1 ? ' Each layer builds on the layer in the row above.' : ''}`
  })
</script>

<footer
  class={['timeline', screen, open && 'open', narrow && 'narrow']}
  aria-label="Timeline"
  bind:clientWidth={width}
>
  <div class="grid">
    <div class="controls"><Transport /></div>
    <div class="trace">
      <Trace
        bind:this={trace}
        {geometry}
        {unjudged}
        onwindow={(all, isMoved) => ([showsAll, moved] = [all, isMoved])}
        onoverview={(px, seconds) => (overview = { width: px, seconds })}
      />
      {#if open && branches}
        <Lazy part={() => import('./Branches.svelte')} quiet {overview} />
      {/if}
    </div>
    {#if open}
      <div class="labels">
        <Lazy part={() => import('./LaneLabels.svelte')} quiet {geometry} {unjudged} />
      </div>
    {/if}
    <div class="end">
      {#if !hidesButton}<button
          class="layers"
          aria-expanded={open}
          title={open ? 'Close the timeline' : 'Open the timeline'}
          data-testid="layers"
          onclick={() => (ui.timelineOpen = !open)}
        >
          <span class={[width < TINY && 'aloud']}>Timeline</span>
          <!-- A phone has room for either the word or the arrow. -->
          {#if !media.phone || width < TINY}<Icon name="chevron" small />{/if}
        </button>{/if}
      {#if remark}<span class="remark">{remark}</span>{/if}
      {#if media.phone}{@render children?.()}{/if}
    </div>
    {#if open && !media.phone}
      <div class="about help">
        {#if moved}<button class="link" onclick={() => trace?.reset()}>Reset the zoom</button>{/if}
        {#if layers + Number(delivery) > 2 && !media.flat}
          <p>{legend}</p>
          {#if !moved && screen === 'wide' && layers > 3}
            <p>{session.owner && !run.real ? 'Drag to go back in time, and scroll' : 'Scroll'} to zoom.</p>
          {/if}
        {:else if !moved && !media.flat}<p>{layers ? 'Amber counts wrong variables.' : legend}</p>{/if}
      </div>
    {/if}
  </div>
</footer>

<style>
  .timeline {
    --row: 69px;
    position: relative;
    z-index: 4;
    background: var(--panel);
    border-top: 1px solid var(--line);
    /* A canvas keeps its old width until its next frame. */
    overflow-x: clip;
  }
  .open {
    --row: 55px;
  }
  .flat,
  .phone {
    --row: 47px;
  }
  .grid {
    display: grid;
    grid-template: var(--row) auto / 256px minmax(0, 1fr) 166px;
    column-gap: 19px;
    padding: 0 24px 0 15px;
  }
  .controls {
    grid-area: 1 / 1;
    z-index: 1;
  }
  .trace {
    grid-area: 1 / 2 / 3;
  }
  .timeline:not(.phone, :has(.end > *)) .trace {
    grid-column-end: 4;
    z-index: 1;
  }
  .labels {
    grid-area: 1 / 1 / 3;
    position: relative;
    margin-left: 7px;
  }
  .end {
    grid-area: 1 / 3;
    position: relative;
    display: flex;
    align-items: center;
  }
  .layers {
    display: flex;
    align-items: center;
    gap: 7px;
    width: 100%;
    height: 34px;
    padding: 0 10px 0 11px;
    border: 1px solid var(--line-2);
    font-weight: 500;
    white-space: nowrap;
  }
  .layers:hover,
  .open .layers {
    background: var(--sunk);
  }
  .layers > :global(.ic) {
    margin-left: auto;
    rotate: 180deg;
  }
  .open .layers > :global(.ic) {
    rotate: none;
  }
  .remark {
    position: absolute;
    right: 0;
    top: calc(50% + 20px);
    font-size: var(--t-1);
    line-height: 1;
    color: var(--ink-3);
    white-space: nowrap;
  }
  /* The lanes decide the height, so this column adds none. */
  .about {
    grid-area: 2 / 3;
    contain: size;
    display: grid;
    align-content: start;
    justify-items: start;
    gap: 9px;
  }
  .about > :first-child {
    margin-top: 6px;
  }
  :global(.presenting) > :not(.narrow) > .grid {
    grid-template-columns: 330px minmax(0, 1fr) 166px;
  }
  :global(.presenting) > :not(.narrow) .labels {
    --t0: 16px;
    font-size: 17px;
  }
  .flat .remark {
    display: none;
  }
  .narrow .grid {
    grid-template-columns: 246px minmax(0, 1fr) 108px;
    column-gap: 12px;
    padding: 0 14px 0 8px;
  }
  .narrow .layers {
    gap: 5px;
    padding: 0 8px;
  }
  .narrow .about p {
    display: none;
  }
  .phone .grid {
    grid-template: auto var(--row) / auto minmax(0, 1fr);
    column-gap: 0;
    padding: 0 6px 2px 7px;
  }
  .phone :is(.trace, .labels) {
    grid-area: 1 / 1 / 2 / 3;
    margin: 0 10px 0 9px;
  }
  .phone .labels {
    pointer-events: none;
  }
  .phone .controls {
    grid-area: 2 / 1;
  }
  .phone .end {
    grid-area: 2 / 2;
    justify-content: flex-end;
  }
  .phone .layers {
    flex: none;
    width: auto;
    min-width: 24px;
    gap: 2px;
    height: 44px;
    padding: 0 4px;
    border: 0;
    color: var(--ink-2);
  }
  .phone .remark {
    display: none;
  }
</style>
