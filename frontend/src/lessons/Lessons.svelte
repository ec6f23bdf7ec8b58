<!-- Opens the lesson or exercise that was asked for, and shows it. -->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { LessonAsked } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { opening } from '../state/open.svelte'
  import { run } from '../run/run.svelte'
  import type { Scenario } from '../run/scenario'
  import Lazy from '../ui/Lazy.svelte'
  import { embedding } from '../util/embedding'
  import { api, asProblem } from '../wire/api'
  import type { Exercise, ExerciseTitle, LessonTitle } from '../wire/messages.gen'
  import { EXERCISE, allExercises, exerciseOf } from '../state/exercises.svelte'
  import { learn, saveLeftLesson } from '../state/learn.svelte'
  import Lesson from './Lesson.svelte'
  import { OpenLesson, current } from './lesson.svelte.js'
  import { LOADING, showOnly } from './parts.svelte.js'
  import { readProgress, saveProgress } from './progress'
  import type { PollSnippet } from './Step.svelte'

  /** `children` show a poll where there is no step to hold it. */
  let { poll, children }: { poll: PollSnippet; children: Snippet } = $props()

  let titles = $state.raw<LessonTitle[]>([])
  let exercises = $state.raw<ExerciseTitle[]>([])

  /** On a small screen, the text of an exercise takes the place of the code. */
  let isEnlarged = $state(false)

  const lesson = $derived(current.lesson)
  const number = $derived(titles.findIndex(({ name }) => name === lesson?.lesson.name) + 1)

  const exercise = $derived(current.exercise)
  const place = $derived(exercises.findIndex(({ name }) => name === exercise?.name) + 1)

  const listed = Promise.all([api.lessons(), allExercises()]).then((found) => ([titles, exercises] = found))
  // `open` reports the error.
  listed.catch(() => undefined)

  $effect(() => {
    const asked = ui.lesson
    if (asked && asked !== 'all' && asked !== current.asked) untrack(() => void open(asked))
  })

  $effect(() => {
    ui.lessonTitle = lesson ? `${lesson.lesson.title}, step ${lesson.at + 1}` : ''
    if (!lesson) return
    const { name, steps } = lesson.lesson
    saveLeftLesson({ name, step: lesson.at + 1, isLast: lesson.at === steps.length - 1 })
  })

  $effect(() => {
    if (!lesson) return
    const { choices, phase, at } = lesson
    // While a page closes, its connection ends, and the phase no longer says whether the step has run.
    if (lesson.ready) saveProgress(lesson.lesson, { choices, finished: phase === 'after' ? at : null })
  })

  showOnly(
    () => lesson?.step ?? (exercise ? undefined : LOADING),
    () => lesson?.isChallenge ?? false,
    () => lesson?.left ?? false,
  )

  /** Loads the requested lesson or exercise and shows it. On an error, returns to Learn and reports the error there. */
  async function open(asked: LessonAsked): Promise<void> {
    const { name, step, result, returns } = asked
    const { key } = opening
    const isLeft = (): boolean => ui.lesson !== asked
    const known = returns ? current.visited.get(name) : undefined
    current.asked = asked
    if (known !== current.lesson) current.lesson = null
    current.exercise = null
    // A lesson that needs the drawer opens it itself.
    if (!returns) ui.drawer = null
    introduction.end()
    try {
      await listed
      const found = exercises.some((one) => one.name === name) && (await exerciseOf(EXERCISE + name))
      if (found) return isLeft() ? undefined : await begin(found, asked)
      const next = titles[titles.findIndex((one) => one.name === name) + 1]
      const opened = known ?? new OpenLesson(await api.lesson(name), next)
      const stored = returns && !known ? readProgress(opened.lesson) : null
      if (stored) opened.choices = stored.choices
      if (result) await opened.challengeWith(result)
      const to = result ? opened.lesson.steps.length - 1 : step - 1
      if (returns && !isLeft()) await opened.rejoin(to)
      if (isLeft()) return
      current.visited.set(name, opened)
      const going = (returns && opened.returnTo(to)) || opened.go(to, stored?.finished === to)
      const placed = current.asked
      await going
      if (current.asked === placed) current.lesson = opened
    } catch (error) {
      if (isLeft()) return
      learn.problem = asProblem(error)
      ui.lesson = 'all'
    } finally {
      // The page was opened with this lesson, which has failed or was closed before it had a run.
      const hasNoLesson = ui.lesson === null || ui.lesson === 'all'
      if (hasNoLesson && !run.connected && opening.key === key) void opening.startExample()
    }
  }

  /** Opens the exercise's scenario, paused until the student runs code. */
  async function begin(found: Exercise, asked: LessonAsked): Promise<void> {
    const scenario = found.task.scenario as unknown as Scenario
    const continues = asked.returns && run.edited && opening.isShown()
    if (!continues && !(await opening.replace({ scenario, from_s: found.from_s, play: false }))) return
    if (current.asked === asked) current.exercise = found
  }

  // The lesson stays open behind a sweep or an answer.
  onDestroy(() => {
    if (!ui.lesson || ui.lesson === 'all') current.lesson = current.exercise = current.asked = null
  })
</script>

{#snippet link(kind: string, k: number, all: number, rest: string)}
  <span class="row grow">
    <span>
      <button
        title="All lessons and exercises"
        aria-label="{kind} {k} of {all}"
        onclick={() => (ui.lesson = 'all')}
      >
        {kind}
        {k}
      </button>
      {rest}
    </span>
    <!-- An embedded page has no header that leads to Play. -->
    {#if embedding}
      <button class="icon" aria-label="Close the lessons" onclick={() => (ui.lesson = null)}>
        <Icon name="close" small />
      </button>
    {/if}
  </span>
{/snippet}

{#if lesson}
  {#key lesson}
    <Lesson {lesson} {poll}>
      {#snippet name()}{@render link('Lesson', number, titles.length, `· ${lesson.lesson.title}`)}{/snippet}
    </Lesson>
  {/key}
{:else if exercise}
  {const after = $derived(exercises[place])}
  <div class={['place row', isEnlarged && 'enlarged']}>
    {@render link('Exercise', place, exercises.length, `of ${exercises.length}`)}
    {#if ui.source}<button class="link size" data-toggles onclick={() => (isEnlarged = !isEnlarged)}>
        {isEnlarged ? 'Show the code' : 'Enlarge the task'}
      </button>{/if}
  </div>
  {#key exercise}
    <Lazy
      part={() => import('./Exercise.svelte')}
      {exercise}
      next={after?.title}
      onnext={() => after && (ui.lesson = { name: after.name, step: 1, result: null })}
    />
  {/key}
  {@render children()}
{:else}
  <p class="place" role="status">Simulating the lesson…</p>
{/if}

<style>
  .place {
    padding: var(--top) var(--side) 0;
  }
  button {
    min-height: 24px;
    font-weight: 650;
  }
  :global(.page:not(.learning-below)) .size {
    display: none;
  }
  :global(#app .learning-below):has(.enlarged) {
    --column: calc(48dvh - var(--lent));
  }
  :global(#app .learning-below):has(.enlarged) :global(.code-view) {
    display: none;
  }
  button:hover {
    text-decoration: underline;
  }
</style>
