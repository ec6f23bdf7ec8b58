<!-- Shows a poll to the audience. A viewer answers by choosing an option, or a node or link on the map. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { placeName, selectedLinks, selectedPlace } from '../commands/places'
  import Inline from '../ui/Inline.svelte'
  import Options from '../lessons/Options.svelte'
  import type { Predicted } from '../lessons/Step.svelte'
  import { mostVotes } from '../run/ownPoll'
  import { isSameAnswer } from '../run/ownVote.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import Icon from '../ui/Icon.svelte'
  import { count, plural } from '../util/format'
  import type { Poll, Prediction } from '../wire/messages.gen'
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
  const audience = $derived(poll.votes + poll.waiting)
  const earlierVotes = $derived(mostVotes(poll))
  const action = $derived(pollAction())
  const chosen = $derived(session.ownVote.chosenIn(poll.id))
  const reply = $derived(chosen.length ? session.ownVote.reply : null)
  /** The answer that the server has confirmed; empty: none. */
  const counted = $derived((reply?.type === 'voted' && reply.answer) || [])
  const isCounted = $derived(isSameAnswer(counted, chosen))

  /** The answers to list: all options, the nodes or links with the most votes, or the links of the selected node. */
  const answers = $derived.by(() => {
    if (about === 'option') return options.map((option) => [option])
    if (poll.result) return poll.result.slice(0, MOST_PLACES).map(({ answer }) => answer)
    return isVoter && about === 'link' ? selectedLinks() : []
  })
  const inWords = (answer: string[]): string => (about === 'option' ? answer.join() : placeName(answer))
  const votesFor = (answer: string[]): number =>
    poll.result?.find((one) => isSameAnswer(one.answer, answer))?.votes ?? 0

  function give(answer: string[] = []): void {
    predicted?.change(answer.join())
    session.ownVote.give(poll, answer)
  }

  /** Scrolls to the state of a voter's answer when it changes, because a longer text can end below a phone's screen. */
  function keepInView(status: HTMLElement): (() => void) | undefined {
    if (!chosen.length) return undefined
    void [poll.result, run.live] // These can move the text without resizing it.
    const observer = new ResizeObserver(() => status.scrollIntoView({ block: 'nearest' }))
    observer.observe(status)
    return () => observer.disconnect()
  }

  // An option that was chosen before the question was asked is the vote.
  onMount(() => {
    const early = predicted?.answer ?? ''
    if (isVoter && !chosen.length && options.includes(early)) give([early])
  })

  // What was selected before the question is no answer.
  $effect(() => untrack(() => void (isVoter && run.select(null))))
  // Beside the result, a selection would look like the answer that counts.
  const isUncounted = $derived(about !== 'option' && Boolean(poll.result && reply) && !isCounted)
  $effect(() => {
    if (isUncounted) untrack(() => run.select(null))
  })
  $effect(() => {
    const place = selectedPlace()
    if (isVoter && place && about === (place.length > 1 ? 'link' : 'node')) untrack(() => give(place))
  })
</script>

<section
  aria-label="Question for the audience"
  data-poll
  {@attach (element) => element.scrollIntoView({ block: 'nearest' })}
>
  <Options
    {question}
    options={answers.map(inWords)}
    chosen={answers.findIndex((answer) => isSameAnswer(answer, poll.result ? counted : chosen))}
    right={solved?.question === question && solved.right !== null
      ? options.indexOf(solved.options[solved.right] ?? '')
      : undefined}
    votes={poll.result && answers.map(votesFor)}
    onchoose={isVoter ? (i) => give(answers[i]) : null}
  >
    <div class="state">
      <p role="status" {@attach keepInView}>
        {#if poll.result}
          {plural(poll.votes, 'answer')}{#if chosen.length}.
            {#if !reply}Checking whether your answer arrived…
            {:else if isCounted}Your answer was counted.
            {:else if counted.length}<b>The question closed before your change arrived.</b> Your earlier answer
              was counted.
            {:else}<b>The question closed without your answer.</b>{/if}
          {/if}
        {:else if isVoter && chosen.length && !reply && run.live}
          Sending <b><Inline text={inWords(chosen)} /></b>…
        {:else if isVoter && chosen.length && !reply}
          Not confirmed yet: <b><Inline text={inWords(chosen)} /></b>. It is sent when the server is back.
        {:else if isVoter && reply?.type === 'error'}
          <b>Your answer was refused:</b>
          {reply.message}.
          <button class="link" onclick={() => give(chosen)}>Send it again</button>
        {:else if isVoter && counted.length}
          Your answer: <b><Inline text={inWords(isCounted ? chosen : counted)} /></b>.
          {run.live
            ? 'The server has it, and you can still change it.'
            : 'It is sent again when the connection returns.'}
        {:else if isVoter && about === 'link'}Choose a link on the map, or a node to see its links.
        {:else if isVoter}Choose {about === 'node' ? 'a node on the map' : 'one'}.
        {:else if audience || earlierVotes}
          <b>{count(poll.votes)}</b> of {count(audience)} have answered{#if earlierVotes > poll.votes}.
            <b>The server had {plural(earlierVotes, 'answer')} before it restarted.</b>
          {/if}
        {:else}No viewer is connected at the moment. Press Q to invite the audience.{/if}
      </p>
      {#if action}<button class="solid" disabled={!run.live} onclick={action.does}>
          {action.label}
        </button>{/if}
      {#if session.owner}
        <button
          class="icon"
          aria-label="Close the question"
          disabled={!run.live}
          onclick={() => session.closePoll(true)}
        >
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
    scroll-margin-bottom: 8px;
  }
  .solid {
    height: auto;
    min-height: 36px;
    white-space: normal;
  }
</style>
