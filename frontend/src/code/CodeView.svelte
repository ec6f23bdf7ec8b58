<!-- Lays out the Code view: the file menu with Run and Check, the open file, and the results below it. -->
<script lang="ts">
  import { tick, untrack } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { sandbox } from '../sandbox/sandbox.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { panelKeeps } from '../state/panelKeys'
  import Icon from '../ui/Icon.svelte'
  import RunChoice from '../ui/RunChoice.svelte'
  import { embedding } from '../util/embedding'
  import { capitalise } from '../util/format'
  import { media } from '../util/media.svelte'
  import { api } from '../wire/api'
  import type { Protocol } from '../wire/messages.gen'
  import BelowEditor from './BelowEditor.svelte'
  import { checking } from './check/checking.svelte'
  import CodeField from './CodeField.svelte'
  import { draft } from './edit/draft.svelte'
  import { isExercise } from './edit/origins'
  import { trial } from './edit/trial.svelte'
  import FileMenu from './FileMenu.svelte'
  import { DRAFT, openFile } from './openFile.svelte'
  import { reading } from './reading.svelte'
  import Resizable from './Resizable.svelte'
  import './room.css'
  import { stepping } from './stepping.svelte'

  /** `below`: the view is below the map even on a wide screen. */
  let { below = false }: { below?: boolean } = $props()

  const RUN_KEYS = /Mac|iPhone|iPad/.test(navigator.userAgent) ? '⌘ ↵' : 'Ctrl ↵'

  let [width, height] = $state([innerWidth, innerHeight])
  let protocols = $state.raw<Protocol[]>([])
  let field = $state.raw<ReturnType<typeof CodeField>>()
  const upright = $derived(media.compact && height > width && (media.phone || ui.lesson === null))
  const { editing, shown } = $derived(openFile)
  const { source } = $derived(reading)
  const inExercise = $derived(isExercise(draft.origin))
  const canRun = $derived(editing && draft.name !== '' && run.scenario !== null)

  reading.follow()
  if (ui.why === null) stepping.follow()

  $effect(() => {
    if (!editing) return
    untrack(() => void sandbox.warmUp())
    api.serverProtocols().then((all) => (protocols = all), trial.report)
    return trial.watch()
  })
  const unedited = $derived(run.welcomed && !run.edited ? run.protocol?.name : undefined)
  const task = $derived(ui.lesson === 'all' ? '' : (ui.lesson?.name ?? ''))
  $effect(() => {
    void task
    if (!editing) return
    if (unedited) untrack(() => draft.follow(unedited, task).catch(trial.report))
    else if (run.edited && !task) untrack(() => trial.reopenDraft().catch(trial.report))
  })
  const isOther = $derived(canRun && run.welcomed && session.owner && !trial.runsDraft)
  $effect(() => {
    if (!isOther) return
    session.otherCode = { run: () => void trial.run(), load: () => trial.catchUp() }
    return () => (session.otherCode = null)
  })

  const isLoaded = $derived(reading.files.length > 0 && shown !== undefined)
  let asked: typeof ui.source = null
  $effect(() => {
    if (!isLoaded || asked === ui.source) return
    const { file, line } = (asked = ui.source) ?? {}
    if (file) untrack(() => openFile.turnTo({ file, line }))
  })
  $effect(() => {
    const [{ entry, pointed }, { hasStopped }] = [reading, stepping]
    if (!isLoaded || !entry) return
    untrack(() => {
      // A mere pause neither takes the draft away, nor moves it away from its error or from somebody who types.
      const isInUse = trial.draftMistake || document.activeElement?.closest('.cm-editor')
      const stays = openFile.isDraft && (isInUse || entry.file !== openFile.ofRun?.file)
      if (!stays || hasStopped || pointed) openFile.turnTo({ ...entry, byRun: true })
    })
  })
  $effect(() => {
    if (trial.draftMistake?.line) openFile.turn = { file: DRAFT }
  })

  async function showMistake(): Promise<void> {
    openFile.turn = { file: DRAFT }
    await tick()
    field?.goToMistake()
  }

  /** Switches from reading to editing, at the same file and line. */
  function edit(): void {
    ui.source = { editing: true, file: shown?.file, line: openFile.turn?.line }
    ui.why = null
  }

  function runCode(): void {
    const exercise = inExercise ? checking.exercise : null
    void (exercise ? checking.runExercise(exercise) : trial.run())
  }

  /** Runs the draft when the user presses Ctrl+Enter or Cmd+Enter. */
  function runByKey(e: KeyboardEvent): void {
    if (!editing || e.key !== 'Enter' || !(e.ctrlKey || e.metaKey) || panelKeeps(e)) return
    e.preventDefault()
    e.stopPropagation()
    if (canRun && !e.repeat) runCode()
  }
</script>

<svelte:window bind:innerWidth={width} bind:innerHeight={height} onkeydowncapture={runByKey} />

<Resizable below={below || upright} focused={reading.pointed === null} {editing}>
  <div class="bar flex-row">
    <FileMenu file={shown?.file ?? DRAFT} text={shown?.text ?? ''} {protocols} />
    <span class="keys"><span class="help" id="editor-keys">Esc, then Tab leaves the editor</span></span>
    {#if editing}
      {#if trial.busy}<button class="ghost" onclick={() => sandbox.stop()}>Stop</button>{/if}
      <button
        class={inExercise ? 'outline' : 'solid'}
        disabled={!canRun}
        aria-keyshortcuts="Control+Enter Meta+Enter"
        onclick={runCode}
      >
        Run{#if !media.compact}<kbd class="kbd" aria-hidden="true">{RUN_KEYS}</kbd>{/if}
      </button>
      <button
        class={inExercise ? 'solid' : 'outline'}
        title={checking.busy ? undefined : 'Test the code on many small networks'}
        disabled={!draft.name}
        onclick={() => (checking.busy ? checking.cancel() : void checking.start())}
      >
        {#if checking.busy}Cancel{:else}<Icon name="tick" />Check{/if}
      </button>
    {:else}
      {#if !embedding}<button class="outline" onclick={edit}>Edit</button>{/if}
      <button
        class="icon"
        aria-label="Close the code"
        title="Close the code (V)"
        onclick={() => (ui.source = null)}
      >
        <Icon name="close" small />
      </button>
    {/if}
  </div>
  {#if !reading.pointed}<RunChoice />{/if}
  {#if typeof source === 'object' && source.note}<p>{capitalise(source.note)}</p>{/if}
  {#if shown}
    {#key shown.file || draft.name}<CodeField bind:this={field} file={shown.file} text={shown.text} />{/key}
  {:else if typeof source === 'string'}<p class="grow" role="alert">The code cannot be shown: {source}.</p>
  {:else}<p class="grow" role="status">{source && !editing ? '' : 'Loading the code…'}</p>{/if}
  <BelowEditor onmistake={showMistake} />
</Resizable>

<style>
  .bar {
    flex: none;
    height: clamp(44px, 6.5dvh, 58px);
    padding: 0 12px 0 4px;
    border-bottom: 1px solid var(--line);
  }
  .bar > :global(.popover) {
    flex: 0 1 auto;
    min-width: 0;
  }
  .bar :global(.file) {
    max-width: 100%;
  }
  button {
    flex: none;
    height: 34px;
  }
  .kbd {
    color: inherit;
    font-family: var(--sans);
    font-weight: 400;
  }
  .keys {
    flex: 1 1 0;
    container-type: inline-size;
    text-align: right;
  }
  #editor-keys {
    display: none;
  }
  @container (min-width: 110px) {
    :global(.code-view:has(.cm-focused [contenteditable='true'])) #editor-keys {
      display: block;
    }
  }
  p {
    padding: 8px 16px;
    color: var(--ink-2);
  }
</style>
