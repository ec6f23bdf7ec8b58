<!-- Shows the selected run: its network, its metrics, its rank among the seeds, and the button that opens it. -->
<script lang="ts">
  import { clock, count, capitalise } from '../../util/format'
  import { opening } from '../../state/open.svelte'
  import { titleWithUnit, formatMeasure, withoutBreaks } from '../measures'
  import { openRunNumber, openRun } from '../openRun'
  import { pointName } from '../dimensions'
  import { rankOf } from '../results'
  import type { Result } from '../result.svelte'
  import RunNetwork from './RunNetwork.svelte'
  import Seeds from './Seeds.svelte'

  let { result }: { result: Result } = $props()
  const run = $derived(result.run)
  const coming = $derived(result.selected !== null && run === null)
  const metric = $derived(result.measure.name)
  const own = $derived.by(() => {
    const { dots } = result
    if (!dots || !run) return []
    return dots.run.flatMap((number, i) =>
      dots.point[i] === run.point ? { run: number, value: dots.value[i]! } : [],
    )
  })
  const value = $derived(run?.metrics[metric] ?? null)
  const spread = $derived(result.spreadAt(run?.point))
  const median = $derived(spread?.median_run ?? null)
  const rank = $derived.by(() => {
    if (value === null || !own.length) return ''
    const at = rankOf(
      value,
      own.map((d) => d.value),
      result.measure.better,
    )
    // The dots may be only a sample of the runs.
    const all = spread?.n ?? own.length
    if (own.length >= all) return `${count(at)} of ${count(all)}`
    return `about ${count((at / own.length) * all)} of ${count(all)}`
  })
  const figures = $derived(
    Object.entries(run?.metrics ?? {})
      .filter(([name]) => name !== metric)
      .map(([name, v]) => [result.measureOf(name), v] as const),
  )
</script>

<header>
  <p class="help">Selected run</p>
  {#if run}
    <h2 data-testid="sweep-run" data-run={run.run} data-seed={run.seed} data-digest={run.digest}>
      {capitalise(
        withoutBreaks([pointName(run.values, result.dims), `seed ${run.seed}`].filter(Boolean).join(', ')),
      )}
    </h2>
  {:else}
    <h2>{coming ? '…' : 'None yet'}</h2>
  {/if}
</header>
{#if !run}
  {#if !coming}
    <p class="mute">Every dot is a run. Click one to see its network and to open it.</p>
  {/if}
{:else}
  <RunNetwork {result} run={run.run} />
  <div class="ways">
    <button class="solid wide" disabled={opening.busy} onclick={() => void openRun(result, run)}>
      {opening.busy ? 'Opening…' : 'Open this run'}
    </button>
    {#if median !== null && median !== run.run}
      <button class="ghost wide" disabled={opening.busy} onclick={() => void openRunNumber(result, median)}>
        Open the median run
      </button>
    {/if}
  </div>
  {#if run.error}
    <p class="error"><b>This run failed.</b> {run.error}</p>
  {:else if own.length > 1}
    <Seeds measure={result.measure} {own} selected={run.run} />
  {/if}
  {#if run.warnings}<p class="error" data-testid="run-warnings">{run.warnings}</p>{/if}
  <dl>
    {#if value !== null}
      <dt>{titleWithUnit(result.measure)}</dt>
      <dd><b>{formatMeasure(value, { unit: result.measure.unit === '%' ? '%' : '' })}</b></dd>
      {#if rank}
        <dt>Rank{result.measure.better ? ', best first' : ''}</dt>
        <dd>{rank}</dd>
      {/if}
    {/if}
    {#each figures as [measure, v] (measure.name)}
      <dt>{titleWithUnit(measure)}</dt>
      <dd>{formatMeasure(v, { unit: measure.unit === '%' ? '%' : '' })}</dd>
    {/each}
  </dl>
  {#if run.worst_s !== null}
    <p class="worst">{capitalise(run.worst_why ?? 'its worst moment')} at {clock(run.worst_s, 2)}.</p>
  {/if}
  {#if run.digest}<p class="help">Digest <span class="mono">{run.digest}</span>, {run.method}</p>{/if}
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 7px 12px;
  }
  dt,
  .worst {
    color: var(--ink-2);
  }
  dd {
    text-align: right;
  }
  .error {
    border-left: 3px solid var(--wrong);
    padding: 6px 10px;
    background: var(--wrong-soft);
    overflow-wrap: anywhere;
  }
  .ways {
    display: grid;
    gap: 4px;
  }
</style>
