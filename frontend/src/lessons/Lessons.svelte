<!-- Learn, beside the run: the list of lessons, exercises and prepared runs, or the open lesson. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import { capitalise } from '../util/format'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { LessonAsked } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { opening } from '../state/open.svelte'
  import { run } from '../run/run.svelte'
  import type { Scenario } from '../run/scenario'
  import { api, asProblem } from '../wire/api'
  import type { Exercise, ExerciseTitle, LessonTitle } from '../wire/messages.gen'
  import { solved } from '../state/challenge'
  import { EXERCISE, allExercises, exerciseOf, solvedExercises } from '../state/exercises.svelte'
  import { showIntroduction, showPublishedPsvr } from '../state/demos'
  import Lesson from './Lesson.svelte'
  import PreparedRuns from './PreparedRuns.svelte'
  import { OpenLesson, current } from './lesson.svelte.js'

  let titles = $state.raw<LessonTitle[]>([])
  let exercises = $state.raw<ExerciseTitle[]>([])
  let problem = $state('')

  const lesson = $derived(current.lesson)
  const number = $derived(titles.findIndex(({ name }) => name === lesson?.lesson.name) + 1)
  const next = $derived(number ? titles[number] : undefined)

  const exercise = $derived(current.exercise)
  const place = $derived(exercises.findIndex(({ name }) => name === exercise?.name) + 1)

  const listed = Promise.all([api.lessons(), allExercises()]).then(
    (found) => ([titles, exercises] = found),
    (error: unknown) => (problem = asProblem(error).message),
  )

  $effect(() => {
    const asked = ui.lesson
    if (!asked || asked === 'all') {
      current.lesson = current.exercise = current.asked = null
      ui.pointed = []
    } else if (asked !== current.asked) untrack(() => void open(asked))
  })

  $effect(() => {
    ui.lessonTitle = lesson ? `${lesson.lesson.title}, step ${lesson.at + 1}` : ''
  })

  async function open(asked: LessonAsked): Promise<void> {
    const { name, step, result, returns } = asked
    const { key } = opening
    const isLeft = (): boolean => ui.lesson !== asked
    const known = returns ? current.visited.get(name) : undefined
    current.asked = asked
    if (known !== current.lesson) current.lesson = null
    current.exercise = null
    problem = ''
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
      problem = asProblem(error).message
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

  async function jumpTo(section: string): Promise<void> {
    // The sections appear one frame after their lists have arrived.
    await Promise.allSettled([listed, api.examples(), api.serverProtocols()])
    await new Promise(requestAnimationFrame)
    const heading = document.getElementById(`learn-${section.toLowerCase()}`)
    heading?.focus({ preventScroll: true })
    heading?.parentElement?.scrollTo(0, heading.offsetTop)
  }

  // The lesson stays open behind a sweep or an answer.
  onDestroy(() => {
    if (ui.lesson === null) ui.pointed = []
  })
</script>

{#snippet list(entries: LessonTitle[], bestOf: (entry: LessonTitle) => string)}
  <ol>
    {#each entries as entry, i (entry.name)}
      {const best = $derived(bestOf(entry))}
      <li>
        <button onclick={() => choose(entry.name)}>
          <span class="number">{i + 1}</span>
          <b>{entry.title}</b>
          <span class="summary">{entry.summary}</span>
          {#if best}<span class="done"><Icon name="tick" small />{best}</span>{/if}
        </button>
      </li>
    {/each}
  </ol>
{/snippet}

<aside class="lessons" aria-label="Lessons">
  <div class="top">
    {#if lesson}
      <button class="link" onclick={() => (ui.lesson = 'all')}>Lesson {number} of {titles.length}</button>
      <span class="name">{lesson.lesson.title}</span>
    {:else if exercise}
      <button class="link" onclick={() => (ui.lesson = 'all')}>Exercise {place} of {exercises.length}</button>
      <span class="name">{exercise.title}</span>
    {:else}<h2>Learn</h2>{/if}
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
    {#if ui.lesson === 'all'}
      <nav aria-label="Sections of Learn">
        {#each ['Lessons', 'Exercises', 'Examples', 'Protocols'] as section (section)}
          <button class="chip" onclick={() => void jumpTo(section)}>{section}</button>
        {/each}
      </nav>
    {/if}
    <div class="list scroll">
      {#if problem}<p class="problem" role="alert">{capitalise(problem)}.</p>{/if}
      {#if ui.lesson !== 'all' && !problem}<p class="mute" role="status">Simulating the lesson…</p>
      {:else}
        <div class="first">
          <button class="outline" disabled={opening.busy} onclick={showIntroduction}>Introduction</button>
          <button
            class="outline"
            title="PSVR as published: its SUB and PUB messages on the six nodes of the paper's Fig. 5"
            disabled={opening.busy}
            onclick={() => void showPublishedPsvr()}
          >
            See PSVR
          </button>
        </div>
        <h3 id="learn-lessons" tabindex="-1">
          Lessons <span>Predict what the network will do, and then watch it.</span>
        </h3>
        {@render list(titles, solved)}
        {#if exercises.length}
          <h3 id="learn-exercises" tabindex="-1">
            Exercises <span>Write or fix a protocol in Python, in your browser.</span>
          </h3>
          {@render list(exercises, (one) => solvedExercises.best(one))}
        {/if}
        <!-- They come last, so that no entry moves when the lessons arrive. -->
        {#await listed then}<PreparedRuns />{/await}
      {/if}
    </div>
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
  h2 {
    font-size: var(--t3);
    font-weight: 700;
    color: var(--ink);
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    padding: 0 15px 8px;
    border-bottom: 1px solid var(--line);
  }
  .first {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    padding: 14px 12px 0;
  }
  .list :global(h3) {
    padding: 20px 12px 4px;
    font-size: 17px;
    font-weight: 700;
    outline: none;
  }
  .list :global(h3 span) {
    display: block;
    font-size: var(--t1);
    font-weight: 400;
    color: var(--ink-3);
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
  .list {
    position: relative;
    flex: 1;
    min-height: 0;
    padding: 0 12px 16px;
  }
  .list > p {
    padding: 8px 12px;
  }
  .problem {
    color: var(--verdict);
  }
  li button {
    display: grid;
    grid-template-columns: 26px 1fr auto;
    width: 100%;
    padding: 9px 12px;
    text-align: left;
    align-items: baseline;
  }
  li button:hover {
    background: var(--sunk);
  }
  .number {
    color: var(--ink-3);
  }
  b {
    font-size: var(--t2);
    font-weight: 600;
  }
  .summary {
    grid-area: 2 / 2 / 3 / 4;
    color: var(--ink-2);
  }
  .done {
    grid-area: 1 / 3;
    display: flex;
    gap: 4px;
    align-items: center;
    font-size: var(--t0);
    color: var(--legit);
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
