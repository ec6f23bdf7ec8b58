<!--
  Shows the story line. Beside a chart, it has three places of fixed size: the event, the current step and the latest
  publication. Otherwise it has the most important statement, and a second line with the state of the layers. Notices and
  hints replace the text about the layers while they last, so they never change the height of the row.
-->
<script lang="ts">
  import { faultSign, type Part } from '../canvas/glyphs'
  import type { Comparing } from '../compare/firstDifference.svelte'
  import RepairChart from '../repair/RepairChart.svelte'
  import { isCounterexample } from '../run/counterexample'
  import { missedBy } from '../run/measures/misses'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Glyph } from '../run/symbols'
  import { bands } from '../state/bands.svelte'
  import { offerCaption } from '../state/captions.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { notices } from '../state/notices.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { optimum } from '../state/optimum.svelte'
  import { ruleStop } from '../state/ruleStop.svelte'
  import { sketches } from '../state/sketches.svelte'
  import { undo, undoes } from '../state/timeActions'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import Announcer from './Announcer.svelte'
  import { undoTitle } from './deeds'
  import { fitSentence } from './fit'
  import MissingParts from './MissingParts.svelte'
  import NobodySubscribes from './NobodySubscribes.svelte'
  import Note from './Note.svelte'
  import Notices from './Notices.svelte'
  import OnDisk from './OnDisk.svelte'
  import Place from './Place.svelte'
  import { belowText, headlineText } from './plainStory'
  import Reconnecting from './Reconnecting.svelte'
  import type { Link, Status, Story } from './scene'
  import Sentence from './Sentence.svelte'
  import { joined } from './status'
  import { stopStory } from './stopStory'
  import { watchStory } from './watch.svelte'

  /** `holdsChart`: the stage has no room for the chart of the repair, which is then behind the step's *More*. */
  let { holdsChart = false }: { holdsChart?: boolean } = $props()

  /** How long the words stay as they are while the pointer rests on one of their buttons. */
  const AIM_MS = 2000
  /** A difference is shown from shortly before it, so that one sees it come, virtual s. */
  const BEFORE_S = 1

  let comparing = $state.raw<Comparing | null>(null)
  const latest = watchStory(() => (comparison.compares ? comparing : null))
  /** The story that is frozen while the pointer is on a button, because changing words would move the button away. */
  let held = $state.raw<Story | null>(null)
  let timer: ReturnType<typeof setTimeout> | undefined
  const stop = $derived(ruleStop.shown)
  const ofStop = $derived(
    stop && stopStory(stop.call, (id) => run.name(id), stop.line, session.owner && run.looksBack),
  )
  const story = $derived(held ?? ofStop ?? latest())
  /** The explanation of an arc replaces the state of the layers. Unless the user asks for it, a warning comes first. */
  const said = $derived.by(() => {
    const ofArc = bands.of(run)?.said
    return ofArc && (ofArc.isAsked || !(ofStop || story?.status.lead)) ? ofArc : null
  })
  /** That a breakpoint has stopped the run matters more than a hint. */
  const hidesNotes = $derived(
    (stop?.line !== undefined || said?.isAsked) && !notices.list.some(({ problem }) => problem),
  )
  const hasVerdict = $derived(run.welcomed && !run.real && isCounterexample(run.scenario))

  offerCaption('story', () => {
    if (!story) return null
    const text = said ? `${said.lead} ${said.text}`.trim() : belowText(story)
    const [above, below] = story.places ? ['', optimum.sentence] : [optimum.sentence, '']
    const title = joined(headlineText(story.main), above)
    return { title, text: joined(text, below), publication: story.main.about?.number }
  })

  /** The air view explains how the flood of the sentence has spread, and why a publication was missed. */
  const leadsToAir = $derived.by(() => {
    if (!run.hasAirTime || ui.drawer === 'flight' || ui.parts) return false
    const about = story?.main.about
    const isFlood = about && sketches.floodOf(run)?.textOf(about)
    return Boolean(isFlood) || run.publications.some((p) => missedBy(p).length)
  })

  /** A lesson or a poll may ask for the optimum, and an optimal route would avoid a hidden fault. */
  const hasOptimum = $derived(
    story?.main.hasCost && ui.lesson === null && !session.poll && !run.hunting && !run.real,
  )

  /** The metrics say where the missed deliveries stopped, except those of the warm-up. */
  const leadsToCauses = $derived(
    !(ui.parts || ui.presenting || run.real || run.hunting) &&
      comparison.runs.some(({ state }) => state?.recovery.has_misses),
  )

  /** If there are other branches, the last step that can be undone may be the fork, which is no command. */
  const undone = $derived(
    run.state?.undoable === 1 && session.branches.others.length ? undefined : run.events.at(-1),
  )

  /** The warnings stay mounted, so that they can withdraw their notice. */
  let hasWarned = false
  const warns = $derived(
    (hasWarned ||=
      Boolean(run.state?.stop?.form) || comparison.runs.some(({ state }) => state?.warnings.length)),
  )

  /** A failure and a loss have the signs that they have on the map. */
  const signOf = (symbol: Glyph = 'cross'): Glyph | Part[] =>
    symbol === 'cross' || symbol === 'loss' ? faultSign(symbol === 'loss' ? 'lossy' : 'failed', 7.5) : symbol

  /** Lets the frozen story change again. */
  function release(): void {
    clearTimeout(timer)
    held = null
  }

  /** Freezes the story for a moment while the pointer moves over one of its buttons. */
  function aim({ target, movementX, movementY }: PointerEvent): void {
    if (!movementX && !movementY) return
    if (!(target instanceof Element) || !target.closest('button')) return release()
    held = story
    clearTimeout(timer)
    timer = setTimeout(release, AIM_MS)
  }

  /** Follows a link of the story: opens *Why?*, or seeks a time. */
  function follow(link: Link | undefined): void {
    if (!link) return
    if ('run' in link) return link.run()
    if ('publication' in link) {
      comparison.inspect(run)
      ui.why = link.publication
    } else session.seek('t' in link ? link.t - BEFORE_S : null)
  }
</script>

<!-- A click on a timer or a publication opens another view, so the form closes the panel. -->
{#snippet chart()}<form method="dialog" style:width="100%"><RepairChart of={run} /></form>{/snippet}

{#snippet headline({ words, verdict }: Story['main'])}
  <Sentence {words} />{#if verdict}{' '}<span class={verdict.tone} data-verdict={verdict.tone}>
      <Sentence words={[verdict.caveat ? verdict.text.slice(0, -1) : verdict.text]} />
    </span>{/if}{#if verdict?.caveat}{' '}<small>{verdict.caveat}.</small>{/if}
{/snippet}

{#snippet optimumLink(isRepeated: boolean)}
  {' '}{#if isRepeated}{optimum.sentence}{:else}
    <Lazy part={() => import('./OptimumLink.svelte')} quiet about={story?.main.about} />
  {/if}
{/snippet}

{#snippet causes()}
  {#if leadsToCauses}
    <button class="link" title="Where the missed deliveries stopped" onclick={() => ui.openDrawer('metrics')}>
      Causes
    </button>
  {/if}
{/snippet}

{#snippet note({ glyph, lead, text, details, link }: Status, testid: string)}
  {const more = $derived(holdsChart && testid === 'status' ? chart : undefined)}
  {const tail = $derived(hasOptimum && testid === 'deliveries' ? optimumLink : undefined)}
  <Note glyph={story?.places ? null : glyph} {details} {tail} {more} data-testid={testid}>
    {#if lead && !story?.places}<b class={{ amber: !comparison.compares }}>{lead}</b>{/if}
    {text}
    {#snippet actions()}
      {#if link}<button class="link" onclick={() => follow(link)}>{link.label}</button>{/if}
      {#if testid === 'deliveries'}{@render causes()}{/if}
    {/snippet}
  </Note>
{/snippet}

{#snippet buttons()}
  {#if story?.past}
    <span class="past" data-testid="moment">
      <span class={{ optional: session.owner }}>{story.past}</span>
      {#if session.owner}<button class="link" onclick={() => session.seek(null)}>Back to now</button>{/if}
    </span>
  {/if}
  {#if story?.places && story.main.link}
    <button class="link offer" onclick={() => follow(story.main.link)}>{story.main.link.label}</button>
  {/if}
  {#if !story?.places?.publication}{@render causes()}{/if}
  {#if leadsToAir}
    <button class="link" onclick={() => ui.openDrawer('flight')}>Air view</button>
  {/if}
  {#if session.owner && run.live && !run.real && !run.looksBack && undoes() === 'command'}
    <button class="link" title={undoTitle(undone, (id) => run.name(id))} onclick={() => void undo()}>
      Undo
    </button>
  {/if}
  {#if warns}<Lazy part={() => import('./Warnings.svelte')} quiet announces={!hasVerdict} />{/if}
{/snippet}

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
<div
  class={[
    'story-line',
    ui.presenting && 'large',
    story?.places && 'places',
    story?.main.symbol && 'faulty',
    run.summary?.stopwatch.kind,
  ]}
  role="group"
  aria-label="What happened"
  data-testid="story"
  data-phase={run.summary?.stopwatch.phase ?? ''}
  data-topic={run.headline?.topic}
  data-command={story?.main.deeds?.at(-1)?.events[0].do}
  onpointermove={aim}
  onpointerleave={release}
  onclick={release}
>
  {#if story?.main.symbol}
    <p class="main fixed" title={headlineText(story.main)}>
      <span class="symbol"><GlyphIcon name={signOf(story.main.symbol)} size={16} /></span>
      <span class="words" data-testid="sentence">{@render headline(story.main)}</span>
    </p>
  {:else}
    <p class="main" {@attach fitSentence}>
      {#if story}
        <span data-testid="sentence">{@render headline(story.main)}</span>
        {#if hasOptimum}{@render optimumLink(false)}{/if}
        {#if story.main.link}
          <button onclick={() => follow(story.main.link)}>{story.main.link.label}</button>
        {/if}
      {:else if run.outage}The server has not accepted the connection yet.{/if}
    </p>
  {/if}
  <!-- The notes and buttons stay mounted when a fault changes the layout, because they have a state and the focus. -->
  <Place name="step" of={story?.places ? story.status : null}>
    <div class="second">
      <!-- Only the first note is visible. -->
      <div class="notes" role="status" aria-atomic="false" hidden={hidesNotes}>
        <Reconnecting />
        <MissingParts />
        <Notices />
        <OnDisk />
        {#if hasVerdict}{#key run.session}<Lazy
              part={() => import('./Counterexample.svelte')}
              quiet
            />{/key}{/if}
        {#if ui.lesson === null && !run.looksBack && !story?.places}<NobodySubscribes />{/if}
      </div>
      {#if said}
        <Note details={said.details} data-testid="arc-said">
          <b class={{ amber: said.isAmber }}>{said.lead}</b>
          {said.text}
        </Note>
      {:else if story}
        {@render note(story.status, comparison.compares ? 'first-difference' : 'status')}
      {/if}
    </div>
    {#snippet actions()}{@render buttons()}{/snippet}
  </Place>
  {#if story?.places?.publication}
    <Place name="publication" of={story.places.publication}>
      <div class="second">{@render note(story.places.publication, 'deliveries')}</div>
    </Place>
  {/if}
</div>
{#if comparison.compares}<Lazy
    part={() => import('../compare/WatchDifference.svelte')}
    quiet
    tell={(now) => (comparing = now)}
  />{/if}
<Announcer story={latest()} />

<style>
  .story-line {
    --sentence: 22px;
    --least-lines: 2;
    --lines: 2;
    height: 100%;
    min-width: 0;
    padding-top: 12px;
    font-size: 14px;
    line-height: 20px;
    color: var(--ink-2);
  }
  .main {
    position: relative;
    min-height: 1lh;
    /* The buttons of the second line reach up to 4 px above it. */
    padding-bottom: max(0.18em, 4px);
    font-size: var(--sentence);
    font-weight: 620;
    line-height: 1.25;
    letter-spacing: -0.015em;
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  .main :global(button) {
    color: var(--sub);
    font-weight: 600;
    white-space: nowrap;
    text-decoration: underline 1.5px;
    text-underline-offset: 0.16em;
  }
  .main :global(button:hover) {
    color: var(--ink);
  }
  .second {
    display: flex;
    align-items: flex-start;
    gap: 0.7em;
    min-width: 0;
  }
  .notes {
    display: flex;
    gap: inherit;
    min-width: 0;
  }
  /* A button without a note follows the state. */
  .notes:not(:has(:global(.note))) {
    flex: none;
    order: 1;
  }
  .notes:has(:global(.note)) > :global(.offer),
  .notes > :global(.note ~ .note),
  .notes:not([hidden]):has(:global(.note)) + :global(.note) {
    display: none;
  }
  /* The padding makes a target of 24 px. */
  .story-line :global(.link) {
    flex: none;
    min-width: 24px;
    margin-block: -3px;
    padding-block: 3px;
  }
  .story-line :global(.offer) {
    color: var(--sub);
    font-weight: 600;
  }
  .past {
    display: flex;
    align-items: flex-start;
    flex: none;
    gap: 0.7em;
    color: var(--ink-3);
  }
  @container story (max-width: 520px) {
    .past .optional {
      position: absolute;
      clip-path: inset(50%);
    }
  }
  @container story (max-width: 700px) {
    .story-line {
      --sentence: 18px;
      --least-lines: 1;
      padding-top: 7px;
      font-size: 13px;
      line-height: 17px;
    }
  }
  @container story (max-width: 480px) {
    .story-line {
      --sentence: 17px;
      padding-top: 8px;
      font-size: 12px;
      line-height: 16px;
    }
    .story-line :global(.link) {
      margin-block: -4px;
      padding-block: 4px;
    }
    .second :global(.offer) {
      max-width: 8em;
    }
  }
  /* A finger gets a target of 44 px. Where two rows of buttons meet, the upper targets reach up and the lower ones down. */
  @media (max-width: 640px), (pointer: coarse) {
    .story-line :global(:is(.link, .main button):not(dialog *)) {
      position: relative;
      min-width: 36px;
    }
    .story-line :global(:is(.link, .main button):not(dialog *)::after) {
      content: '';
      position: absolute;
      inset: var(--reach, 4px -4px auto);
      height: 44px;
    }
    .main,
    .places :global(.step > .actions) {
      --reach: auto -4px 0;
    }
  }
  @container story (max-height: 100px) {
    .places :global(.step) {
      --reach: auto -4px 0;
    }
  }
  @container story (max-height: 60px) {
    .story-line {
      --sentence: 17px;
      --least-lines: 1;
      padding-top: 4px;
      font-size: 12px;
      line-height: 15px;
    }
  }
  .story-line.large {
    --sentence: var(--t4);
    --least-lines: 1;
    font-size: var(--t1);
    line-height: calc(1.3 * var(--t1));
  }
  /* After a fault, the size of the type depends on the room, and never on the words. */
  .story-line.faulty {
    --indent: calc(var(--sentence) + 0.7em);
    --lines: 1;
    display: flex;
    flex-direction: column;
    padding-top: 4px;
  }
  .fixed {
    display: flex;
    align-items: center;
    flex: none;
    height: 2lh;
    padding: 0;
    line-height: 1.14;
  }
  .fixed .symbol {
    display: grid;
    place-items: center;
    flex: none;
    width: 1em;
    height: 1em;
    margin-right: 10px;
  }
  .fixed .symbol :global(svg) {
    width: 1.1em;
    height: 1.1em;
  }
  .fixed .words {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    /* The lines are so close that descenders would be cut off. */
    padding-bottom: 0.1em;
    overflow: hidden;
    font-variant-numeric: tabular-nums;
  }
  .wrong {
    color: var(--wrong-ink);
  }
  .correct {
    color: var(--legit);
  }
  .places :is(.wrong, .correct),
  small {
    white-space: nowrap;
  }
  small {
    color: var(--ink-2);
    font-size: max(12px, 0.64em);
    font-weight: 450;
    letter-spacing: 0;
  }
  @container story (min-width: 701px) {
    .faulty:not(.places) .second {
      padding-left: var(--indent);
    }
  }
  @container story (min-width: 701px) and (max-width: 1000px) {
    .faulty:not(.places, .large) {
      --sentence: 19px;
    }
  }
  @container story (min-height: 96px) {
    .faulty:not(.places, .large) {
      --lines: 2;
    }
  }
  .story-line.places {
    --sentence: 21px;
    --apart: 5px;
    --step-lines: 1;
    --publication-lines: 2;
    padding-top: 0;
    font-size: 14px;
    line-height: 19px;
  }
  @container story (max-width: 560px) {
    .story-line.places {
      --sentence: 17px;
      --step-lines: 2;
      --apart: 3px;
      padding-top: 4px;
      font-size: 13px;
      line-height: 17px;
    }
  }
  /* The old entries of an unsubscription need a second line. */
  @container story (min-width: 561px) and (min-height: 101px) {
    .story-line.places.subscription:not(.large) {
      --sentence: 18px;
      --step-lines: 2;
      --apart: 3px;
      font-size: 13px;
      line-height: 18px;
    }
  }
  /* The buttons of a title grow upwards, and those of the text downwards, so that they do not overlap. */
  @container story (min-height: 101px) {
    .places :global(.actions .link) {
      margin-block: calc(1lh - 24px) 0;
      padding-block: calc(24px - 1lh) 0;
    }
    .places .second :global(.link:not(dialog *)) {
      margin-block: 0 calc(1lh - 24px);
      padding-block: 0 calc(24px - 1lh);
    }
    .places .fixed {
      margin-bottom: 3px;
    }
  }
  @container story (max-width: 560px) and (min-height: 168px) {
    .story-line.places.subscription:not(.large) {
      --step-lines: 3;
      --publication-lines: 2;
    }
    .story-line.places:not(.large) {
      --publication-lines: 3;
    }
  }
  @container story (max-width: 380px) {
    .story-line.places {
      --sentence: 16px;
      font-size: 12px;
      line-height: 16px;
    }
  }
  @container story (min-height: 190px) {
    .story-line.places.large {
      --sentence: 25px;
      --step-lines: 2;
      padding-top: 5px;
      font-size: 17px;
      line-height: 22px;
    }
  }
  @container story (max-height: 100px) {
    .story-line.places {
      --sentence: 16px;
      --step-lines: 1;
      --publication-lines: 1;
      --apart: 7px;
      padding-top: 2px;
      font-size: 12px;
      line-height: 17px;
    }
  }
  @container story (max-height: 100px) and (min-width: 481px) {
    .places .fixed {
      height: 1lh;
    }
    .places .fixed .words {
      -webkit-line-clamp: 1;
      line-clamp: 1;
    }
  }
  @container story (max-height: 60px) {
    .faulty:not(.places) .fixed {
      --sentence: 14px;
    }
  }
  .faulty.large:not(.places) {
    --sentence: var(--t2);
  }
</style>
