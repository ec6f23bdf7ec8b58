<!-- Shows the marks of a presenter, a lesson or a poll above the main picture. -->
<script lang="ts">
  import type { Picture } from '../canvas/picture'
  import { leavesOut } from '../run/measures/misses'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import NodeRing from './NodeRing.svelte'

  let { view }: { view: Picture } = $props()

  /** The marks are mounted for the first halo, and then stay, because they remember when the start-up ended. */
  let hasMissed = false
  const hasMisses = $derived(
    (hasMissed ||= comparison.runs.some(({ publications }) => publications.some(leavesOut))),
  )
</script>

{#if hasMisses}
  <Lazy part={() => import('../story/MissedMarks.svelte')} quiet {view} />
{/if}
{#if ui.presenting || session.spotlight}
  <Lazy part={() => import('./Spotlight.svelte')} quiet {view} />
{/if}
{#each ui.pointed as id (id)}<NodeRing {id} {view} />{/each}
{#if run.failedAt}<NodeRing id={run.failedAt} fails {view} />{/if}
