<!-- Shows the marks of a presenter, a lesson or a poll above the main picture. -->
<script lang="ts">
  import type { Picture } from '../canvas/picture'
  import { run } from '../run/run.svelte'
  import { countOf } from '../run/subscribers'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import NodeRing from './NodeRing.svelte'

  let { view }: { view: Picture } = $props()

  /** The buttons are loaded at the first miss, and then stay. */
  let hasMissed = false
  const hasMisses = $derived(
    (hasMissed ||= comparison.runs.some(({ publications }) =>
      publications.some((p) => countOf(p, 'missed')),
    )),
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
