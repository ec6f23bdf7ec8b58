<!-- Shows a poll to the audience. A viewer answers by choosing an option, or a node or link on the map. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { placeName, selectedLinks, selectedPlace } from '../commands/places'
  import Inline from '../ui/Inline.svelte'
  import Options from '../lessons/Options.svelte'
  import type { Predicted } from '../lessons/Step.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import Icon from '../ui/Icon.svelte'
  import { count, plural } from '../util/format'
  import type { Poll, Prediction } from '../wire/messages.gen'
  import { keepVote, ownVote } from './ownVote'
  import { pollAction } from './poll'

  interface Props {
    /** It keeps its id. */
    poll: Poll
    /** A lesson's question whose right option the run has shown. */
    solved: Prediction | null
    predicted?: Predicted | undefined
  }
  let { poll, solved, predicted }: Props = $props()

  const MOST_PLACES = 6

  const { question, about, options = [] } = $derived(poll.asked)
  const isVoter = $derived(!session.owner && !poll.result)
  const watchers = $derived((run.state?.viewers ?? 1) - 1)
  const action = $derived(pollAction())
  let vote = $state.raw(untrack(() => ownVote(poll.id)))

  /** The answers to list: all options, the nodes or links with the most votes, or the links of the selected node. */
  const answers = $derived.by(() => {
    if (about === 'option') return options.map((option) => [option])
    if (poll.result) return poll.result.slice(0, MOST_PLACES).map(({ answer }) => answer)
    return isVoter && about === 'link' ? selectedLinks() : []
  })
  const inWords = (answer: string[]): string => (about === 'option' ? answer.join() : placeName(answer))
  const isSame = (a: string[], b: string[]): boolean => a.toSorted().join() === b.toSorted().join()
  const votesFor = (answer: string[]): number =>
    poll.result?.find((one) => isSame(one.answer, answer))?.votes ?? 0

  /** Records this viewer's answer. An effect below sends it to the server. */
  function give(answer: string[] = []): void {
    vote = { ...vote, answer }
    keepVote(vote)
    predicted?.change(answer.join())
  }

  // An option that was chosen before the question was asked is the vote.
  onMount(() => {
    const early = predicted?.answer ?? ''
    if (isVoter && !vote.answer.length && options.includes(early)) give([early])
  })

  // What was selected before the question is no answer.
  $effect(() => untrack(() => void (isVoter && run.select(null))))
  $effect(() => {
    const place = selectedPlace()
    if (isVoter && place && about === (place.length > 1 ? 'link' : 'node')) untrack(() => give(place))
  })
  // The vote is sent again when the connection is back.
  $effect(() => {
    if (isVoter && run.live && vote.answer.length) run.send(vote)
  })
</script>

<section
  aria-label="Question for the audience"
  {@attach (element) => element.scrollIntoView({ block: 'nearest' })}
>
  <Options
    {question}
    options={answers.map(inWords)}
    chosen={answers.findIndex((answer) => isSame(answer, vote.answer))}
    right={solved?.question === question ? options.indexOf(solved.options[solved.right] ?? '') : undefined}
    votes={poll.result && answers.map(votesFor)}
    onchoose={isVoter ? (i) => give(answers[i]) : null}
  >
    <div class="state">
      <p role="status">
        {#if poll.result}{plural(poll.votes, 'answer')}
        {:else if isVoter && vote.answer.length}
          Your answer: <b><Inline text={inWords(vote.answer)} /></b>. You can still change it.
        {:else if isVoter && about === 'link'}Choose a link on the map, or a node to see its links.
        {:else if isVoter}Choose {about === 'node' ? 'a node on the map' : 'one'}.
        {:else if watchers || poll.votes}
          <b>{count(poll.votes)}</b> of {count(Math.max(watchers, poll.votes))} have answered
        {:else}Nobody is watching yet. Press Q to invite the audience.{/if}
      </p>
      {#if action}<button class="solid" onclick={action.does}>{action.label}</button>{/if}
      {#if session.owner}
        <button class="icon" aria-label="Close the question" onclick={() => session.closePoll(true)}>
          <Icon name="close" small />
        </button>
      {/if}
    </div>
  </Options>
</section>

<style>
  .state {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 12px;
    font-size: max(13px, 0.75em);
  }
  p {
    flex: auto;
    color: var(--ink-2);
  }
  .solid {
    height: auto;
    min-height: 36px;
    white-space: normal;
  }
</style>
