<!--
  The pictures of the run. A row above them has the stopwatch and the buttons, and a row below has the captions, so that
  nothing lies over them.
-->
<script lang="ts">
  import { comparison } from '../state/comparison.svelte'
  import RunChoice from '../ui/RunChoice.svelte'
  import { embedding, showsPanel } from '../util/embedding'
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { opening } from '../state/open.svelte'
  import { run } from '../run/run.svelte'
  import { overlayOf } from '../structure/overlayOf'
  import { session } from '../run/session.svelte'
  import ActionsMenu from '../commands/ActionsMenu.svelte'
  import CannotOpen from './CannotOpen.svelte'
  import CaptionRow from './CaptionRow.svelte'
  import FindNode from '../inspector/FindNode.svelte'
  import Icon from '../ui/Icon.svelte'
  import { keepHeight } from './keepHeight'
  import Legend from './Legend.svelte'
  import OpeningRun from './OpeningRun.svelte'
  import SidePicture from '../structure/SidePicture.svelte'
  import Pictures from './Pictures.svelte'
  import { roomForSecond } from './secondPicture'
  import StoryLine from '../story/StoryLine.svelte'
  import SwapButton from './SwapButton.svelte'
  import Tabs from './Tabs.svelte'
  import Words from '../guide/Words.svelte'

  /** `docked`: the inspector stands beside the stage, and shows the selection and the second picture. */
  let { docked }: { docked: boolean } = $props()

  const SENTENCE = 'A simulation of publish/subscribe in a wireless mesh'
  /** Below this width, in px, captions need more lines and buttons have shorter labels. */
  const NARROW = 700

  let network = $state<ReturnType<typeof Pictures>>()
  let [width, height] = $state([innerWidth, 0])
  const { compares, runs } = $derived(comparison)
  const alone = $derived(ui.lesson === null && !ui.asking && !session.poll)
  /** A lesson has its own words. An exercise needs those of the run. */
  const worded = $derived(!compares && (alone || (ui.source?.editing && !ui.asking && !session.poll)))
  /** A phone on its side; beside a lesson, a poll or code there is room for one column only. */
  const flat = $derived(media.flat && alone && !ui.source && !ui.presenting)
  const narrow = $derived(flat || width < (ui.presenting ? 1.4 * NARROW : NARROW))
  const layout = $derived(
    [
      width,
      run.session,
      runs.length,
      ui.presenting,
      ui.source !== null,
      alone,
      introduction.shows('layers'),
    ].join(),
  )

  const structures = $derived(
    showsPanel('overlay') && !session.poll ? runs.flatMap((one) => overlayOf(one) ?? []) : [],
  )
  const pane = $derived(structures.length ? ui.pane : 'network')
  /** The second picture stands below the first if the space is higher than wide. */
  const upright = $derived(compares || height > width)
  const room = $derived(roomForSecond(width, height, pane === 'overlay' && !compares && !embedding))
  /** Where the inspector is not docked, the stage has the second picture, if both pictures stay legible. */
  const second = $derived.by(() => {
    if (docked || !structures.length || !introduction.shows('overlay')) return false
    if (compares) return ui.presenting && !media.compact && !media.low && !ui.source
    // On a phone, a second picture would take the height that the timeline frees for the structure.
    if (media.phone && !ui.presenting && !embedding) return false
    return embedding !== null || (!flat && Math.min(width, height, room) >= (media.phone ? 250 : 150))
  })

  export function placeAtSelection(): void {
    network?.placeAtSelection()
  }
</script>

<section
  class={[
    'stage',
    flat ? 'flat' : media.compact && 'column',
    narrow && 'narrow',
    docked && 'inspected',
    !introduction.shows('layers') && 'introducing',
    ui.presenting && 'presenting',
    compares && 'compares',
    session.poll && 'polling',
    !showsPanel('inspector') && 'bare',
  ]}
  aria-label="Run"
  bind:clientWidth={width}
>
  <div class="head" {@attach keepHeight(layout)}>
    {#if compares}
      {#await import('../compare/FirstDifference.svelte') then { default: FirstDifference }}
        <FirstDifference />
      {/await}
    {:else if introduction.shows('healing')}<StoryLine />{:else}<h2 class="headline">{SENTENCE}</h2>{/if}
    {#if ui.presenting && !compares}<div class="sentences"><Words /></div>{/if}
    {#if introduction.shows('layers')}<div class="tools">
        {#if structures.length}<SwapButton {structures} brief={narrow} />{/if}
        {#if !ui.presenting}
          {#if session.owner && run.welcomed}<ActionsMenu />{/if}
          {#if !media.phone && !media.flat}<FindNode />{/if}
          <!-- Keys and gestures zoom, too. -->
          {#if !narrow && !media.flat}
            <div class="zoom" role="group" aria-label="Zoom">
              <button
                class="icon"
                aria-label="Zoom in"
                title="Zoom in (+)"
                onclick={() => network?.zoomBy(1.4)}
              >
                <Icon name="plus" />
              </button>
              <button
                class="icon"
                aria-label="Zoom out"
                title="Zoom out (−)"
                onclick={() => network?.zoomBy(1 / 1.4)}
              >
                <Icon name="minus" />
              </button>
              <button
                class="icon"
                aria-label="Show everything"
                title="Show everything (0)"
                onclick={() => network?.fit()}
              >
                <Icon name="fit" />
              </button>
            </div>
          {/if}
        {/if}
      </div>{/if}
  </div>
  <div class="tracks">
    <div class={['both', upright && 'upright']} bind:clientHeight={height}>
      <Pictures bind:this={network} {pane} />
      {#if second}
        <div class="second" style:--room="{room}px">
          {#each runs as shown (shown)}<div><SidePicture {shown} /></div>{/each}
        </div>
      {/if}
    </div>
    {#if ui.tint}
      {#await import('../radioUse/TintLegend.svelte') then { default: TintLegend }}
        <TintLegend tint={ui.tint} />
      {/await}
    {/if}
  </div>
  <div class="below">
    <CaptionRow {docked} {layout}>
      {#if ui.presenting}
        {#await import('../playback/PresentStrip.svelte') then { default: PresentStrip }}<PresentStrip
          />{/await}
      {:else if !media.compact && !(ui.source && worded)}<Legend />
      {:else if worded && showsPanel('inspector')}<Words />{/if}
    </CaptionRow>
    {#if media.compact && !media.phone && !media.flat && !ui.presenting && introduction.shows('layers') && showsPanel('inspector')}<Tabs
      />{/if}
  </div>
  {#if media.compact && ui.tab === 'events'}<div class="over events">
      <RunChoice />{#await import('../inspector/EventLog.svelte') then { default: EventLog }}<EventLog
        />{/await}
    </div>{/if}
  {#if media.compact && ui.tab === 'more'}<div class="over">
      {#await import('./MoreTab.svelte') then { default: MoreTab }}<MoreTab />{/await}
    </div>{/if}
  {#if !run.summary}
    <p class={['opening', opening.still && 'still']} role="status"><span><OpeningRun /></span></p>
  {/if}
  <CannotOpen />
</section>

<style>
  .stage {
    --inset: 22px;
    --head: 72px;
    --reserved: 52px;
    flex: 1;
    min-width: 0;
    min-height: 0;
    position: relative;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  .compares,
  .column {
    --head: 60px;
  }
  .column {
    --reserved: 64px;
  }
  .narrow {
    --inset: 14px;
  }
  /* The sheet of a selection has two rows. */
  .narrow:not(.inspected) {
    --reserved: 84px;
  }
  .head {
    grid-area: 1 / 1;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 4px 16px;
    padding: 4px 14px 4px var(--inset);
    min-width: 0;
    min-height: max(var(--head), min(var(--kept, 0px), 30dvh));
  }
  .narrow .head {
    column-gap: 8px;
  }
  .tools {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
  }
  .narrow .headline {
    font-size: var(--t3);
  }
  .narrow .tools {
    gap: 4px;
  }
  .narrow .tools :global(.tool .small) {
    display: none;
  }
  .zoom {
    display: flex;
  }
  .tracks {
    grid-area: 2 / 1;
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
  }
  .both {
    flex: 1;
    display: flex;
    min-height: 0;
  }
  .upright {
    flex-direction: column;
  }
  .second {
    flex: 0 0 min(var(--room), max(300px, 38%));
    display: flex;
    min-width: 0;
    min-height: 0;
    border-left: 1px solid var(--line);
  }
  .upright .second {
    border-left: 0;
    border-top: 1px solid var(--line);
  }
  .compares .second {
    flex-basis: 38%;
  }
  .second > div {
    flex: 1;
    display: flex;
    min-width: 0;
  }
  .below {
    grid-area: 3 / 1;
    display: flex;
    min-width: 0;
  }
  .column:not(.introducing, .presenting, .bare) .below,
  .flat .below {
    background: var(--panel);
    box-shadow: 0 -1px var(--line);
  }
  .stage.bare {
    --reserved: 0px;
  }
  @media (max-width: 640px) {
    .stage:not(.bare) {
      --reserved: 96px;
    }
    .stage.introducing {
      --reserved: 124px;
    }
    .compares .head {
      font-size: var(--t0);
    }
    .compares .head > :global(.difference) {
      flex: 1;
      gap: 6px;
    }
    .compares .tools {
      flex-direction: column;
      align-items: stretch;
    }
  }
  /* Read from the back row. */
  .stage.presenting {
    --scale: 1.6;
    --inset: 28px;
    --head: 136px;
    --reserved: 76px;
    font-size: var(--t1);
    --t0: 19px;
    --t1: 21px;
    --t2: 26px;
    --t3: 34px;
    --t5: 104px;
  }
  .presenting .head {
    gap: 8px 32px;
    padding: 8px var(--inset);
  }
  .presenting.compares {
    --head: 76px;
  }
  .sentences {
    flex: 1 1 40%;
  }
  .stage .sentences :global(.words) {
    grid-template-columns: none;
    gap: 6px;
  }
  .stage .sentences :global(.words b) {
    display: inline;
    font-size: var(--t2);
  }
  .sentences :global(:is(.rest, .parts, li:not(:first-child, :last-child))) {
    display: none !important;
  }
  /* The question is the headline. */
  .presenting.polling:not(.compares) .head {
    display: none;
  }
  .stage.presenting.narrow {
    --inset: 14px;
    --head: 60px;
    --reserved: 96px;
    --t0: 14px;
    --t1: 16px;
    --t2: 19px;
    --t3: 22px;
    --t5: 56px;
  }
  .presenting.narrow .head {
    flex-wrap: wrap;
    column-gap: 8px;
  }
  .presenting.narrow .head > :global(:first-child) {
    flex: 1;
  }
  .presenting.narrow .sentences {
    order: 1;
    flex-basis: 100%;
  }
  .over,
  .opening {
    position: absolute;
    inset: 0;
    z-index: 9;
    background: var(--panel);
  }
  .column .over {
    position: relative;
    grid-area: 1 / 1 / 3 / 2;
  }
  .events {
    gap: 8px;
    padding: 12px 16px 0;
    display: flex;
    flex-direction: column;
  }
  /* A message why it cannot be opened lies above. */
  .opening {
    z-index: 7;
    background: var(--paper);
    color: var(--ink-2);
    font-size: var(--t2);
    display: grid;
    place-items: center;
  }
  /* Below the picture that stands for it. */
  .opening.still {
    top: auto;
    height: 48px;
  }
  .stage:has(.opening.still) :global(.message:not(.away)) {
    visibility: hidden;
  }
  /* Most runs open before this appears. */
  .opening span {
    animation: appear 200ms 600ms both;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  .flat {
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 280px;
  }
  .flat .head {
    grid-area: 1 / 2;
    flex-wrap: wrap;
    background: var(--panel);
    border-left: 1px solid var(--line);
  }
  .flat .tracks {
    grid-area: 1 / 1 / 3 / 2;
  }
  .flat .below {
    --tallest-caption: none;
    grid-area: 2 / 2;
    min-height: 0;
    overflow: auto;
    align-items: flex-start;
    border-left: 1px solid var(--line);
  }
  .flat .below :global(.message) {
    flex-wrap: wrap;
  }
  @media (max-width: 640px) {
    .column .over {
      grid-area: 1 / 1 / 4 / 2;
    }
  }
</style>
