<!-- Shows an exercise beside the editor: its task, one hint at a time, and the verdict of the last check. -->
<script lang="ts">
  import { onDestroy, onMount } from 'svelte'
  import Check from '../code/check/Check.svelte'
  import { checking } from '../code/check/checking.svelte'
  import { draft } from '../code/edit/draft.svelte'
  import { DRAFT, openFile } from '../code/openFile.svelte'
  import { rulesOf } from '../code/rules'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { solvedEarlier } from '../state/challenge'
  import { ui } from '../state/openPanels.svelte'
  import type { Exercise } from '../wire/messages.gen'
  import { EXERCISE, solvedExercises } from '../state/exercises.svelte'
  import Prose from './Prose.svelte'

  /** `next`: the title of the next exercise. */
  let { exercise, next, onnext }: { exercise: Exercise; next: string | undefined; onnext: () => void } =
    $props()

  let hints = $state(0)
  const best = $derived(solvedExercises.best(exercise))
  const earlier = $derived(solvedEarlier(exercise))
  const origin = $derived(EXERCISE + exercise.name)

  /** Opens the exercise's draft in the editor. */
  function edit(): void {
    if (draft.origin !== origin) draft.begin(origin, exercise.start, `${exercise.name}.py`)
    ui.source = { editing: true }
  }

  edit()
  $effect(() => {
    const own = (checking.exercise = exercise)
    run.isExercise = true
    session.leaveCounterexample = () => {
      if (draft.origin === origin) void checking.runExercise(own, false)
    }
    return () => {
      if (checking.exercise !== own) return
      checking.exercise = session.leaveCounterexample = null
      run.isExercise = false
    }
  })
  // The editor opens at the function that the task names.
  onMount(() => {
    const task = exercise.text.join(' ')
    const named = rulesOf(draft.text).find(({ name }) => task.includes(`\`${name}\``))
    if (named) openFile.turn = { file: DRAFT, line: named.line }
  })
  onDestroy(() => {
    if (ui.lesson === 'all' && ui.source?.editing) ui.source = null
  })
</script>

<h2 class="headline">{exercise.title}</h2>
<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
<div class="body scroll" tabindex="0" role="group" aria-label="Exercise">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="task stack scroll" tabindex="0" role="group" aria-label="Task">
    <Prose paragraphs={exercise.text} />
    {#each exercise.hints.slice(0, hints) as hint, i (i)}
      <div class="hint stack"><Prose paragraphs={hint} /></div>
    {/each}
    {#if hints < exercise.hints.length}
      <button class="link" onclick={() => hints++}>{hints ? 'Another hint' : 'Show a hint'}</button>
    {/if}
    {#if !ui.source?.editing || draft.origin !== origin}<button class="outline" onclick={edit}>
        Edit
      </button>{/if}
  </div>
  <div class="result stack scroll">
    <Check>
      {#if best || earlier}
        <p>{best ? `Your best answer so far needed ${best}.` : earlier}</p>
        {#if best && next}<button class="solid" title={next} onclick={onnext}>Next exercise</button>{/if}
      {/if}
    </Check>
  </div>
</div>

<style>
  h2 {
    padding: 6px var(--side, 24px) 0;
  }
  :global(.learning-below) h2 {
    padding-top: 0;
    font-size: var(--t3);
  }
  /* Text that scrolls below the title fades out, instead of ending in half a line. */
  .body {
    flex: 1;
    min-height: 0;
    mask-image: linear-gradient(transparent, black 14px);
    outline-offset: -2px;
  }
  .task,
  .result {
    padding: 12px var(--side, 24px) 16px;
    outline-offset: -2px;
    align-content: start;
  }
  .result {
    padding-top: 0;
  }
  /* Beside the editor, task and result scroll separately, so that a long result leaves the task's first lines visible. */
  :global(.page:not(.learning-below)) .body {
    display: flex;
    flex-direction: column;
  }
  :global(.page:not(.learning-below)) .task {
    flex-shrink: 1000;
    min-height: min(11em, 40%);
    mask-image: linear-gradient(transparent, black 14px calc(100% - 16px), transparent);
  }
  button {
    justify-self: start;
  }
  .link {
    font-size: var(--t2);
  }
  .hint {
    padding-left: 12px;
    border-left: 2px solid var(--line-2);
  }
</style>
