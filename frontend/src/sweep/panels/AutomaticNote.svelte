<!-- Lists the values that Ringcast has chosen for the runs of a sweep. The times are shown, and the rest unfolds. -->
<script lang="ts">
  import { rangeText } from '../automatic'
  import type { Ranges } from '../automatic'
  import { titleOfPath } from '../fields'
  import type { SweepField } from '../fields'

  let { ranges, fields }: { ranges: Ranges; fields: readonly SweepField[] } = $props()
  const SHOWN: Record<string, string> = { 'workload.start_s': 'traffic from', duration_s: 'runs last' }
  const TITLES: Record<string, string> = { 'radio.kind': 'Radio' }
  const shown = $derived(
    Object.entries(SHOWN).flatMap(([path, words]) =>
      ranges[path] ? `${words} ${rangeText(ranges[path], 's')}` : [],
    ),
  )
  const all = $derived(
    Object.entries(ranges).map(([path, values]) => {
      const { title, unit } = titleOfPath(path, fields)
      return `${TITLES[path] ?? title}: ${rangeText(values, unit)}`
    }),
  )
</script>

{#if all.length}
  <details class="help" data-testid="sweep-automatic">
    <summary>Automatic values{shown.length ? `: ${shown.join(', ')}` : ''}</summary>
    {all.join(' · ')}
  </details>
{/if}

<style>
  summary {
    width: fit-content;
    cursor: pointer;
  }
</style>
