<!--
  Shows the stage: a row with the story line, the chart of a repair and the switch, then the pictures and their legend.
  The rows above and below the pictures have fixed heights, so a picture moves only when the first fault adds the chart.
-->
<script lang="ts">
  import Cards from '../cards/Cards.svelte'
  import Introduction from '../guide/Introduction.svelte'
  import Key from '../guide/Key.svelte'
  import { hasChart, hasRepair } from '../repair/hasRepair'
  import RepairChart from '../repair/RepairChart.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { introduction } from '../state/introduction.svelte'
  import { laterScript } from '../state/laterScript.svelte'
  import { notices } from '../state/notices.svelte'
  import { opening } from '../state/open.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { repairLayout } from '../story/repairLayout'
  import Story from '../story/Story.svelte'
  import { panes } from '../structure/panes.svelte'
  import PaneSwitch from '../structure/PaneSwitch.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { media } from '../util/media.svelte'
  import CannotOpen from './CannotOpen.svelte'
  import Legend from './Legend.svelte'
  import NoWebSockets from './NoWebSockets.svelte'
  import OpeningRun from './OpeningRun.svelte'
  import Pictures from './Pictures.svelte'
  import { whyPlace } from './whyPlace'

  /** `switches`: the switch stands beside the story line, and not in the time row. */
  let { switches }: { switches: boolean } = $props()

  /** Below this width, in px, the story line needs the room of the switch. */
  const NARROW = 640
  /** Below this width, in px, a card needs the headings of both pictures. */
  const TWO_HEADINGS = 1120
  /** The shorter side of the smallest legible picture, px. */
  const LEGIBLE = 210
  /** In the introduction, the pictures have no legend and no cards, so they give up this much more height, px. */
  const LENT_TO_CHART = 130
  /** The height of the legend, px. */
  const LEGEND = 32

  let pictures = $state<ReturnType<typeof Pictures>>()
  let [width, height, stageWidth, stageHeight] = $state([innerWidth, innerHeight, innerWidth, innerHeight])
  const narrow = $derived(stageWidth < (ui.presenting ? 1.4 * NARROW : NARROW))
  /** The story line has an error to show, even if something else has replaced it. */
  const interrupted = $derived(
    run.outage !== null || laterScript.trouble !== null || notices.list.some(({ problem }) => problem),
  )
  const explains = $derived(ui.why !== null && run.welcomed && opening.isShown())
  /** On a projector, the question of a poll is the headline. */
  const tells = $derived(
    interrupted || explains || (ui.parts ? ui.shows('story') : !(ui.presenting && session.poll)),
  )
  const hasSwitch = $derived(switches && ui.shows('switch') && !introduction.chapter && !ui.presenting)

  const repairs = $derived(
    hasChart(run) &&
      !explains &&
      tells &&
      !comparison.compares &&
      (!introduction.chapter || introduction.chapter === 'repair'),
  )
  let belowHeight = $state(0)
  /** A row for the cards that is higher than the legend is no room for the pictures. */
  const room = $derived(
    stageHeight - Math.max(0, belowHeight - LEGEND) + (introduction.chapter ? LENT_TO_CHART : 0),
  )
  const layout = $derived(repairs ? repairLayout(stageWidth, room, ui.presenting, panes.stacks) : null)
  /** The line about the steps of compared runs needs room to wrap. */
  const comparesRepairs = $derived(comparison.compares && comparison.runs.some(hasRepair))
  /** Without a chart, the introduction keeps its row. */
  const fitted = $derived(introduction.chapter && !layout?.chart ? null : layout)

  /** A phone has no room for the card of a step beside the drawer, which has the same explanation. */
  const stepPlace = $derived(media.phone && ui.drawer ? 'hidden' : whyPlace(stageWidth, stageHeight))
  const hasCards = $derived(!introduction.chapter && !explains)
  const isBar = $derived(media.phone || stageWidth < NARROW)
  /** What the map's heading holds. Compared runs have no common heading. */
  const heading = $derived(!hasCards || comparison.compares ? null : isBar ? 'sentence' : 'card')

  /** The introduction explains its symbols itself, and a phone has room for them only in the row of the cards. */
  const hasLegend = $derived(
    ui.shows('legend') && !introduction.chapter && !ui.presenting && !media.phone && !media.flat,
  )

  $effect(() => {
    panes.cramped = Math.min(width, height, Math.max(width, height) / 2) < LEGIBLE
  })

  export function placeAtSelection(): void {
    pictures?.placeAtSelection()
  }
</script>

<section
  class={[
    'stage',
    narrow && 'narrow',
    media.flat && 'flat',
    introduction.chapter && ['introducing', introduction.chapter],
    ui.presenting && 'presenting',
    comparison.compares && 'compares',
    hasSwitch && 'switches',
    explains && ['explains', `why-${stepPlace}`],
    heading && `holds-${heading}`,
    stageWidth < TWO_HEADINGS && 'one-heading',
    !tells && !introduction.chapter && 'silent',
    comparesRepairs && 'compares-repairs',
    fitted && ['repairs', fitted.chart],
  ]}
  style:--story={fitted && `${fitted.height}px`}
  style:--chart={fitted && `${fitted.chartSize}px`}
  bind:clientWidth={stageWidth}
  bind:clientHeight={stageHeight}
  aria-label="Run"
>
  <div class="head">
    {#if explains}<div class="story"><Lazy part={() => import('../why/WhyStory.svelte')} /></div>
    {:else if introduction.chapter}<div class="story" hidden={interrupted}>
        <Introduction />
      </div>{/if}
    {#if !explains && (!introduction.chapter || interrupted)}<div
        class="story"
        hidden={!tells && !(ui.placing && !ui.placing.via)}
      >
        <Story holdsChart={layout?.chart === null} />
      </div>{/if}
    {#if fitted?.chart}<div class="chart"><RepairChart of={run} /></div>{/if}
    {#if hasSwitch}<div class="switch"><PaneSwitch brief={narrow} /></div>{/if}
  </div>
  <div class="tracks" bind:clientWidth={width} bind:clientHeight={height}>
    <Pictures bind:this={pictures} />
  </div>
  {#if explains}<div class="step" hidden={stepPlace === 'hidden'}>
      <Lazy part={() => import('../why/WhyCard.svelte')} />
    </div>{/if}
  <div class="below" bind:clientHeight={belowHeight}>
    {#if hasCards}
      <Cards {heading} {isBar}>
        {#if !ui.tint && (hasLegend || media.phone)}<Legend />{/if}
      </Cards>
    {/if}
    {#if introduction.chapter === 'cut' && run.summary}<Key />{/if}
    {#if ui.tint}
      <Lazy part={() => import('../radioUse/TintLegend.svelte')} quiet tint={ui.tint} />
    {:else if hasLegend && (!hasCards || heading === 'card')}<Legend />{/if}
  </div>
  {#if !run.summary}
    <p class={['opening', opening.still && 'still']} role="status"><span><OpeningRun /></span></p>
  {/if}
  <NoWebSockets />
  <CannotOpen />
</section>

<style>
  .stage {
    --inset: 24px;
    --story: 84px;
    --title: 36px;
    --card-type: min(var(--t1), 16px);
    --card-height: calc(4.35 * var(--card-type));
    --map-width: calc(100% - var(--switch, 0px));
    --card-width: min(var(--map-width), 58em);
    flex: 1;
    min-width: 0;
    min-height: 0;
    position: relative;
    display: grid;
    grid-template: var(--story) minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  .narrow {
    --inset: 16px;
    --story: 88px;
    --title: 26px;
    --title-size: 13px;
  }
  .flat {
    --story: 56px;
    --title: 22px;
    --title-size: 12px;
  }
  .compares-repairs:not(.flat, .explains),
  .explains:where(:not(.flat)) {
    --story: 98px;
  }
  .explains.narrow {
    --story: 124px;
  }
  /* The card of a step has a fixed size, so that the pictures stay in place from step to step. */
  .why-below {
    grid-template-rows: var(--story) minmax(0, 1fr) min(12em, 30%) auto;
  }
  .why-below.narrow {
    grid-template-rows: var(--story) minmax(0, 1fr) min(21em, 42%) auto;
  }
  .step {
    min-height: 0;
    padding: 0 calc(var(--inset) - 8px) 6px;
  }
  .why-beside {
    grid-template-columns: minmax(0, 1fr) clamp(330px, 30%, 28em);
  }
  .why-beside > :is(.head, .below) {
    grid-column: 1 / -1;
  }
  .why-beside .step {
    padding: 4px var(--inset) 6px 0;
  }
  :global(#app) .stage.holds-card {
    --title: var(--card-height);
  }
  :global(#app) .stage.holds-card.flat {
    --title: 44px;
  }
  :global(#app) .stage.holds-sentence {
    --title: 32px;
  }
  .stage:has(:global(.split:not(.upright))) {
    --map-width: 50%;
  }
  /* A ring that has taken the heading's row leaves the card this width. */
  .stage:has(:global([data-pane='overlay'] > .folded)) {
    --map-width: 560px;
  }
  .stage.one-heading {
    --card-width: min(100% - var(--switch, 0px), 58em);
  }
  /* A card or a preview's sentence replaces the headings that it lies on. */
  .stage:has(:global(:is(.said.heading, .heading > .card))) :global(.pane.map > .caption),
  .stage:has(:global(:is(.said.heading, .heading > .card))) :global([data-pane='overlay'] .caption),
  .one-heading:has(:global(.heading > .card)) :global(.split:not(.upright) .caption) {
    visibility: hidden;
  }
  .stage.introducing {
    --story: 104px;
  }
  .introducing.narrow {
    --story: 180px;
  }
  .introducing.narrow.cut {
    --story: 118px;
  }
  .introducing.flat {
    --story: 96px;
  }
  .head {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: 20px;
    min-width: 0;
    padding: 0 var(--inset);
  }
  .narrow .head {
    gap: 4px;
  }
  .story {
    flex: 1;
    align-self: stretch;
    display: flex;
    flex-direction: column;
    justify-content: center;
    min-width: 0;
    container: story / size;
    /* The targets of its buttons reach into the next row. */
    z-index: 1;
  }
  .switch {
    display: flex;
    flex: none;
  }
  .repairs .head {
    position: relative;
    gap: 12px;
    border-bottom: 1px solid var(--line);
  }
  .chart {
    flex: 0 0 var(--chart);
    min-width: 0;
  }
  .repairs.stacked .head {
    flex-direction: column;
    align-items: stretch;
    gap: 0;
  }
  /* Beside the chart there is no room, so the switch is in the row of the pictures' titles. */
  .repairs:is(.beside, .stacked) .switch {
    position: absolute;
    z-index: 5;
    top: calc(100% + max(4px, var(--title) / 2 - 18px));
    right: var(--inset);
  }
  .repairs.switches:is(.beside, .stacked) {
    --switch: 206px;
  }
  .repairs.switches.narrow:is(.beside, .stacked) {
    --switch: 80px;
  }
  /* Only the picture at the upper right leaves room for the switch. */
  .tracks :global(:is(.split:not(.upright) > .pane.map, .split.upright > .pane:not(.map))) {
    --switch: 0px;
  }
  .presenting .chart {
    --t0: 13px;
    --t1: 14px;
  }
  .repairs.narrow:not(.holds-card) .switch {
    top: calc(100% - 6px);
  }
  .tracks {
    display: flex;
    min-height: 0;
    min-width: 0;
  }
  /* Large type can be read from the back of a room. */
  .stage.presenting {
    --scale: 1.6;
    --inset: 28px;
    --story: 120px;
    --title: 40px;
    --title-size: 19px;
    font-size: var(--t1);
    --t0: 19px;
    --t1: 21px;
    --t2: 26px;
    --t3: 34px;
    --t4: 40px;
  }
  .stage.presenting.narrow {
    --inset: 16px;
    --story: 104px;
    --title: 28px;
    --title-size: 15px;
    --t0: 14px;
    --t1: 16px;
    --t2: 19px;
    --t3: 22px;
    --t4: 26px;
  }
  /* The story line is secondary to a lesson's text, since it may still tell the result of the previous step. */
  :global(:is(.learning-above, .text-beside)) .stage.presenting:not(.narrow) {
    --story: 72px;
    --t1: 17px;
    --t4: 20px;
  }
  :global(.text-beside) .stage.presenting {
    padding-top: 1vh;
  }
  :global(.text-beside) .stage.presenting.narrow {
    --title: 34px;
    --title-size: 19px;
    --t4: 19px;
  }
  :global(:is(.learning-above, .text-beside)) .story :global(.story-line > .main) {
    font-weight: 450;
    color: var(--ink-2);
  }
  :global(#app) .stage.silent {
    --story: 0px;
  }
  :global(#app) .stage.silent.switches {
    --story: 48px;
  }
  /* The hint for placing a node gets no row of its own, because the pictures would move under the pointer. */
  .silent .story {
    position: absolute;
    z-index: 6;
    inset: 0 var(--inset) auto;
    height: 52px;
    background: var(--paper);
  }
  /* The heading of a compared run is the title of its pictures. */
  .stage.compares .tracks {
    --title: 0px;
    --caption: none;
  }
  /* The story line stays above, because it may say why the run does not open. */
  .opening {
    position: absolute;
    inset: var(--story) 0 0;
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
    height: 32px;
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
</style>
