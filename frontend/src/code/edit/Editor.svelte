<!-- Edits a protocol, and plays the present scenario with it. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { media } from '../../util/media.svelte'
  import { ui } from '../../state/openPanels.svelte'
  import { run } from '../../run/run.svelte'
  import { session } from '../../run/session.svelte'
  import { sandbox } from '../../sandbox/sandbox.svelte'
  import { download } from '../../state/files'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import Warning from '../../ui/Warning.svelte'
  import { api, asProblem } from '../../wire/api'
  import type { Protocol } from '../../wire/messages.gen'
  import Check from '../check/Check.svelte'
  import RuleChoice from '../RuleChoice.svelte'
  import CodeField from './CodeField.svelte'
  import { draft } from './draft.svelte'
  import { sentence } from './extensions'
  import Printed from './Printed.svelte'
  import PythonState from './PythonState.svelte'
  import StartFrom from './StartFrom.svelte'
  import { trial } from './trial.svelte'

  /** `onleave` goes back to reading. */
  let { onleave }: { onleave: () => void } = $props()

  const RUN_KEYS = /Mac|iPhone|iPad/.test(navigator.userAgent) ? '⌘ Enter' : 'Ctrl Enter'

  let protocols = $state.raw<Protocol[]>([])
  let field = $state.raw<ReturnType<typeof CodeField>>()
  let showsDifference = $state(draft.name !== draft.origin)

  const original = $derived(protocols.find(({ name }) => name === draft.origin))
  const previous = $derived(draft.protocol || trial.beforeReload || 'flooding')
  /** The template and the exercises are no protocols of the sandbox. */
  const beside = $derived(original ?? protocols.find(({ name }) => name === previous))
  const canRun = $derived(draft.name !== '' && run.scenario !== null)
  const mistake = $derived(trial.isAboutDraft ? trial.mistake : null)

  const report = (error: unknown): void => void (trial.problem = asProblem(error))

  onMount(() => {
    void sandbox.warmUp()
    api.serverProtocols().then((all) => (protocols = all), report)
    return trial.watch()
  })

  const unedited = $derived(run.welcomed && !run.edited ? run.protocol?.name : undefined)
  $effect(() => {
    const inLesson = ui.lesson !== null
    if (unedited) untrack(() => draft.follow(unedited, inLesson).catch(report))
    else if (run.edited && !inLesson) untrack(() => trial.reopenDraft().catch(report))
  })

  const isOther = $derived(canRun && run.welcomed && session.owner && !trial.runsDraft)
  $effect(() => {
    if (!isOther) return
    session.otherCode = { run: () => void trial.run(), load: () => trial.catchUp() }
    return () => (session.otherCode = null)
  })

  function choose(name: string): void {
    trial.problem = null
    draft.choose(name).catch(report)
  }

  function runByKey(e: KeyboardEvent): void {
    if (e.key !== 'Enter' || !(e.ctrlKey || e.metaKey)) return
    e.preventDefault()
    e.stopPropagation()
    if (canRun && !e.repeat) void trial.run()
  }

  /** The page's keys do not work in the code, not even Escape. */
  function keepKey(e: KeyboardEvent): void {
    if (e.target instanceof Element && e.target.closest('.cm-editor')) e.stopPropagation()
  }
</script>

<svelte:window onkeydowncapture={runByKey} />

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="editor" data-testid="editor" onkeydown={keepKey}>
  <div class="bar">
    <StartFrom {protocols} onchoose={choose} />
    <RuleChoice text={draft.text} onchoose={(line) => field?.goTo(line)} />
    <span class="grow"></span>
    <button class="chip" aria-pressed={showsDifference} onclick={() => (showsDifference = !showsDifference)}>
      Difference
    </button>
    {#if draft.beforeReset}
      <button class="chip" onclick={() => draft.undoReset()}>Undo the reset</button>
    {:else}
      <button class="chip" disabled={!draft.changed} onclick={() => trial.reset()}>Reset</button>
    {/if}
    <button
      class="icon"
      aria-label="Download {draft.file}"
      title="Download {draft.file}, for --plugin"
      disabled={!draft.name}
      onclick={() => download(new Blob([draft.text], { type: 'text/x-python' }), draft.file)}
    >
      <Icon name="down" />
    </button>
    <button
      class="icon"
      aria-label="Close the editor"
      title="Close the editor. Your draft is kept"
      onclick={onleave}
    >
      <Icon name="close" small />
    </button>
  </div>

  {#if draft.name}
    {#key draft.name}<CodeField bind:this={field} showsDifference={showsDifference && draft.changed} />{/key}
  {:else}<div class="grow"></div>{/if}
  {#if trial.isAboutDraft && trial.printed.length}<Printed printed={trial.printed} />{/if}

  <div class="notes scroll">
    {#if showsDifference && !draft.changed}<p class="help">The code is the same as the original.</p>{/if}
    {#if isOther}
      <p class="help" data-testid="other-code">
        The map shows {run.edited ? 'an earlier run' : `the built-in ${run.protocol?.title}`}. Run, Play and
        Step use this code.
      </p>
    {/if}
    {#if !draft.saved}
      <div role="alert">
        <Warning
          text="This draft is not saved: the browser's storage is full or switched off. Download it to keep it."
        />
      </div>
    {/if}
    {#if draft.base !== draft.original}
      {const moved = $derived(draft.onNewOriginal())}
      <p class="help">
        The original has changed since you began this draft.
        {#if moved === null}It differs in lines that you have edited: see <i>Difference</i>.
        {:else}
          <button class="link" onclick={() => draft.write(moved, draft.original)}>
            Apply my change to the new original
          </button>
        {/if}
      </p>
    {/if}
    {#if mistake}
      <p role="alert" class="mistake">
        {#if mistake.line}
          <button class="link" onclick={() => field?.goToMistake()}>Error in line {mistake.line}</button>
        {/if}
        <span class={[mistake.line && 'aloud']}>{sentence(mistake.message)} {sentence(mistake.remedy)}</span>
      </p>
    {/if}
    {#if trial.problem}<ErrorMessage problem={trial.problem} />{/if}
    <PythonState />
  </div>

  <div class="bar run">
    <button
      class="solid"
      disabled={!canRun}
      aria-keyshortcuts="Control+Enter Meta+Enter"
      onclick={() => void trial.run()}
    >
      <Icon name="play" />Run{#if !media.phone}<kbd aria-hidden="true">{RUN_KEYS}</kbd>{/if}
    </button>
    {#if beside}
      <button class="outline" disabled={!canRun} onclick={() => void trial.run(beside)}>
        Compare with {original ? 'the original' : beside.title}
      </button>
    {/if}
    {#if trial.busy}<button class="ghost" onclick={() => sandbox.stop()}>Stop</button>{/if}
    <span class="help" id="editor-keys">Esc, then Tab leaves the editor</span>
  </div>
  <Check />
</div>

<style>
  .editor {
    flex: 1;
    min-height: 0;
    min-width: 0;
    display: flex;
    flex-direction: column;
    overflow-y: auto;
  }
  .bar {
    flex: none;
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    align-items: center;
    gap: 0 4px;
    padding: 0 6px;
    border-bottom: 1px solid var(--line);
  }
  .chip:enabled {
    color: var(--ink-2);
  }
  .notes:has(:global(p)) {
    min-height: 28px;
  }
  .notes {
    flex: 0 1 auto;
    max-height: 30%;
    padding: 0 12px;
    border-top: 1px solid var(--line);
  }
  .notes > :global(:not([role='status'])),
  .notes > :global([role='status'] > *) {
    margin-top: 6px;
  }
  .mistake,
  .mistake .link {
    color: var(--wrong-ink);
    font-weight: 550;
  }
  .run {
    justify-content: start;
    gap: 8px;
    padding: 6px 12px;
    border-bottom: 0;
  }
  .run .solid {
    height: 32px;
  }
  kbd {
    font: 400 var(--t-1) var(--sans);
  }
  #editor-keys {
    display: none;
    flex: 1;
    text-align: right;
    line-height: 1.15;
  }
  @media (hover: hover) {
    .editor:has(:global(.cm-focused)) #editor-keys {
      display: block;
    }
  }
</style>
