<!--
  Reserves the room for the chart of a run's repair, which is in the later script. Show it if `hasChart` holds.
  It fills the width of its parent, and is 124 px high, or `--low-chart`, for up to four rows above the publications.
  The timers have a column from the width `WITH_TIMERS` on. In a narrower chart, the name of the current step shows its timers on request.
-->
<script lang="ts">
  import type { Run } from '../run/run.svelte'
  import Lazy from '../ui/Lazy.svelte'

  /** `among`: the compared runs, including `of`, whose charts share one time scale. */
  let { of, among = [of] }: { of: Run; among?: readonly Run[] } = $props()
</script>

{#if !of.hunting}
  <div class="repair"><Lazy part={() => import('./Chart.svelte')} quiet {of} {among} /></div>
{/if}

<style>
  .repair {
    --chart-height: var(--low-chart, 124px);
    min-width: 0;
    min-height: var(--chart-height);
  }
</style>
