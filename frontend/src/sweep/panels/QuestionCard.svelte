<!-- Shows the row of a ready question. Its button starts the sweep, or opens the sweep that has answered it. -->
<script lang="ts">
  import { sweepPage } from '../../state/sweepPage.svelte'
  import { sweepsApi } from '../api'
  import { runsOf } from '../document'
  import { draft } from '../draft.svelte'
  import { failureAxisOf } from '../failures/axis'
  import { chartOf } from '../questions/answered'
  import type { Illustration } from '../questions/illustration'
  import type { Question } from '../questions/questions'
  import { untunedNote } from '../untuned'
  import CardChart from './CardChart.svelte'
  import Fold from './Fold.svelte'
  import QuestionPicture from './QuestionPicture.svelte'
  import StartButton from './StartButton.svelte'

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
  // Bars of the summary's means would ignore the map's rule against noise, so that card keeps its illustration too.
  // So does a question with two axes.
  const summary = $derived(
    answer && document.axes.length === 1 && !failureAxisOf(document)
      ? Promise.all([sweepsApi.summary(answer), sweepsApi.names(answer)]).catch(() => null)
      : null,
  )
  const untuned = $derived(untunedNote(document))
  const edit = (): void => draft.copyDocument(document, 'A ready question')
</script>

<Fold title={document.name} note={untuned && 'Only PSVR\u00a02 is tuned.'}>
  {#snippet action()}
    <StartButton
      title={document.name}
      runs={runsOf(document)}
      answered={Boolean(answer)}
      disabled={refused && !answer}
      {starting}
      onclick={() => (answer ? sweepPage.open(answer) : question.isLong ? edit() : start())}
    />
  {/snippet}
  {#snippet children(isOpen)}
    {#if isOpen}
      <div class="details">
        <div class="figure">
          {#await summary then found}
            {#if found}<CardChart chart={chartOf(document, ...found)} />
            {:else}<QuestionPicture {illustration} />{/if}
          {/await}
        </div>
        <p>
          {[varies, ...notes, untuned].join(' ')}
          <button class="link" aria-label="Edit question {number}" onclick={edit}>Edit</button>
        </p>
      </div>
    {/if}
  {/snippet}
</Fold>

<style>
  div.details {
    flex-flow: row wrap;
    column-gap: 20px;
    padding-left: 20px;
  }
  .figure {
    flex: 0 1 22em;
    display: grid;
    min-height: 9em;
  }
  .details p {
    flex: 1 1 18em;
  }
</style>
