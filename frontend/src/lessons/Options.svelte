<!-- Shows a question with its options, for a lesson's prediction or for a poll and its result. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import Icon from '../ui/Icon.svelte'
  import { plural } from '../util/format'
  import Inline from '../ui/Inline.svelte'

  interface Props {
    question: string
    options: readonly string[]
    chosen: number | undefined
    /** The option that the run has shown to be right. */
    right: number | undefined
    /** The votes of each option; null: they are not known. */
    votes?: number[] | null
    /** null: nothing can be chosen. */
    onchoose: ((option: number) => void) | null
    /** The state of a poll. On a projector it stands beside the question. */
    children?: Snippet
  }
  let { question, options, chosen, right, votes = null, onchoose, children }: Props = $props()

  const id = $props.id()
  const total = $derived(votes?.reduce((sum, k) => sum + k, 0) || 1)
</script>

<div class="question" role="group" aria-labelledby={id}>
  <h2 {id}><Inline text={question} /></h2>
  <div class="options">
    {#each options as option, i (i)}
      <label class={[i === right && 'right', right !== undefined && i !== right && i === chosen && 'wrong']}>
        <input
          type="radio"
          name={id}
          checked={i === chosen}
          disabled={!onchoose}
          onchange={() => onchoose?.(i)}
        />
        <span class="text"><Inline text={option} /></span>
        {#if i === right}<Icon name="tick" /><span class="aloud">(the right answer)</span>{/if}
        {#if votes}
          <small data-testid="votes">{plural(votes[i] ?? 0, 'vote')}</small>
          <i style:width="{(100 * (votes[i] ?? 0)) / total}%"></i>
        {/if}
      </label>
    {/each}
  </div>
  {@render children?.()}
</div>

<style>
  .question,
  .options {
    display: flex;
    flex-flow: var(--flow, column);
    gap: 0.5em;
  }
  .question {
    column-gap: 1em;
    font-size: var(--t2);
    overflow-wrap: anywhere;
  }
  h2 {
    align-content: center;
    font-size: var(--asked, 1.06em);
    font-weight: 650;
  }
  h2,
  .options,
  label,
  .text {
    flex: auto;
  }
  :global(.learning-above) .options:not(:last-child) {
    order: 1;
    flex-basis: 100%;
  }
  /* Many long options need fewer lines in two columns. */
  :global(.learning-above) .options:has(> :nth-child(5)) > label {
    max-width: calc(50% - 0.25em);
  }
  label {
    position: relative;
    display: flex;
    align-items: center;
    gap: 0.7em;
    min-height: var(--control);
    padding: 0.35em 0.85em;
    overflow: hidden;
    border: 1px solid var(--line-2);
    border-radius: var(--r2);
    background: var(--panel);
  }
  label:has(:enabled):hover,
  label:has(:checked) {
    border-color: var(--ink);
    cursor: pointer;
  }
  input {
    flex: none;
    width: 18px;
    height: 18px;
    accent-color: var(--ink);
  }
  /* On a projector nobody chooses while the audience votes, and the options need the width. */
  :global(.presenting) input:disabled {
    display: none;
  }
  :global(.presenting) label {
    font-weight: 600;
  }
  label.right {
    border-color: var(--legit);
    background: var(--legit-soft);
    font-weight: 600;
  }
  .wrong .text {
    text-decoration: line-through;
  }
  small {
    flex: none;
    font-weight: 400;
    color: var(--ink-2);
  }
  i {
    position: absolute;
    inset: auto 0 0;
    height: 5px;
    background: var(--ink-2);
  }
</style>
