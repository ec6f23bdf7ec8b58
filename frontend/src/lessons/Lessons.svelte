<!-- The column beside the run, with the open lesson or exercise. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { LessonAsked } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { opening } from '../state/open.svelte'
  import { run } from '../run/run.svelte'
  import type { Scenario } from '../run/scenario'
  import { api, asProblem } from '../wire/api'
  import type { Exercise, ExerciseTitle, LessonTitle } from '../wire/messages.gen'
  import { EXERCISE, allExercises, exerciseOf } from '../state/exercises.svelte'
  import { learn, saveLeftLesson } from '../state/learn.svelte'
  import Lesson from './Lesson.svelte'
  import { OpenLesson, current } from './lesson.svelte.js'

  let titles = $state.raw<LessonTitle[]>([])
  let exercises = $state.raw<ExerciseTitle[]>([])

  const lesson = $derived(current.lesson)
  const number = $derived(titles.findIndex(({ name }) => name === lesson?.lesson.name) + 1)
  const next = $derived(number ? titles[number] : undefined)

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
      const opened = known ?? new OpenLesson(await api.lesson(name))
      if (result) await opened.challengeWith(result)
      if (isLeft()) return
      current.visited.set(name, opened)
      const to = result ? opened.lesson.steps.length - 1 : step - 1
      const going = opened.returnTo(to) || opened.go(to)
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
      if (hasNoLesson && !run.session && opening.key === key) void opening.startExample()
    }
  }

  /** Shows the exercise's network. It waits there until the student runs code. */
  async function begin(found: Exercise, asked: LessonAsked): Promise<void> {
    const scenario = found.task.scenario as unknown as Scenario
    const continues = asked.returns && run.edited && opening.isShown()
    if (!continues && !(await opening.replace({ scenario, from_s: found.from_s, play: false }))) return
    if (current.asked === asked) current.exercise = found
  }

  function choose(name: string): void {
    // A lesson runs a built-in protocol, so the editor would show other code than the code that runs.
    if (ui.source?.editing && titles.some((title) => title.name === name)) ui.source = null
    ui.lesson = { name, step: 1, result: null }
  }

  // The lesson stays open behind a sweep or an answer.
  onDestroy(() => {
    if (ui.lesson && ui.lesson !== 'all') return
    current.lesson = current.exercise = current.asked = null
    ui.pointed = []
  })
</script>

<aside class="lessons" aria-label="Lessons">
  <div class="top">
    {#if lesson}
      <button class="link" onclick={() => (ui.lesson = 'all')}>Lesson {number} of {titles.length}</button>
      <span class="name">{lesson.lesson.title}</span>
    {:else if exercise}
      <button class="link" onclick={() => (ui.lesson = 'all')}>Exercise {place} of {exercises.length}</button>
      <span class="name">{exercise.title}</span>
    {/if}
    <button
      class="icon"
      aria-label="Close the lessons"
      title="Close the lessons"
      onclick={() => (ui.lesson = null)}
    >
      <Icon name="close" small />
    </button>
  </div>
  {#if lesson}
    {#key lesson}
      <Lesson {lesson} next={next?.title} onnext={() => next && choose(next.name)} />
    {/key}
  {:else if exercise}
    {const after = $derived(exercises[place])}
    {#await import('./Exercise.svelte') then { default: Panel }}
      {#key exercise}<Panel {exercise} next={after?.title} onnext={() => after && choose(after.name)} />{/key}
    {:catch}
      <p class="problem" role="alert">The exercise could not be loaded. Reload the page.</p>
    {/await}
  {:else}
    <p class="mute" role="status">Simulating the lesson…</p>
  {/if}
</aside>

<style>
  .lessons {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    background: var(--panel);
    border-right: 1px solid var(--line);
  }
  .top {
    display: flex;
    align-items: center;
    gap: 10px;
    height: 48px;
    padding: 0 8px 0 24px;
    flex: none;
    color: var(--ink-3);
    font-size: var(--t0);
  }
  .top .link {
    white-space: nowrap;
  }
  .top .icon {
    margin-left: auto;
  }
  .name {
    line-height: 1.2;
  }
  p {
    padding: 8px 24px;
  }
  .problem {
    color: var(--verdict);
  }
  @media (max-width: 899px) {
    .lessons {
      border-right: 0;
      border-top: 1px solid var(--line);
    }
    .top {
      height: 40px;
      padding-left: 16px;
    }
  }
</style>
