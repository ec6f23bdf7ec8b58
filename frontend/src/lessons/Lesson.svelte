<!-- Shows a lesson one step at a time: first a prediction, then the run, and then its explanation. -->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte'
  import { reading } from '../code/reading.svelte'
  import { linesText } from '../code/rules'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { media } from '../util/media.svelte'
  import Challenge from './Challenge.svelte'
  import type { OpenLesson } from './lesson.svelte.js'
  import Step, { type PollSnippet } from './Step.svelte'
  import { watchVerdict } from './verdict.svelte.js'

  /** `name`: says which lesson this is. */
  let { lesson, name, poll }: { lesson: OpenLesson; name: Snippet; poll: PollSnippet } = $props()

  const { steps, challenge } = $derived(lesson.lesson)
  const { step, phase, at } = $derived(lesson)
  const isPlaying = $derived(run.state?.playing === true && !lesson.left)
  const verdict = $derived.by(watchVerdict(untrack(() => lesson)))

  // Every play button and Space run the step, and stop at its end.
  $effect(() => {
    if (phase !== 'before' || lesson.left) return
    session.runsStep = () => lesson.play()
    return () => (session.runsStep = null)
  })
  // The audience gets a step only together with its run.
  $effect(() => {
    const solved_with = verdict?.state === 'solved' ? verdict.text : null
    const shown = { name: lesson.lesson.name, step: at + 1, has_run: phase === 'after', solved_with }
    if (!lesson.awaitsRun) session.presenterMap.report({ lesson: lesson.left ? null : shown })
  })
  onDestroy(() => session.presenterMap.report({ lesson: null }))

  /** A step's run usually opens sooner, and a note would only make the text jump. */
  const LATE_MS = 3000
  let isLate = $state(false)
  $effect(() => {
    isLate = false
    if (!lesson.awaitsRun) return
    const timer = setTimeout(() => (isLate = true), LATE_MS)
    return () => clearTimeout(timer)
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

<!-- The challenge shows its closing text itself, because that text may have to wait for the solution. -->
<Step
  {step}
  number={at + 1}
  hasRun={phase === 'after'}
  after={lesson.isChallenge ? [] : step.after}
  choice={lesson.choices[at]}
  onchoose={phase === 'before' ? (option) => (lesson.choices[at] = option) : null}
  {poll}
>
  {#snippet place()}
    <div class="row place">
      {@render name()}
      <span class="quiet">
        <select aria-label="Step" value={at} onchange={(e) => void lesson.go(Number(e.currentTarget.value))}>
          {#each steps as { title }, i (i)}
            <option value={i}>{i === at ? `Step ${i + 1} of ${steps.length}` : `${i + 1}. ${title}`}</option>
          {/each}
        </select>
        <Icon name="chevron" small />
      </span>
    </div>
    {#if !ui.presenting}
      <div class="progress">
        {#each steps.keys() as i (i)}<i class={{ reached: i <= at }}></i>{/each}
      </div>
    {/if}
  {/snippet}
  {#if lesson.isChallenge && challenge}<Challenge {lesson} {challenge} {verdict} />{/if}
  {#if isLate || (lesson.hasFailed && lesson.left)}
    <p class="amber" role="status" {@attach (note) => note.scrollIntoView({ block: 'nearest' })}>
      The pictures do not show this step yet.
      {#if isLate}Its run is being opened…
      {:else}<button class="link" onclick={() => void lesson.restart()}>Open its run again</button>{/if}
    </p>
  {:else if lesson.left}<p class="amber">The lesson is paused while you explore.</p>
  {:else}
    {#if step.show.includes('messages') && ui.drawer !== 'flight'}
      <button class="outline more" onclick={() => (ui.drawer = 'flight')}>
        <Icon name="traffic" />Show the messages in flight
      </button>
    {/if}
    {#if phase === 'after' && step.source && !(ui.source && reading.pointed)}
      <button class="outline more" onclick={showCode}><Icon name="code" />Show the lines that ran</button>
    {/if}
    {#if lesson.question && !session.poll && !ui.presenting && (run.state?.viewers ?? 0) > 1}
      <button class="outline more" onclick={() => lesson.ask()}>Ask the audience</button>
    {/if}
  {/if}
</Step>
{#if !ui.presenting}
  <div class="foot">
    {#if at > 0}<button class="outline" onclick={() => void lesson.go(at - 1)}>Back</button>{/if}
    <!-- It is the same button in every phase, so that it keeps the focus. -->
    <button
      class={['main', lesson.isChallenge && !lesson.left ? 'outline' : 'solid']}
      disabled={!isPlaying && !lesson.canAdvance}
      onclick={() => (isPlaying ? session.pause() : lesson.advance())}
    >
      {#if lesson.left}Back to the lesson
      {:else if isPlaying}<Icon name="pause" />Pause
      {:else if phase !== 'after'}<Icon name="play" />Run it
      {:else if at < steps.length - 1}Next
      {:else if lesson.next}Next lesson: {lesson.next.title}
      {:else}Back to Learn{/if}
    </button>
    {#if phase === 'running'}<button class="outline" onclick={() => lesson.advance()}>Faster</button>{/if}
  </div>
{/if}

<style>
  .quiet {
    flex: none;
    width: 7.8em;
    height: 1.9em;
    margin-right: -5px;
  }
  select {
    padding-left: 0;
    text-align: right;
  }
  .progress {
    display: flex;
    gap: 4px;
    margin-top: 6px;
  }
  i {
    flex: 1;
    height: 4px;
    border-radius: 2px;
    background: var(--line);
  }
  .reached {
    background: var(--ink);
  }
  .more {
    justify-self: start;
  }
  .foot {
    display: flex;
    gap: 8px;
    padding: calc(var(--gap) - 6px) var(--side) var(--gap);
  }
  .foot button {
    height: var(--control);
    font-size: 15px;
  }
  .main {
    flex: 1;
    white-space: normal;
    line-height: 1.15;
  }
</style>
