<!-- A lesson: one step at a time. First a prediction, then the run, then what it showed. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { reading } from '../code/reading.svelte'
  import { linesText } from '../code/rules'
  import { ui } from '../state/openPanels.svelte'
  import { session } from '../run/session.svelte'
  import { media } from '../util/media.svelte'
  import Icon from '../ui/Icon.svelte'
  import { run } from '../run/run.svelte'
  import type { Scenario } from '../run/scenario'
  import Challenge from './Challenge.svelte'
  import type { OpenLesson } from './lesson.svelte.js'
  import Inline from './Inline.svelte'
  import Prose from './Prose.svelte'

  /** `next`: the title of the next lesson. */
  let { lesson, next, onnext }: { lesson: OpenLesson; next: string | undefined; onnext: () => void } =
    $props()

  const steps = $derived(lesson.lesson.steps)
  const step = $derived(lesson.step)
  const runs = $derived(step.end > step.start)
  const phase = $derived(runs && !lesson.left ? lesson.phase : runs ? 'before' : 'after')
  const isLast = $derived(lesson.at === steps.length - 1)
  const choice = $derived(lesson.choices[lesson.at])

  /** The lesson acts on messages in flight, so it offers their list. */
  const schedules = $derived(
    [...lesson.lesson.scenarios, lesson.lesson.challenge?.solution].some((scenario) =>
      (scenario as Scenario | undefined)?.events?.some((event) => event.do.endsWith('-message')),
    ),
  )
  $effect(() => {
    if (!schedules) return
    // On a small screen the list takes much of the text's room, so the student asks for it.
    if (!untrack(() => media.compact)) ui.drawer = 'flight'
    return () => ui.closeDrawer('flight')
  })
  /** The text after such a challenge is about the checker's result, and is shown with that result. */
  const after = $derived(lesson.isChallenge && lesson.lesson.challenge?.reorders ? [] : step.after)

  let body = $state.raw<HTMLElement>()
  let result = $state.raw<HTMLElement>()
  $effect(() => {
    void lesson.at
    if (body) body.scrollTop = 0
  })
  $effect(() => {
    if (phase === 'after') result?.scrollIntoView({ block: 'nearest' })
  })

  /** The lesson has opened the Code view, and closes it with the step. */
  let opened = false
  function showCode(): void {
    if (!lesson.atEnd) session.seek(step.end)
    opened ||= ui.source === null
    ui.source = {}
  }
  $effect(() => {
    void step
    return () => {
      if (opened && !ui.source?.editing) ui.source = null
      opened = false
    }
  })
  $effect(() => {
    if (!step.source || !lesson.atEnd) return
    const { file, function: rule, first, ran } = step.source
    const caption = ran.length
      ? `Lines of ${rule} that ran in this step: ${linesText(ran)}.`
      : `No line of ${rule} ran in this step.`
    reading.pointed = { file, lines: ran, line: first, caption }
    // On a phone the code takes much of the map, so the student asks for it.
    untrack(() => media.phone || media.flat || ui.source || showCode())
    return () => (reading.pointed = null)
  })
</script>

<nav class="steps" aria-label="Steps">
  {#each steps as { title }, i (i)}
    <button
      aria-label="Step {i + 1}: {title}"
      aria-current={i === lesson.at ? 'step' : undefined}
      class={{ done: i < lesson.at }}
      {title}
      onclick={() => void lesson.go(i)}
    ></button>
  {/each}
</nav>
<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
<div class="body scroll" bind:this={body} tabindex="0" role="group" aria-label="Step {lesson.at + 1}">
  <h2 class="headline">{step.title}</h2>
  <Prose paragraphs={step.before} />
  {#if schedules && ui.drawer !== 'flight' && !lesson.left}
    <button class="outline lines" onclick={() => (ui.drawer = 'flight')}>
      <Icon name="traffic" />Show the messages in flight
    </button>
  {/if}
  {#if lesson.isChallenge && lesson.lesson.challenge}
    <Challenge {lesson} challenge={lesson.lesson.challenge} />
  {/if}
  {#if step.prediction}
    {const { question, options, right } = $derived(step.prediction)}
    <fieldset disabled={phase !== 'before'} data-testid="prediction">
      <legend><Inline text={question} /></legend>
      {#each options as option, i (i)}
        <label
          class={[phase === 'after' && i === right && 'right', phase === 'after' && i === choice && 'chosen']}
        >
          <input type="radio" value={i} bind:group={lesson.choices[lesson.at]} /><span>
            <Inline text={option} />
          </span>
        </label>
      {/each}
      {#if phase === 'after' && choice !== undefined}
        <p class="verdict" role="status">{choice === right ? 'You were right.' : 'Not quite.'}</p>
      {/if}
    </fieldset>
    {#if phase === 'before' && (run.state?.viewers ?? 0) > 1}
      <button class="outline" onclick={() => run.send({ type: 'ask', about: 'option', question, options })}>
        Ask the audience
      </button>
    {/if}
  {/if}
  {#if phase === 'after'}
    <div bind:this={result} class="result"><Prose paragraphs={after} /></div>
    {#if step.source && !(ui.source && reading.pointed)}
      <button class="outline lines" onclick={showCode}><Icon name="code" />Show the lines that ran</button>
    {/if}
  {/if}
  {#if lesson.left}
    <p class="left">The lesson is paused while you explore.</p>
  {/if}
</div>
<div class="foot">
  <button class="outline" disabled={lesson.at === 0} onclick={() => void lesson.go(lesson.at - 1)}>
    Back
  </button>
  <span class="grow"></span>
  {#if lesson.left}
    <button class="solid" onclick={() => void lesson.restart()}>Back to the lesson</button>
  {:else if phase === 'running'}
    <button class="outline" onclick={() => lesson.skip()}>Faster</button>
  {:else if phase === 'before'}
    <button class="solid" disabled={!lesson.ready} onclick={() => lesson.play()}>
      <Icon name="play" />Run it
    </button>
  {:else if !isLast}
    <button class="solid" onclick={() => void lesson.go(lesson.at + 1)}>Next</button>
  {:else if next}
    <button class="outline" onclick={onnext}>Next lesson: {next}</button>
  {/if}
</div>

<style>
  .steps {
    display: flex;
    gap: 4px;
    padding: 0 24px;
    flex: none;
  }
  .steps button {
    flex: 1;
    height: 20px;
    border-radius: 0;
  }
  .steps button::before {
    content: '';
    display: block;
    height: 4px;
    border-radius: 2px;
    background: var(--line);
  }
  .steps .done::before {
    background: var(--ink-3);
  }
  .steps [aria-current]::before {
    background: var(--ink);
  }
  .body {
    flex: 1;
    min-height: 0;
    padding: 6px 24px 16px;
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  .body > :global(*) {
    flex: none;
  }
  fieldset {
    border: 1px solid var(--line-2);
    border-radius: var(--r2);
    padding: 12px 14px;
    min-width: 0;
    margin: 4px 0;
  }
  legend {
    float: left;
    width: 100%;
    margin-bottom: 6px;
    padding: 0;
    font-size: var(--t2);
    font-weight: 650;
    text-wrap: balance;
  }
  label {
    clear: both;
    display: flex;
    gap: 10px;
    align-items: center;
    min-height: 34px;
    padding: 4px 8px;
    margin: 0 -8px;
    font-size: var(--t2);
    border-radius: var(--r1);
  }
  fieldset:enabled label:hover,
  label:has(:checked) {
    background: var(--sunk);
  }
  input {
    accent-color: var(--ink);
    width: 16px;
    height: 16px;
    margin: 0;
    flex: none;
  }
  .right {
    background: var(--legit-soft) !important;
    font-weight: 600;
  }
  .chosen:not(.right) {
    color: var(--ink-3);
    text-decoration: line-through;
  }
  .verdict {
    margin-top: 6px;
    font-weight: 600;
  }
  .result {
    display: grid;
    gap: 12px;
  }
  .result:empty {
    display: none;
  }
  .lines {
    align-self: start;
  }
  .left {
    color: var(--wrong-ink);
  }
  .foot {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 12px 24px;
    flex: none;
  }
  .foot button {
    height: 38px;
    white-space: normal;
    line-height: 1.15;
  }
  @media (max-width: 1099px) {
    .steps,
    .body,
    .foot {
      padding-inline: 16px;
    }
    .foot {
      padding-block: 8px;
    }
    .foot button {
      height: 44px;
    }
    h2 {
      font-size: var(--t3);
    }
    .body {
      gap: 8px;
    }
  }
</style>
