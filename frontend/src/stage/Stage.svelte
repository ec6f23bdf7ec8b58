<!--
  The pictures of the run. A row above them has the stopwatch and the buttons, a row below has hints and notices, so that
  nothing lies over them.
-->
<script lang="ts">
  import { OVERLAYS } from '../canvas/overlay/overlays'
  import { comparison } from '../state/comparison.svelte'
  import RunChoice from '../ui/RunChoice.svelte'
  import { showsPanel } from '../util/embedding'
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { Pane } from '../state/openPanels.svelte'
  import { opening } from '../state/open.svelte'
  import { run } from '../run/run.svelte'
  import { overlayOf } from '../structure/overlayOf'
  import { session } from '../run/session.svelte'
  import ActionsMenu from '../commands/ActionsMenu.svelte'
  import Advice from '../guide/Advice.svelte'
  import CannotOpen from './CannotOpen.svelte'
  import FindNode from '../inspector/FindNode.svelte'
  import Icon from '../ui/Icon.svelte'
  import Legend from './Legend.svelte'
  import NodeSheet from '../inspector/NodeSheet.svelte'
  import OnDisk from './OnDisk.svelte'
  import OpeningRun from './OpeningRun.svelte'
  import SidePicture from '../structure/SidePicture.svelte'
  import Pictures from './Pictures.svelte'
  import Reconnecting from './Reconnecting.svelte'
  import Stopwatch from './Stopwatch.svelte'
  import Tabs from './Tabs.svelte'
  import Words from '../guide/Words.svelte'

  const SENTENCE = 'A weather report crosses Leipzig, from router to router.'

  let network = $state<ReturnType<typeof Pictures>>()
  const { compares, inspected } = $derived(comparison)
  const alone = $derived(ui.lesson === null && !ui.asking && !session.poll)
  /** A lesson has its own words. An exercise needs those of the run. */
  const worded = $derived(!compares && (alone || (ui.source?.editing && !ui.asking && !session.poll)))
  /** A phone on its side; beside a lesson, a poll or code there is room for one column only. */
  const flat = $derived(media.flat && alone && !ui.source)
  const built = $derived(
    showsPanel('overlay') && !session.poll ? comparison.runs.flatMap((one) => overlayOf(one) ?? []) : [],
  )
  const overlay = $derived(built[0])
  const panes = $derived.by(() => {
    const title = new Set(built).size > 1 ? 'Overlay' : (OVERLAYS[overlay ?? '']?.title ?? '')
    const all: [Pane, string][] = [
      ['network', 'Network'],
      ['overlay', title],
      ['both', 'Both'],
    ]
    return compares ? all.slice(0, 2) : all
  })
  /** Overlays stand beside the maps where neither the inspector nor the inset has them. */
  const overlays = $derived(
    overlay !== undefined && (ui.presenting ? compares && !media.compact : media.compact),
  )
  const shown = $derived.by<Pane>(() => {
    if (ui.pane === 'overlay' && overlay !== undefined) return 'overlay'
    if (!overlays || introduction.chapter) return 'network'
    if (ui.presenting) return 'both'
    return panes.some(([pane]) => pane === ui.pane) ? ui.pane : 'network'
  })

  export function placeAtSelection(): void {
    network?.placeAtSelection()
  }
</script>

<section
  class={[
    'stage',
    flat ? 'flat' : media.compact && 'column',
    !introduction.shows('healing') && 'calm',
    ui.presenting && 'presenting',
    compares && 'compares',
    session.poll && 'polling',
    ui.lesson !== null && 'teaching',
    !showsPanel('inspector') && 'bare',
  ]}
  aria-label="Run"
>
  <div class="head">
    {#if compares}
      {#await import('../compare/FirstDifference.svelte') then { default: FirstDifference }}
        <FirstDifference />
      {/await}
    {:else if introduction.shows('healing')}<Stopwatch />{:else}<h2 class="headline">{SENTENCE}</h2>{/if}
    {#if ui.presenting && !compares}<Words />{/if}
    {#if ui.presenting && overlay && !compares && !media.compact}<div class="inset">
        <SidePicture shown={run} />
      </div>{/if}
    {#if introduction.shows('layers') && !ui.presenting}<div class="tools">
        {#if overlays}
          <div class="seg" role="group" aria-label="What to show">
            {#each panes as [pane, title] (pane)}
              <button aria-pressed={shown === pane} onclick={() => (ui.pane = pane)}>{title}</button>
            {/each}
          </div>
        {/if}
        {#if session.owner && run.welcomed}<ActionsMenu />{/if}
        {#if !media.phone && !media.flat}<FindNode />{/if}
        {#if !media.phone && !media.flat}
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
      </div>{/if}
  </div>
  <div class="tracks">
    <Pictures bind:this={network} pane={shown} overlays={overlays || shown === 'overlay'} />
    {#if ui.tint}
      {#await import('../radioUse/TintLegend.svelte') then { default: TintLegend }}
        <TintLegend tint={ui.tint} />
      {/await}
    {/if}
    <Reconnecting />
    <OnDisk />
  </div>
  <div class="below">
    {#if media.compact && inspected.selection && !ui.presenting && !session.poll}<NodeSheet />{/if}
    {#if !introduction.shows('healing')}
      <button class="link" onclick={() => void opening.growFromNothing()}>Watch it grow from nothing</button>
    {/if}
    <Advice>
      {#if ui.presenting}{#await import('../playback/PresentStrip.svelte') then { default: PresentStrip }}<PresentStrip
          />{/await}{:else if !media.compact && !(ui.source && worded)}<Legend
        />{:else if !(media.compact && run.selection) && worded && showsPanel('inspector')}<Words />{/if}
    </Advice>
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
    flex: 1;
    min-width: 0;
    min-height: 0;
    position: relative;
    display: grid;
    grid-template: 72px minmax(0, 1fr) 48px / minmax(0, 1fr);
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
    padding: 0 14px 0 22px;
    min-width: 0;
  }
  .tools {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
  }
  .head > :global(.words) {
    display: flex;
    gap: 28px;
  }
  .head > :global(.words .rest) {
    display: none;
  }
  .compares {
    grid-template-rows: minmax(52px, auto) minmax(0, 1fr) 48px;
  }
  .below > :global(nav) {
    margin-left: auto;
  }
  .calm .below {
    background: none !important;
    border: 0 !important;
    min-height: 48px !important;
  }
  .bare .below:not(:has(:global(.sheet))) {
    min-height: 0;
    padding-block: 0;
    border: 0;
  }
  /* Read from the back row. */
  .presenting {
    --scale: 1.6;
    font-size: var(--t1);
    --t0: 19px;
    --t1: 21px;
    --t2: 28px;
    --t3: 34px;
    --t5: 104px;
    grid-template: minmax(0, 1fr) auto / clamp(260px, 25vw, 380px) minmax(0, 1fr);
  }
  .presenting .head {
    flex-direction: column;
    align-items: stretch;
    justify-content: flex-start;
    gap: 28px;
    padding: 28px 0 0 28px;
  }
  .presenting .head > :global([data-testid='stopwatch']) {
    display: block;
  }
  .presenting .head > :global(.words) {
    display: grid;
    gap: 18px;
  }
  .presenting .head > :global(.words b) {
    font-size: var(--t2);
  }
  .presenting .head > :global(.words li:nth-child(n + 3)) {
    display: none;
  }
  .presenting .below {
    grid-column: 1 / -1;
    padding: 12px 28px 16px;
  }
  /* The question is the headline. */
  .presenting.polling:not(.compares) {
    grid-template-columns: minmax(0, 1fr);
  }
  .presenting.polling:not(.compares) .head {
    display: none;
  }
  .presenting.compares {
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  .presenting.compares .head {
    padding: 20px 20px 0;
  }
  .inset {
    flex: 1;
    min-height: 0;
    max-height: 340px;
    margin-top: auto;
    display: flex;
  }
  .below > .link {
    margin-left: auto;
  }
  .seg button {
    padding: 0 12px;
    white-space: nowrap;
  }
  .zoom {
    display: flex;
  }
  .tracks {
    position: relative;
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
  }
  .below {
    position: relative;
    display: flex;
    align-items: center;
    gap: 16px;
    min-width: 0;
    padding: 0 14px 0 22px;
  }
  /* An open sheet covers all of the stage. */
  .below:has(:global(.sheet.open)) {
    position: static;
  }
  .column {
    grid-template: 60px minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  .column .head {
    grid-area: 1 / 1;
  }
  .stage.column.presenting {
    grid-template-rows: auto minmax(0, 1fr) auto;
  }
  @media (min-width: 641px) {
    .column.presenting .head {
      flex-direction: row;
      align-items: center;
      column-gap: 56px;
      padding: 12px 28px 0;
    }
  }
  .column .tracks {
    grid-area: 2 / 1;
  }
  .column .below {
    grid-area: 3 / 1;
  }
  .column .below,
  .flat .below {
    background: var(--panel);
    border-top: 1px solid var(--line);
    padding: 6px 16px;
    min-height: 64px;
  }
  .below > :global(:is(.words, .sheet)) {
    flex: 1;
  }
  /* The map has no height to spare, so the sheet lies over the top of the lesson below. */
  .column.teaching .below > :global(.sheet:not(.open)) {
    position: absolute;
    z-index: 8;
    inset: 100% 0 auto;
    margin: 0;
    border-bottom: 1px solid var(--line-2);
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
    padding: 6px 12px;
    background: var(--panel);
    border-left: 1px solid var(--line);
  }
  .flat .tracks {
    grid-area: 1 / 1 / 3 / 2;
  }
  .flat .below {
    grid-area: 2 / 2;
    min-height: 0;
    overflow: auto;
    align-items: flex-start;
    padding: 10px 12px;
    border-left: 1px solid var(--line);
  }
  /* The choice of the picture has a row of its own. */
  @media (max-width: 640px), (max-height: 499px) {
    .stage .head {
      flex-wrap: wrap;
      justify-content: flex-start;
    }
    .tools {
      display: contents;
    }
    .seg {
      order: 3;
      flex: 1 0 100%;
    }
    .head > :global([data-testid='stopwatch']) {
      flex: 1;
    }
  }
  @media (max-width: 640px), (max-height: 499px) {
    .column {
      grid-template-rows: auto minmax(0, 1fr) auto;
    }
  }
  @media (max-width: 640px) {
    .column .head {
      padding: 8px 14px 0;
    }
    .compares .head {
      padding-top: 6px;
    }
    .compares .head > :global(.difference) {
      flex: 1;
    }
    .column.compares .below {
      min-height: 0;
      padding-block: 0;
    }
    .column.compares .below:has(:global(.moment)) {
      min-height: 60px;
    }
    .column .below {
      min-height: 104px;
      align-items: flex-start;
      flex-wrap: wrap;
      padding-top: 12px;
    }
    .column .over {
      grid-area: 1 / 1 / 4 / 2;
    }
  }
</style>
