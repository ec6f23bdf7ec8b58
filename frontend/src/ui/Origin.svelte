<!-- Who set what a node shows, a fact or an entry of its routing table, and what had caused that. -->
<script lang="ts">
  import { clock } from '../util/format'
  import { run } from '../run/run.svelte'
  import { api, asProblem, patiently } from '../wire/api'

  interface Props {
    session?: string
    node: string
    /** Of a fact. */
    layer?: string
    fact?: string
    /** Instead of a fact. */
    entry?: number
    channel?: string
    /** When it showed that; by default at the moment that the run shows. */
    t?: number
  }
  let { session = run.session, node, layer, fact, entry, channel, t }: Props = $props()

  const answer = $derived(patiently(() => api.origin(session, node, { layer, fact, entry, channel, t })))
</script>

<span aria-live="polite" data-testid="origin">
  {#await answer}
    <span class="mute">Looking back …</span>
  {:then origin}
    {#if origin.t}At {clock(origin.t, 1)}{/if}
    {origin.text}
  {:catch error}
    {asProblem(error).message}
  {/await}
</span>
