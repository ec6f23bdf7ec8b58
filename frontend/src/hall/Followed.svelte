<!-- For a watcher: the step of the lesson that the presenter shows. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { showOnly } from '../lessons/parts.svelte.js'
  import Step, { type PollSnippet } from '../lessons/Step.svelte'
  import { api } from '../wire/api'
  import type { Lesson, ShownStep } from '../wire/messages.gen'

  /** `children` stand for a lesson that has not arrived, so that the watcher can still vote. */
  let { shown, poll, children }: { shown: ShownStep; poll: PollSnippet; children: Snippet } = $props()

  let loaded = $state.raw<Lesson>()
  const lesson = $derived(loaded?.name === shown.name ? loaded : undefined)
  const step = $derived(lesson?.steps[shown.step - 1])
  /** The watcher's own predictions, by lesson and step. */
  const choices = $state<Record<string, number>>({})
  const key = $derived(`${shown.name}.${shown.step}`)

  // After a failure, the presenter's next step is another attempt.
  $effect(() => {
    if (!lesson)
      api.lesson(shown.name).then(
        (found) => (loaded = found),
        () => undefined,
      )
  })
  showOnly(() => step)
</script>

{#if lesson && step}
  <Step
    {step}
    number={shown.step}
    over={shown.over}
    after={lesson.challenge && step === lesson.steps.at(-1) ? [] : step.after}
    choice={choices[key]}
    onchoose={shown.over ? null : (option) => (choices[key] = option)}
    {poll}
  >
    {#snippet place()}<p class="place">
        {lesson.title} · Step {shown.step} of {lesson.steps.length}
      </p>{/snippet}
  </Step>
{:else}{@render children()}{/if}
