<!-- The answers of a poll: all options in their order, or the nodes or links that most have chosen. -->
<script lang="ts">
  import Inline from '../lessons/Inline.svelte'
  import type { Poll } from '../wire/messages.gen'
  import { placeName } from '../commands/places'

  let { poll }: { poll: Poll } = $props()

  const MOST_PLACES = 6
  const result = $derived(poll.result ?? [])
  const most = $derived(result[0]?.votes ?? 1)
  const rows = $derived(
    poll.asked.about === 'option'
      ? (poll.asked.options ?? []).map((text) => ({
          text,
          votes: result.find(({ answer }) => answer[0] === text)?.votes ?? 0,
        }))
      : result.slice(0, MOST_PLACES).map(({ answer, votes }) => ({ text: placeName(answer), votes })),
  )
</script>

<ul>
  {#each rows as { text, votes }, i (i)}
    <li>
      <div class="row"><span><Inline {text} /></span> <b>{votes}</b></div>
      <i style:width="{(100 * votes) / most}%"></i>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 0.7em;
  }
  b {
    flex: none;
  }
  i {
    display: block;
    height: 0.6em;
    min-width: 2px;
    margin-top: 2px;
    border-radius: 3px;
    background: var(--run-b);
  }
</style>
