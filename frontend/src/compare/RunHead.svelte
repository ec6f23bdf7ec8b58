<!--
  Shows the title of a compared run above its map, with its battery life or the transmissions that the publication took.
  After a fault, the title shrinks to one line, and the chart of the run's repair follows.
-->
<script lang="ts">
  import { untrack } from 'svelte'
  import { protocolColors } from '../canvas/protocolColors'
  import { theme } from '../util/theme.svelte'
  import { hasRepair } from '../repair/hasRepair'
  import { deliveriesOf, missesText, originOf } from '../repair/misses'
  import RepairChart from '../repair/RepairChart.svelte'
  import Icon from '../ui/Icon.svelte'
  import { capitalise, count } from '../util/format'
  import { media } from '../util/media.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { isTraced, outcomeOf, soFar } from '../run/measures/outcome'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Run } from '../run/run.svelte'
  import { offerCaption } from '../state/captions.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { comparable } from './known'
  import { headlineOf } from '../run/measures/headlineWords'
  import { latestFigures } from './latestFigures.svelte'
  import { lifeFigureOf } from './lifeFigure'
  import { newsOf } from './news'
  import { shownNumber, shownPublication } from './shownPublication'

  let { of }: { of: Run } = $props()

  const title = $derived(comparison.titleOf(of))
  const names = $derived(comparison.runs.map(({ protocol }) => protocol?.name ?? ''))
  const color = $derived(protocolColors(names, theme.name)[comparison.runs.indexOf(of)])
  const number = $derived(shownNumber())
  const publication = $derived(shownPublication(of))
  const sent = $derived(of.state?.transmissions ?? 0)
  const behind = $derived(comparison.behind.includes(of))
  /** The transmissions of that publication, or of all messages if there is none yet. Undefined if this run cannot tell. */
  const figure = $derived(
    number === undefined ? sent : publication && isTraced(publication) ? publication.messages : undefined,
  )
  const life = $derived(lifeFigureOf(latestFigures(), comparison.runs.indexOf(of)))
  /** Why the server refuses this run's socket. The first run's reason is in the banner. */
  const refusal = $derived(of !== run && of.link.state === 'waiting' ? capitalise(of.link.reason) : '')
  /** Why the run has stopped, or what it could not do. */
  const problem = $derived(
    comparison.stopOf(of)?.reason ||
      refusal ||
      of.scenario?.events?.findLast((event) => event.do === 'note' && (event.t ?? 0) <= run.present)?.text,
  )

  const roomy = $derived(comparison.runs.length === 2 && !media.compact && !ui.presenting)
  const sameParts = $derived(
    comparison.runs.every((one) => one.summary?.parts.length === of.summary?.parts.length),
  )
  const deliveries = $derived(publication && comparable(publication, comparison.runs.map(shownPublication)))
  const isAfterFault = $derived(comparison.runs.some(hasRepair) && !run.hunting)
  const charged = $derived(isAfterFault && !life ? deliveriesOf(of) : null)

  /** The least width of a chart with its margins, px. A phone's maps leave no height for charts. */
  const CHART_WIDTH = 300
  /** From this width on, the misses fit beside the title, px. */
  const ONE_LINE = 680
  /** From this width on, a line has room for the time of the last miss, or for what a count is of, px. */
  const WORDY = 470
  /** From this width on, one line has room for both, px. */
  const BOTH = 860
  let width = $state(0)
  const hasChart = $derived(isAfterFault && !media.phone && !media.flat && width >= CHART_WIDTH)
  const sinceFault = $derived(hasChart ? charged : null)
  /**
   * The story says how far the repair is, and the line of the title counts the misses. Subscribers that this run has cut
   * off are no misses, so they remain news.
   */
  const otherNews = $derived(
    newsOf(
      of.headline && !['wrong', 'missed'].includes(of.headline.topic) ? headlineOf(of.headline.facts) : null,
      deliveries === publication ? undefined : deliveries,
      false,
      sameParts,
    ),
  )

  /** After a fault, a header without a chart and a saved picture have the chart's count of misses too. */
  const news = $derived(
    charged && (charged.lastMissed || of.headline?.topic === 'missed')
      ? [otherNews, charged.lastMissed && missesText(charged, originOf(of), true)].filter(Boolean).join(' · ')
      : life?.doubt || newsOf(of.headline && headlineOf(of.headline.facts), deliveries, roomy, sameParts),
  )

  const value = $derived(life?.value ?? (figure === undefined ? '–' : count(figure)))
  const label = $derived(
    life?.label ?? soFar(figure === 1 ? 'transmission' : 'transmissions', publication?.final ?? false),
  )
  /** What the transmissions are of. The misses beside them count all publications since the fault. */
  const scope = $derived(life ? '' : number === undefined ? ', in all' : ' for this publication')
  const reach = $derived.by(() => {
    const outcome = publication?.final && outcomeOf(publication)
    return outcome ? `, which reached ${count(outcome.arrived)} of ${count(outcome.expected)}` : ''
  })
  offerCaption(
    untrack(() => of),
    () => ({
      title,
      text: [behind ? 'catching up' : `${value} ${label}${scope}`, problem, news].filter(Boolean).join(' · '),
    }),
  )

  function askWhy(): void {
    const asked = charged?.lastMissed?.number ?? publication?.number ?? null
    comparison.inspect(of)
    ui.why = asked
  }

  /** Removes this run from the comparison. */
  function remove(): void {
    void session.compare(session.compared.filter(({ id }) => id !== of.session).map(({ variant }) => variant))
  }
</script>

{#snippet name()}
  <h2
    style:color
    title={of.protocol?.summary}
    class={[of === comparison.inspected && !ui.presenting && 'inspected']}
  >
    {title}
  </h2>
  {#if of !== run && session.owner && comparison.runs.length > 2}
    <button class="icon" aria-label="Stop comparing with {title}" onclick={remove}>
      <Icon name="close" small />
    </button>
  {/if}
{/snippet}

<div bind:clientWidth={width}></div>
{#if sinceFault}
  <div class={['line', width < ONE_LINE && 'stacked']} data-testid="compared">
    <div class="flex-row">{@render name()}</div>
    <p class="told">
      {#if problem}<span class="amber ellipsis" title={problem}>{problem}</span>
      {:else}
        {const text = $derived(
          otherNews && !sinceFault.lastMissed
            ? ''
            : missesText(sinceFault, originOf(of), width < (width >= ONE_LINE && reach ? BOTH : WORDY)),
        )}
        {#if otherNews}<span class="amber" data-testid="news">{otherNews}</span>{/if}
        {#if otherNews && text}·{/if}
        <span class="ellipsis" title={text}>{text}</span>
      {/if}
      {#if sinceFault.lastMissed}<button class="link" onclick={askWhy}>Why?</button>{/if}
    </p>
    <p class="cost help" title="{value} {label}{scope}{reach}">
      {#if behind}catching up{:else}<b>{value}</b> {label}{width < WORDY ? '' : scope + reach}{/if}
      {#if publication && !behind && !sinceFault.lastMissed}<button class="link" onclick={askWhy}>
          Why?
        </button>{/if}
    </p>
  </div>
{:else}
  <header class={[ui.presenting && 'large']} data-testid="compared">
    <div class="who">
      <div class="title">
        {@render name()}
        {#if publication && life}<button class="link" onclick={askWhy}>Why?</button>{/if}
      </div>
      {#if problem}<p class="amber">{problem}</p>{/if}
      {#if news || (!roomy && !problem)}
        <p class={['amber', !roomy && 'brief']} data-testid="news">{news}</p>
      {:else if !problem}
        <p class="mute">{life?.mean ?? of.protocol?.summary ?? ''}</p>
      {/if}
    </div>
    <p class={['figure', life && 'life']}>
      {#if behind}
        <b aria-hidden="true">…</b>
        <span>catching up</span>
      {:else}
        <b>{value}</b>
        <span>{label}{width >= WORDY || (media.phone && width >= CHART_WIDTH) ? scope : ''}</span>
        {#if publication && !life}<button class="link" onclick={askWhy}>Why?</button>{/if}
      {/if}
    </p>
  </header>
{/if}
{#if hasChart}<div class="chart"><RepairChart {of} among={comparison.runs} /></div>{/if}

<style>
  header {
    display: flex;
    justify-content: space-between;
    gap: 16px;
    min-height: 60px;
    padding: 4px var(--inset) 0;
    flex: none;
    min-width: 0;
  }
  .line {
    flex: none;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    column-gap: 12px;
    padding: 8px var(--inset) 4px;
    white-space: nowrap;
  }
  .line h2 {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .line .flex-row {
    min-width: 0;
    min-height: 24px;
  }
  .told {
    display: flex;
    gap: 0.3em;
    min-height: 1.42em;
    color: var(--ink-2);
  }
  .cost {
    text-align: right;
  }
  .stacked {
    grid-template-columns: minmax(0, 1fr) auto;
  }
  .stacked .told {
    grid-area: 2 / 1 / auto / -1;
  }
  .chart {
    flex: none;
    padding: 0 var(--inset);
  }
  /* The maps need the height for their names. */
  @media (max-height: 760px) {
    .chart {
      --low-chart: 107px;
    }
  }
  .who {
    min-width: 0;
    position: relative;
  }
  .title {
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: 24px;
  }
  .icon {
    /* It lies above the touch targets of the story's buttons. */
    position: relative;
    z-index: 2;
    width: 24px;
    height: 24px;
  }
  h2 {
    font-size: var(--name, 16px);
    font-weight: 650;
    letter-spacing: -0.015em;
    line-height: 1.2;
    overflow-wrap: anywhere;
  }
  .inspected {
    text-decoration: underline 2px;
    text-underline-offset: 3px;
  }
  /* The line is kept while it is empty, so that the maps stay level. */
  .brief {
    min-height: 1.2em;
    line-height: 1.2;
    font-weight: 650;
  }
  .who p {
    text-wrap: pretty;
  }
  .figure {
    text-align: right;
    flex: none;
    color: var(--ink-2);
  }
  .figure b {
    display: block;
    color: var(--ink);
    font-size: clamp(32px, var(--figure, 32px), var(--t6));
    font-weight: 700;
    letter-spacing: -0.03em;
    line-height: 1;
  }
  .life {
    flex: 0 1 auto;
    font-size: var(--t0);
  }
  .life b {
    --figure: 4vw;
    --t6: 32px;
    white-space: nowrap;
  }
  .large .life b {
    --t6: 64px;
  }
  .title .link {
    margin-left: 6px;
  }
  .large {
    --figure: 7vw;
    --t6: 104px;
    --name: clamp(19px, 3vw, 40px);
  }
  @media (max-width: 640px) {
    header {
      min-height: 44px;
      padding: 4px 14px 0;
    }
    .figure:not(.life) {
      display: flex;
      align-items: baseline;
      gap: 6px;
    }
    .figure:not(.life) span {
      max-width: 9.5em;
      font-size: var(--t0);
      line-height: 1.15;
      text-align: left;
    }
    .brief {
      font-size: var(--t0);
    }
    .figure b {
      font-size: 24px;
    }
  }
</style>
