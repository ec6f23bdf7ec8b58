<!-- Stands in for a chart in which no run has a value: it says why, and lists the runs. -->
<script lang="ts">
  import { capitalise, count } from '../../util/format'
  import { range } from '../../util/lists'
  import { valueName } from '../dimensions'
  import type { Result } from '../result.svelte'
  import type { Cell } from '../results'

  let { result, choose }: { result: Result; choose: (run: number) => Promise<void> } = $props()
  const MOST_RUNS = 1000
  const { cells, measure, shown, progress } = $derived(result)
  const seeds = $derived(result.document?.repetitions ?? 0)
  const listed = $derived(Math.min(seeds, Math.ceil(MOST_RUNS / cells.length)))
  const nameOf = ({ xi, si, fi }: Cell): string =>
    [
      shown.facet && valueName(shown.facet, fi),
      shown.x && valueName(shown.x, xi),
      shown.series && valueName(shown.series, si),
    ]
      .filter(Boolean)
      .join(', ') || 'All runs'
</script>

<div class="runs scroll" data-testid="sweep-no-values">
  <p class="lead">
    {#if result.relative}
      No pair of runs has a relative value to draw{progress.state === 'pending' ? ' yet' : ''}.
    {:else if cells.some(({ spread }) => spread.unhealed)}
      No run has healed, so there is no {measure.title} to draw.
    {:else if measure.group === 'Healing'}
      The {measure.title} was not measured, so there is nothing to draw.
    {:else}
      No run has a value for “{measure.title}”, so there is nothing to draw.
    {/if}
    {#if progress.state === 'final'}
      Choose a run to see why.
      {#if listed < seeds}The first {count(listed)} runs of each point are listed.{/if}
    {/if}
  </p>
  {#each progress.state === 'final' ? cells : [] as cell (cell.point)}
    <div role="group" aria-label={nameOf(cell)}>
      <b>{capitalise(nameOf(cell))}</b>
      {#each range(listed) as k (k)}
        {const run = $derived(cell.point * seeds + k)}
        <button
          class={result.selected === run ? 'solid' : 'outline'}
          aria-pressed={result.selected === run}
          onclick={() => void choose(run)}
        >
          Seed {(result.document?.first_seed ?? 1) + k}
        </button>
      {/each}
    </div>
  {/each}
</div>

<style>
  .runs {
    flex: 1 1 0;
    min-height: 0;
  }
  [role='group'] {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin-top: 14px;
  }
  b {
    width: 100%;
  }
</style>
