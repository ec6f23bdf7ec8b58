<!-- Shows the text of a lesson's step: what is about to happen, a question, and what the run has shown. -->
<script lang="ts" module>
  import type { Snippet } from 'svelte'

  /** The viewer's answer to the step's question, in words, which is also the viewer's vote. */
  export interface Predicted {
    answer: string | undefined
    change(answer: string): void
  }

  /** The audience's poll. It gets the step's prediction once the run has shown the right option. */
  export type PollSnippet = Snippet<[solved: Prediction | null, predicted?: Predicted]>
</script>

<script lang="ts">
  import { untrack } from 'svelte'
  import { session } from '../run/session.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { media } from '../util/media.svelte'
  import type { LessonStep, Prediction } from '../wire/messages.gen'
  import Options from './Options.svelte'
  import Prose from './Prose.svelte'

  interface Props {
    step: LessonStep
    /** 1 is the first. */
    number: number
    hasRun: boolean
    after?: readonly string[]
    choice: number | undefined
    /** null: it is too late to predict. */
    onchoose: ((option: number) => void) | null
    /** Says where in the lesson the step is. */
    place: Snippet
    poll: PollSnippet
    children?: Snippet
  }
  let { step, number, hasRun, after = step.after, choice, onchoose, place, poll, children }: Props = $props()

  /** On a projector the result takes the place of the first text, so that the pictures keep their size. */
  const swaps = $derived(ui.presenting && step.end > step.start && after.length > 0)

  /** A poll about something else follows the step's result, so that the result does not read as its answer. */
  const asksOther = $derived(
    Boolean(session.poll) && session.poll?.asked.question !== step.prediction?.question,
  )
  const predicted = $derived.by((): Predicted => {
    const options = step.prediction?.options ?? []
    return {
      answer: options[choice ?? -1],
      change: (answer) => options.includes(answer) && onchoose?.(options.indexOf(answer)),
    }
  })
  /** In a tall column the heading and the choice of the step stay in view while the text scrolls. */
  const pinsHead = $derived(!ui.presenting && !media.compact && !media.flat)

  let body = $state.raw<HTMLElement>()
  let result = $state.raw<HTMLElement>()
  $effect(() => {
    void step
    // A viewer's open poll scrolls itself into view.
    if (untrack(() => !session.owner && session.poll?.result === null)) return
    // On a phone the whole column may scroll.
    for (const box of [body, body?.parentElement]) box?.scrollTo(0, 0)
  })
  $effect(() => {
    if (hasRun && step.end > step.start) result?.scrollIntoView({ block: 'nearest' })
  })
</script>

{#snippet head()}
  <div class={['head', pinsHead && 'pinned']}>
    <div>{@render place()}</div>
    <h2 class="headline">{step.title}</h2>
  </div>
{/snippet}

{#if pinsHead}{@render head()}{/if}
<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
<div
  class={['step', 'scroll', { swaps }]}
  bind:this={body}
  tabindex="0"
  role="group"
  aria-label="Step {number}"
>
  {#if !pinsHead}{@render head()}{/if}
  <div class={['text', swaps && hasRun && 'unseen']}><Prose paragraphs={step.before} /></div>
  {#if session.poll && !asksOther}{@render poll(hasRun ? step.prediction : null, predicted)}
  {:else if step.prediction && !session.poll}
    {const { question, options, right } = $derived(step.prediction)}
    <div class="prediction" data-testid="prediction">
      <Options {question} {options} chosen={choice} right={(hasRun ? right : null) ?? undefined} {onchoose} />
      {#if hasRun && choice !== undefined}
        <p class={['heading', ui.presenting && 'aloud']} role="status">
          {#if right === null}This question has no grade. Compare your answer with the result.
          {:else}{choice === right ? 'You were right.' : 'Not quite.'}{/if}
        </p>
      {:else if choice !== undefined && session.followedStep && session.ownVote.unsent?.question === question}
        <p class="mute" role="status" {@attach (status) => status.scrollIntoView({ block: 'nearest' })}>
          Your answer will be sent if the presenter opens a poll.
        </p>
      {/if}
    </div>
  {/if}
  {#if swaps || (hasRun && after.length)}
    <div class={['text', !hasRun && 'unseen']} bind:this={result}><Prose paragraphs={after} /></div>
  {/if}
  {#if asksOther}<div class="other">{@render poll(null)}</div>{/if}
  {@render children?.()}
</div>

<style>
  .step,
  .head,
  .text,
  .prediction {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 12px;
  }
  .step {
    position: relative;
    gap: var(--gap);
    padding: var(--top) var(--side) 6px;
    outline-offset: -2px;
  }
  .head {
    gap: var(--gap);
  }
  .pinned {
    padding: var(--top) var(--side) 6px;
  }
  .pinned + .step {
    padding-top: calc(var(--gap) - 6px);
  }
  .other {
    padding-top: var(--gap);
    border-top: 1px solid var(--line);
  }
  .swaps .text {
    grid-area: 2 / 1;
  }
  .unseen {
    visibility: hidden;
  }
  :global(.learning-above) .head {
    display: flex;
    flex-flow: row-reverse wrap;
    align-items: baseline;
    gap: 0 1em;
  }
  :global(.learning-above) h2 {
    flex: auto;
  }
  :global(.learning-above) .text {
    gap: 2px;
  }
  .prediction > .mute {
    scroll-margin-bottom: 8px;
  }
</style>
