<!-- Says which rule set a node's variable or routing entry, and what triggered that rule. -->
<script lang="ts">
  import { secondsText } from '../util/format'
  import { run } from '../run/run.svelte'
  import { api, asProblem } from '../wire/api'
  import { latestAnswer } from '../wire/question.svelte'

  interface Props {
    session?: string
    node: string
    /** The layer and label of the variable. */
    layer?: string
    fact?: string
    /** The key and channel of a routing entry, instead of a variable. */
    entry?: number
    channel?: string
    /** The time at which the node had that value; by default the moment that the run shows. */
    t?: number
  }
  let { session = run.session, node, layer, fact, entry, channel, t }: Props = $props()

  const answer = latestAnswer(
    () => (signal) => api.origin(session, node, { layer, fact, entry, channel, t }, signal),
  )
</script>

<span aria-live="polite" data-testid="origin">
  {#await answer()}
    <span class="mute">Looking back …</span>
  {:then origin}
    {#if origin?.t}At {secondsText(origin.t)}{/if}
    {origin?.text}
  {:catch error}
    {asProblem(error).message}
  {/await}
</span>
