<!-- An exercise beside the editor: its task, and hints one at a time. -->
<script lang="ts">
  import { onDestroy } from 'svelte'
  import { draft } from '../code/edit/draft.svelte'
  import { trial } from '../code/edit/trial.svelte'
  import { media } from '../util/media.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import Icon from '../ui/Icon.svelte'
  import type { Exercise } from '../wire/messages.gen'
  import { EXERCISE, solvedExercises } from '../state/exercises.svelte'
  import Prose from './Prose.svelte'

  /** `next`: the title of the next exercise. */
  let { exercise, next, onnext }: { exercise: Exercise; next: string | undefined; onnext: () => void } =
    $props()

  let hints = $state(0)
  const best = $derived(solvedExercises.best(exercise))
  const origin = $derived(EXERCISE + exercise.name)

  function edit(): void {
    if (draft.origin !== origin) draft.begin(origin, exercise.start, `${exercise.name}.py`)
    ui.source = { editing: true }
  }

  function play(): void {
    edit()
    const { task, from_s } = exercise
    void trial.play(draft.code(), ({ name }) => ({
      scenario: { ...task.scenario, protocol: { name, params: task.params } },
      from_s,
      play: true,
    }))
  }

  edit()
  onDestroy(() => {
    if (ui.lesson === 'all' && ui.source?.editing) ui.source = null
  })
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
<div class="body scroll" tabindex="0" role="group" aria-label="Exercise">
  <h2 class="headline">{exercise.title}</h2>
  <Prose paragraphs={exercise.text} />
  <p class="help">
    <i>Check</i>, below the editor, tests your code. In this scenario, all layers together may send at most {exercise
      .task.budget} messages from the first publication on.
  </p>
  {#each exercise.hints.slice(0, hints) as hint, i (i)}
    <div class="hint"><Prose paragraphs={hint} /></div>
  {/each}
  {#if hints < exercise.hints.length}
    <button class="link" onclick={() => hints++}>{hints ? 'Another hint' : 'Show a hint'}</button>
  {/if}
  {#if best}<p class="done"><Icon name="tick" small />Your best answer so far needed {best}.</p>{/if}
</div>
<div class="foot">
  {#if !ui.source?.editing}<button class="outline" onclick={edit}>Edit</button>{/if}
  <!-- A small screen has no time line beside a lesson. -->
  {#if media.compact && run.edited}
    {const playing = $derived(run.state?.playing)}
    <button class="outline" onclick={() => (playing ? session.pause() : session.start())}>
      {playing ? 'Pause' : 'Continue'}
    </button>
  {/if}
  <button class="outline" onclick={play}><Icon name="play" />Run the scenario</button>
  {#if best && next}<button class="solid" title={next} onclick={onnext}>Next</button>{/if}
</div>

<style>
  .body {
    flex: 1;
    min-height: 0;
    padding: 6px 24px 16px;
    display: grid;
    align-content: start;
    justify-items: start;
    gap: 12px;
  }
  .hint {
    display: grid;
    gap: 8px;
    padding-left: 12px;
    border-left: 2px solid var(--line-2);
  }
  .done {
    display: flex;
    align-items: center;
    gap: 4px;
    color: var(--legit);
    font-weight: 600;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 8px;
    padding: 12px 24px;
    flex: none;
  }
  .foot button {
    height: 38px;
  }
  @media (max-width: 1099px) {
    .body,
    .foot {
      padding-inline: 16px;
    }
    .foot {
      padding-block: 6px;
    }
    .foot button {
      height: 44px;
    }
    h2 {
      display: none;
    }
  }
</style>
