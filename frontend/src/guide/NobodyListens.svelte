<!-- Shown while nobody subscribes. Offers to let random nodes subscribe. -->
<script lang="ts">
  import { subscribeSome } from '../commands/actions'
  import { plural } from '../util/format'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import Icon from '../ui/Icon.svelte'

  let dismissed = $state('')
  const k = $derived(Math.min(16, Math.max(1, Math.floor(run.world.n / 3))))
  const empty = $derived(
    run.welcomed &&
      session.owner &&
      run.offers('subscribe') &&
      run.live &&
      run.summary !== null &&
      run.summary.subscribers === 0 &&
      !run.events.some((event) => event.do === 'subscribe' && (event.t ?? 0) >= (run.summary?.t ?? 0)) &&
      dismissed !== run.session,
  )
</script>

{#if empty}
  <aside class="message" aria-label="No subscribers">
    <div class="text">
      <h2>No subscribers yet.</h2>
      Nobody would receive a publication {run.protocol?.by_content ? 'about' : 'on'} “{run.defaultChannel()}”.
    </div>
    <button class="solid" onclick={() => void subscribeSome(k)}>Subscribe {plural(k, 'random node')}</button>
    <button class="icon" aria-label="Not now" title="Not now" onclick={() => (dismissed = run.session)}>
      <Icon name="close" small />
    </button>
  </aside>
{/if}

<style>
  h2 {
    display: inline;
  }
</style>
