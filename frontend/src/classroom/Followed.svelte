<!-- Shows a viewer in the audience the lesson step that the presenter is showing. -->
<script lang="ts" module>
  /** The watcher's own predictions, by lesson and step. They outlast the component, which a restart of the server removes. */
  const choices = $state<Record<string, number>>({})
</script>

<script lang="ts">
  import type { Snippet } from 'svelte'
  import { showOnly } from '../lessons/parts.svelte.js'
  import Step, { type PollSnippet } from '../lessons/Step.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { api } from '../wire/api'
  import type { Lesson, ShownStep } from '../wire/messages.gen'

  /** `children` stand for a lesson that has not arrived, so that the watcher can still vote. */
  let { shown, poll, children }: { shown: ShownStep; poll: PollSnippet; children: Snippet } = $props()

  let loaded = $state.raw<Lesson>()
  const name = $derived(shown.name)
  const lesson = $derived(loaded?.name === name ? loaded : undefined)
  const step = $derived(lesson?.steps[shown.step - 1])
  const isChallenge = $derived(Boolean(lesson?.challenge) && step === lesson?.steps.at(-1))
  const key = $derived(`${name}.${shown.step}`)
  /** After a challenge with reordered messages, the closing text is about a search that only the presenter sees. */
  const hidesConclusion = $derived(
    isChallenge && (shown.solved_with ? lesson?.challenge?.reorders : lesson?.challenge?.hides_closing_text),
  )
  const { unsent } = $derived(session.ownVote)

  // After a failure, the next step or connection is another attempt. `shown` changes with every move of the presenter's
  // map, and a request for each move would use up the watcher's rate limit.
  $effect(() => {
    void key
    if (!lesson && run.live)
      api.lesson(name).then(
        (found) => (loaded = found),
        () => undefined,
      )
  })
  showOnly(
    () => step,
    () => isChallenge,
  )

  function choose(option: number): void {
    choices[key] = option
    if (step?.prediction) session.ownVote.keepUnsent({ question: step.prediction.question, option })
  }
</script>

{#if lesson && step}
  <Step
    {step}
    number={shown.step}
    hasRun={shown.has_run}
    after={hidesConclusion ? [] : step.after}
    choice={unsent && unsent.question === step.prediction?.question ? unsent.option : choices[key]}
    onchoose={shown.has_run ? null : choose}
    {poll}
  >
    {#snippet place()}<p class="place">
        {lesson.title} · Step {shown.step} of {lesson.steps.length}
      </p>{/snippet}
    {#if isChallenge}
      <div role="status">
        {#if shown.solved_with}
          <p class="solved heading" {@attach (line) => line.scrollIntoView({ block: 'nearest' })}>
            The presenter’s run has solved the challenge with {shown.solved_with}.
          </p>
        {/if}
      </div>
    {/if}
  </Step>
{:else}{@render children()}{/if}

<style>
  .solved {
    color: var(--legit);
  }
</style>
