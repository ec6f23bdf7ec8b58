<!-- Where the compared runs first differ, in words, with a mark on the time line and the way there. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from './comparison.svelte'
  import { firstDifference } from './difference'

  const EVERY_S = 1
  /** Shortly before it, so that one sees it come. */
  const BEFORE_S = 1

  /** Curves and deliveries are not reactive: look again after this many seconds of the run, and whenever it jumps. */
  const moment = $derived(Math.floor(run.present / EVERY_S))
  const difference = $derived.by(() => {
    void [moment, run.state?.jumps]
    return firstDifference(
      comparison.runs.map(({ model, measures }, k) => ({
        title: comparison.titles[k] ?? '',
        curves: model.curves,
        publications: measures.deliveryRatio.settled(moment * EVERY_S),
      })),
    )
  })

  $effect(() => {
    session.difference = difference && {
      t: difference.t,
      symbol: 'differs',
      effect: 'none',
      label: 'first difference',
      node: -1,
    }
  })
  onMount(() => () => (session.difference = null))
</script>

<p class="difference" data-testid="first-difference">
  {#if difference}
    <span><b>First difference.</b> {difference.text}</span>
    {#if session.owner}
      <button class="outline" onclick={() => session.seek(Math.max(0, difference.t - BEFORE_S))}>
        Go there
      </button>
    {/if}
  {:else}
    <span class="mute">No difference yet in who gets publications, or in what is correct.</span>
  {/if}
</p>

<style>
  .difference {
    display: flex;
    align-items: center;
    gap: 12px;
    min-width: 0;
    color: var(--ink-2);
    text-wrap: pretty;
  }
  b {
    color: var(--ink);
    font-weight: 650;
  }
  .outline {
    flex: none;
  }
</style>
