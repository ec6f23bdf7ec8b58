<!-- Says that nobody has subscribed yet, and offers to let random nodes subscribe. -->
<script lang="ts">
  import { subscribeSome } from '../commands/networkActions'
  import { plural } from '../util/format'
  import { nodeCount } from '../run/model'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { hasSubscriptions } from '../run/measures/misses'
  import Note from './Note.svelte'

  let dismissed = $state('')
  const k = $derived(Math.min(16, Math.max(1, Math.floor(nodeCount(run.world) / 3))))
  const empty = $derived(
    run.welcomed &&
      session.owner &&
      run.offers('subscribe') &&
      run.live &&
      run.summary !== null &&
      run.summary.subscribers === 0 &&
      // A healing or a relapse matters more.
      !['healing', 'relapse'].includes(run.summary.stopwatch.phase) &&
      !hasSubscriptions(run.events, run.publications) &&
      dismissed !== run.session,
  )
</script>

{#if empty}
  <Note role="group" aria-label="No subscribers" ondismiss={() => (dismissed = run.session)}>
    Nobody would receive a publication {run.protocol?.by_content ? 'about' : 'on'} “{run.defaultChannel()}”
    yet.
    {#snippet actions()}
      <button class="link offer" onclick={() => void subscribeSome(k)}>
        Subscribe {plural(k, 'random node')}
      </button>
    {/snippet}
  </Note>
{/if}
