<!-- Shows the card of a ready question. A click starts its sweep, or opens the sweep that has answered it. -->
<script lang="ts">
  import { run } from '../../run/run.svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import CardFrame from '../../ui/CardFrame.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { plural } from '../../util/format'
  import { sweepsApi } from '../api'
  import { runsOf } from '../document'
  import { draft } from '../draft.svelte'
  import { chartOf } from '../questions/answered'
  import type { Illustration } from '../questions/illustration'
  import type { Question } from '../questions/questions'
  import CardChart from './CardChart.svelte'
  import QuestionPicture from './QuestionPicture.svelte'

  interface Props {
    question: Question
    number: number
    illustration: Illustration
    /** The id of the sweep that has answered the question. */
    answer: string | undefined
    refused: boolean
    starting: boolean
    start: () => void
  }
  let { question, number, illustration, answer, refused, starting, start }: Props = $props()

  const { document, varies, notes } = $derived(question)
  // Without a summary, the card keeps its illustration, and the result page reports what is wrong.
  const summary = $derived(answer ? sweepsApi.summary(answer).catch(() => null) : null)
</script>

<CardFrame>
  {#snippet figure()}
    {#await summary then found}
      {#if found}<CardChart chart={chartOf(document, found, run.protocol)} />
      {:else}<QuestionPicture {illustration} />{/if}
    {/await}
  {/snippet}
  <h3>
    <button
      class="opens"
      disabled={refused && !answer}
      aria-busy={starting}
      onclick={() => (answer ? sweepPage.open(answer) : start())}
    >
      {document.name}
      {#if answer}<span class="action answered"><Icon name="tick" small />Answered</span>
      {:else}
        <span class="action runs">
          <Icon name="play" small />{starting ? 'Starting…' : plural(runsOf(document), 'run')}
        </span>
      {/if}
    </button>
  </h3>
  <p>
    {varies}
    {notes.join(' ')}
    <button
      class="link"
      aria-label="Edit question {number}"
      onclick={() => draft.copyDocument(document, 'A ready question')}
    >
      Edit
    </button>
  </p>
</CardFrame>

<style>
  .opens {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 8px;
    margin-bottom: 2px;
    line-height: 1.25;
  }
  .action {
    flex: none;
    display: flex;
    align-items: baseline;
    gap: 3px;
    padding: 4px 0;
    font-size: 0.87em;
  }
  .action :global(.ic) {
    align-self: center;
    width: 1.1em;
    height: 1.1em;
  }
  .runs {
    padding-inline: 7px 10px;
    border-radius: 1em;
    background: var(--ink);
    color: var(--paper);
  }
  .answered {
    color: var(--legit);
  }
  /* It lies above the button that covers the card, with a margin for fingers. */
  .link {
    position: relative;
    min-height: 0;
    font-size: inherit;
  }
  .link::after {
    content: '';
    position: absolute;
    inset: -8px -8px -8px -4px;
  }
</style>
