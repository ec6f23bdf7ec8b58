<!--
  Reserves the room for the chart of a run's repair, which is in the later script. Show it if `hasChart` holds.
  It fills the width of its parent, and is 124 px high for up to five rows above the publications.
  The timers have a column from the width `WITH_TIMERS` on. A narrower chart names only the current step's timers, in a line below it.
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
    min-width: 0;
    min-height: 124px;
  }
</style>
