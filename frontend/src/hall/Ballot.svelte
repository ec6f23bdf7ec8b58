<!-- A watcher answers: by a button, or by a node or link on the map. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import Inline from '../lessons/Inline.svelte'
  import { run } from '../run/run.svelte'
  import type { Poll } from '../wire/messages.gen'
  import { keepVote, ownVote } from './ownVote'
  import { placeName, selectedLinks, selectedPlace } from '../commands/places'

  let { poll }: { poll: Poll } = $props()

  const { about, options = [] } = $derived(poll.asked)
  let vote = $state.raw(untrack(() => ownVote(poll.id)))
  const offered = $derived(about === 'link' ? selectedLinks() : options.map((option) => [option]))
  const inWords = (answer: string[]): string => (about === 'option' ? answer.join() : placeName(answer))

  function give(answer: string[]): void {
    vote = { ...vote, answer }
    keepVote(vote)
  }

  // What was selected before the question is no answer.
  onMount(() => run.select(null))
  $effect(() => {
    const place = selectedPlace()
    if (place && about === (place.length > 1 ? 'link' : 'node')) untrack(() => give(place))
  })
  // Also when the connection is back.
  $effect(() => {
    if (run.live && vote.answer.length) run.send(vote)
  })
</script>

<p role="status">
  {#if vote.answer.length}Your answer: <b><Inline text={inWords(vote.answer)} /></b>. You can still change it.
  {:else if about === 'link'}Choose a link on the map, or a node to see its links.
  {:else if about === 'node'}Choose a node on the map.
  {:else}Choose one.{/if}
</p>
<div class={['buttons', { column: about === 'option' }]}>
  {#each offered as answer (answer)}
    {const given = $derived(answer.join() === vote.answer.join())}
    <button class={given ? 'solid' : 'outline'} aria-pressed={given} onclick={() => give(answer)}>
      <span><Inline text={inWords(answer)} /></span>
    </button>
  {/each}
</div>

<style>
  .column {
    flex-direction: column;
  }
  button {
    height: auto;
    min-height: 44px;
    white-space: normal;
  }
</style>
