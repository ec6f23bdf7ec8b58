<!-- Lays out the whole web UI, and handles its global keys and dropped files. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { leadAudience } from '../state/audience.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { embedding, showsPanel } from '../util/embedding'
  import { expose } from '../state/hook'
  import { introduction } from '../state/introduction.svelte'
  import { later } from '../util/later'
  import { keepFocus } from './keepFocus'
  import { isPaletteKey, pressKey } from '../palette/keys'
  import { media } from '../util/media.svelte'
  import { showsRun } from '../palette/timeCommands'
  import { notices } from '../state/notices.svelte'
  import { opening } from '../state/open.svelte'
  import { isCounterexample } from '../run/counterexample'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { followPresenter } from '../state/shownView.svelte'
  import { sweepPage } from '../state/sweepPage.svelte'
  import { takeEditedRun } from '../state/editedRun'
  import { ui } from '../state/openPanels.svelte'
  import { panelKeeps } from '../state/panelKeys'
  import { startNavigation, tabTitle } from '../state/navigation.svelte'
  import { optimum } from '../state/optimum.svelte'
  import { picked } from '../state/picked.svelte'
  import { panes } from '../structure/panes.svelte'
  import PaneSwitch from '../structure/PaneSwitch.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import Stage from '../stage/Stage.svelte'
  import SharedMoment from '../story/SharedMoment.svelte'
  import Timeline from '../playback/Timeline.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import Column from './Column.svelte'
  import TopBar from './TopBar.svelte'
  import { uncoverPoll } from './uncoverPoll'

  /** A build without a server leaves the sweep view out, because sweeps need a server. */
  const loadSweep =
    import.meta.env.MODE === 'page'
      ? () => Promise.reject(new Error('sweeps need a Ringcast server'))
      : () => import('../sweep/panels/Sweep.svelte')

  let stage = $state<ReturnType<typeof Stage>>()
  let dragging = $state(0)
  /** On a wide projector, a step's only picture gets the whole height. The drawer and the layers would leave the text no room. */
  const textBeside = $derived(
    ui.presenting &&
      ui.parts !== null &&
      !media.compact &&
      !ui.source?.editing &&
      !(ui.shows('map') && ui.shows('ring')) &&
      !ui.shows('messages') &&
      !ui.shows('layers'),
  )
  /**
   * The layout class for a lesson or poll; null if there is none. An exercise's editor needs the height, also on a
   * projector.
   */
  const column = $derived.by(() => {
    if (!showsRun() || !(ui.lesson || session.poll || session.followedStep)) return null
    if (ui.presenting && !textBeside && !(ui.lesson && ui.source?.editing)) return 'learning-above'
    return media.compact && !media.flat ? 'learning-below' : 'learning'
  })
  /** A lesson needs the width for its pictures, so its code stands below them. */
  const codeBelow = $derived(column === 'learning' && !ui.source?.editing && !media.compact)
  const hasTimeRow = $derived.by(() => {
    if (!showsPanel('timeline') || introduction.chapter) return false
    if (ui.presenting) return ui.timelineOpen && (ui.shows('time') || ui.shows('layers'))
    // A phone needs the room for the poll.
    return ui.source !== null || (ui.shows('time') && !(media.compact && session.poll))
  })

  // Asking for code closes a drawer that would hide it.
  $effect.pre(() => {
    if (ui.source && untrack(() => ui.hidesCode)) ui.drawer = null
  })

  comparison.start()
  session.onError = (problem, attempt = '') => notices.showError('That was refused', problem, { attempt })
  session.onLed = (id) => opening.follow(id)
  $effect(() => {
    const { loss } = session.ownVote
    if (!loss) return undefined
    const problem = { path: '', value: '', allowed: '', message: loss.message }
    const id = untrack(() => notices.showError(loss.title, problem, { lasts: true }))
    return () => notices.dismiss(id)
  })
  opening.watch()
  leadAudience()
  startNavigation()
  followPresenter(() => panes.cramped)

  onMount(expose)

  // A reload runs no code by itself.
  let editedRun = embedding ? null : takeEditedRun()
  if (editedRun) introduction.end() // it would hide the offer below
  $effect(() => {
    const kept = run.welcomed && editedRun
    if (!kept) return
    editedRun = null
    const resume = async (): Promise<void> =>
      (await later(() => import('../code/edit/trial.svelte'))).trial.resume(kept)
    if (!run.edited)
      untrack(() =>
        notices.showWithRun(
          'The reload has ended the run of your code',
          'This run uses a built-in protocol.',
          {
            label: 'Run my code again',
            run: () => void resume(),
          },
        ),
      )
  })

  // Why? and Learn would hide a new poll. Without a run, there is nothing to explain.
  const asked = $derived(ui.asking || session.poll?.id)
  $effect(() => {
    if (asked || opening.obstacle) ui.why = null
    if (asked && untrack(() => ui.lesson === 'all')) ui.lesson = null
  })

  /** The id of the poll that this viewer can answer. */
  const toAnswer = $derived(!session.owner && !session.poll?.result && session.poll?.id)
  $effect(() => {
    if (!toAnswer) return
    untrack(uncoverPoll)
    untrack(focusView)
  })

  const focusView = keepFocus(() => {
    if (sweepPage.sweep) return 'main.sweep'
    if (ui.why !== null) return '#why'
    if (ui.lesson === 'all') return 'main.learn'
    if (toAnswer) return '[data-poll]'
    if (ui.lesson !== null) return 'aside.lessons'
    return introduction.chapter && '#next-step'
  })
  const view = $derived([sweepPage.sweep && `sweep ${sweepPage.sweep.id}`, ui.why, ui.lesson].join())
  let viewBefore = untrack(() => view)
  $effect(() => {
    if (view === viewBefore) return
    viewBefore = view
    untrack(focusView)
  })

  const typing = (target: EventTarget | null): boolean =>
    target instanceof HTMLElement &&
    target.closest('input:not([type=radio]), select, textarea, [contenteditable=true]') !== null

  /** The focus came by a click, not by keys: then Space pauses instead of clicking again. */
  let clicked = false

  /** Handles keyboard shortcuts, unless the key belongs to a text field, an open panel or a focused button. */
  function key(e: KeyboardEvent): void {
    if (e.altKey || e.defaultPrevented) return
    if (e.key === 'Escape') return escape()
    if (typing(e.target) && !isPaletteKey(e)) return
    // The palette opens above any panel, and collects the letters that are typed while it loads.
    if (!ui.palette && !isPaletteKey(e) && e.key !== '/' && panelKeeps(e)) return
    const button =
      e.target instanceof HTMLElement &&
      e.target.closest<HTMLElement>('button, a, [role=menuitem], [type=radio]')
    if (button && (e.key === 'Enter' || (e.key === ' ' && !clicked))) return
    if (button && e.key === ' ') button.blur()
    if (pressKey(e)) e.preventDefault()
  }

  /** Closes the topmost dialog, mode, selection or panel. */
  function escape(): void {
    if (ui.palette) ui.closePalette()
    else if (ui.code) ui.code = null
    else if (ui.placing) ui.placing = null
    else if (ui.asking) ui.asking = false
    else if (ui.keys) ui.keys = false
    else if (ui.why !== null) ui.why = null
    else if (introduction.chapter && !sweepPage.sweep) introduction.end()
    else if (picked.message) picked.releaseMessage()
    else if (optimum.bands) optimum.hide()
    else if (ui.drawer === 'selection') ui.drawer = null
    else if (comparison.inspected.selection || run.selection) comparison.select(null)
    else if (ui.drawer) ui.drawer = null
    else if (ui.source && !(ui.source.editing && ui.lesson)) ui.source = null
    else ui.present(false)
  }

  /**
   * Handles the end of full screen, where the browser takes Escape for itself. If the key was meant for a dialog, Present
   * goes on in the window.
   */
  function leftFullScreen(): void {
    if (ui.presenting && (ui.palette || ui.code || ui.asking || ui.keys)) escape()
    else ui.present(false)
  }

  /** While a node is being placed, Enter puts it beside the selected one. A lifted node handles Enter itself. */
  function placeByKey(e: KeyboardEvent): void {
    if (e.key !== ' ') clicked = false
    if (e.key !== 'Enter' || !ui.placing || ui.placing.do === 'move-node' || typing(e.target)) return
    if (panelKeeps(e)) return
    e.preventDefault()
    e.stopPropagation()
    stage?.placeAtSelection()
  }

  /** Returns whether a drag carries files. */
  const files = (e: DragEvent): boolean => e.dataTransfer?.types.includes('Files') ?? false

  /** Opens a file that was dropped on the window. */
  function dropped(e: DragEvent): void {
    dragging = 0
    const file = e.dataTransfer?.files[0]
    if (!file) return
    e.preventDefault()
    if (sweepPage.sweep) return
    introduction.end() // it hides the set-up panel
    ui.drawing = null
    ui.setup = 'network'
    later(() => import('../state/upload.svelte')).then(
      ({ upload }) => upload.read(file),
      () => undefined, // the set-up panel says that it could not be loaded
    )
  }
</script>

<svelte:window onkeydown={key} onkeydowncapture={placeByKey} onpointerdowncapture={() => (clicked = true)} />
<svelte:document
  onfullscreenchange={() => document.fullscreenElement || leftFullScreen()}
  ondragenter={(e) => files(e) && dragging++}
  ondragleave={(e) => files(e) && (dragging = Math.max(0, dragging - 1))}
  ondragover={(e) => files(e) && e.preventDefault()}
  ondrop={dropped}
/>
<svelte:head>
  <title>{tabTitle()}</title>
</svelte:head>

{#snippet emptyBar(yet: boolean)}<header><NotLoaded {yet} /></header>{/snippet}

<div
  class={[
    'page',
    column,
    textBeside && 'text-beside',
    media.flat && 'flat',
    embedding && 'embedded',
    ui.presenting && 'presenting',
  ]}
>
  {#if !ui.presenting}
    {#if embedding}
      <Lazy part={() => import('./EmbedBar.svelte')} instead={emptyBar} />
    {:else if run.real}
      <Lazy part={() => import('./TestbedBar.svelte')} instead={emptyBar} />
    {:else}<TopBar />{/if}
  {/if}
  {#if sweepPage.sweep}
    <Lazy part={loadSweep} id={sweepPage.sweep.id} />
  {:else if ui.lesson === 'all' && ui.why === null}
    <Lazy part={() => import('../learn/Learn.svelte')} />
  {:else}
    {#if column}
      <Column />
    {/if}
    <main class={['work', ui.hidesCode && 'with-drawer']}>
      <div class="split">
        {#if ui.source}
          {#key ui.why === null}<Lazy
              part={() => import('../code/CodeView.svelte')}
              below={codeBelow}
            />{/key}
        {/if}
        <div class="middle">
          {#if run.welcomed && run.state?.hunt}
            <Lazy part={() => import('../classroom/HuntBar.svelte')} />
          {/if}
          <!-- A counterexample's note names its own moment. -->
          {#if run.welcomed && (session.moment?.question || !(embedding || isCounterexample(run.scenario)))}<SharedMoment
            />{/if}
          <Stage bind:this={stage} switches={!(media.phone && hasTimeRow)} />
        </div>
      </div>
      {#if ui.drawer}
        <div class="drawer">
          <Lazy part={() => import('../inspector/Drawer.svelte')} />
        </div>
      {/if}
      {#if dragging > 0}<div class="dropping">Drop a network or scenario file to open it</div>{/if}
    </main>
    {#if hasTimeRow}<Timeline>
        {#if ui.shows('switch') && !ui.presenting}<PaneSwitch brief />{/if}
      </Timeline>{/if}
  {/if}
  {#if ui.presenting}
    <Lazy part={() => import('./PresentBar.svelte')} />
  {/if}
  {#if ui.asking}
    <Lazy part={() => import('../classroom/AskForm.svelte')} />
  {/if}
  {#if ui.palette}
    <Lazy part={() => import('../palette/Palette.svelte')} />
  {/if}
  {#if ui.keys}
    <Lazy part={() => import('../palette/Keys.svelte')} />
  {/if}
  {#if ui.drawing}
    <Lazy part={() => import('../draw/Draw.svelte')} />
  {/if}
  {#if ui.code}
    <Lazy part={() => import('../share/QrCode.svelte')} {...ui.code} onleave={() => (ui.code = null)} />
  {/if}
</div>

<style>
  .page {
    --head: 52px;
    --lent: 0px;
    height: 100%;
    display: grid;
    grid-template: 'top' var(--head) 'work' minmax(0, 1fr) 'time' auto 'bar' auto / minmax(0, 1fr);
  }
  .embedded {
    --head: 40px;
  }
  .flat {
    --head: 44px;
  }
  .presenting {
    --head: 0px;
  }
  .page > :global(header) {
    grid-area: top;
  }
  .page > :global(main) {
    grid-area: work;
  }
  .page > :global(footer) {
    grid-area: time;
  }
  .learning {
    grid-template-areas: 'top top' 'side work' 'time time' 'bar bar';
    grid-template-columns: clamp(320px, 29vw, 420px) minmax(0, 1fr);
  }
  .learning.text-beside {
    grid-template-columns: 37vw minmax(0, 1fr);
  }
  .learning-above {
    grid-template: 'side' fit-content(48%) 'work' minmax(0, 1fr) 'time' auto 'bar' auto / minmax(0, 1fr);
  }
  .learning-below {
    --column: calc(50dvh - var(--lent));
    grid-template:
      'top' var(--head) 'work' minmax(0, 1fr) 'time' auto 'side' var(--column)
      'bar' auto / minmax(0, 1fr);
  }
  /* The code and the time row need more room than the text. */
  .learning-below:has(> :global(footer)) {
    --column: calc(40dvh - var(--lent));
  }
  .learning-below:has(:global(.code-view)) {
    --column: 21dvh;
  }
  .learning:has(:global(.code-view.beside)) {
    grid-template-columns: clamp(270px, 21vw, 360px) minmax(0, 1fr);
  }
  /* On a phone the lesson or the code lends the row for a card, so that the pictures stay in place. */
  @media (max-width: 640px) {
    .page:has(:global(.cards.row > .card)) {
      --lent: 62px;
    }
    .learning-below:not(:has(:global(.code-view))):has(:global(.cards.row > .card)) {
      --lent: 100px;
    }
    .page :global(.cards.row:not(.reserved):has(> .card)) {
      min-height: var(--lent);
    }
  }
  .work {
    display: flex;
    min-height: 0;
    min-width: 0;
    position: relative;
  }
  .split,
  .middle {
    flex: 1;
    min-width: 0;
    min-height: 0;
    display: flex;
  }
  .middle {
    flex-direction: column;
  }
  .drawer {
    flex: 0 0 min(clamp(320px, 25vw, 420px), 50%);
    display: flex;
    min-width: 0;
    min-height: 0;
    background: var(--panel);
  }
  .with-drawer .split > :global(.code-view) {
    display: none;
  }
  /* On an upright screen the drawer is a sheet below the pictures. */
  @media (max-width: 899px) and (orientation: portrait) {
    .work {
      flex-direction: column;
    }
    .drawer {
      flex-basis: calc(54% - var(--lent));
      border-top: 1px solid var(--line);
    }
  }
  .dropping {
    position: absolute;
    inset: 12px;
    z-index: 12;
    border: 2px dashed var(--ink-3);
    border-radius: var(--r3);
    background: color-mix(in srgb, var(--paper) 88%, transparent);
    display: grid;
    place-items: center;
    font-size: var(--t3);
    font-weight: 600;
    pointer-events: none;
  }
</style>
