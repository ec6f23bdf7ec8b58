<!-- The selected run: network, figures, rank among its seeds, and the button to open it. -->
<script lang="ts">
  import { clock, count, capitalise } from '../../util/format'
  import { opening } from '../../state/open.svelte'
  import { titleWithUnit, measureOf, formatMeasure, withoutBreaks } from '../measures'
  import { openMedian, openRun } from '../openRun'
  import { pointName } from '../dimensions'
  import { rankOf } from '../results'
  import type { Result } from '../result.svelte'
  import RunNetwork from './RunNetwork.svelte'
  import Seeds from './Seeds.svelte'

  let { result }: { result: Result } = $props()
  const run = $derived(result.run)
  const coming = $derived(result.selected !== null && run === null)
  const metric = $derived(result.view?.metric ?? '')
  const own = $derived.by(() => {
    const { dots } = result
    if (!dots || !run) return []
    return dots.run.flatMap((r, i) => {
      const [value, seed] = [dots.value[i], dots.seed[i]]
      return dots.point[i] === run.point && value !== undefined && seed !== undefined
        ? [{ run: r, value, seed }]
        : []
    })
  })
  const value = $derived(run?.metrics[metric] ?? null)
  const spread = $derived(result.shownSummary?.points.find((p) => p.point === run?.point)?.metrics[metric])
  const rank = $derived.by(() => {
    if (value === null || !own.length) return ''
    const at = rankOf(
      value,
      own.map((d) => d.value),
      result.measure.better,
    )
    const about = spread && own.length < spread.n ? 'about ' : ''
    const scaled = about && spread ? Math.max(1, Math.round((at / own.length) * spread.n)) : at
    return `${about}${count(scaled)} of ${count(spread?.n ?? own.length)}`
  })
  const figures = $derived(
    Object.entries(run?.metrics ?? {})
      .filter(([name]) => name !== metric)
      .map(([name, v]) => [measureOf(name, result.protocol), v] as const),
  )
</script>

<header>
  <p class="over">Selected run</p>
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
    {#if spread && spread.median_run !== null && spread.median_run !== run.run}
      <button class="ghost wide" disabled={opening.busy} onclick={() => void openMedian(result, run.point)}>
        Open the median run
      </button>
    {/if}
  </div>
  {#if run.error}
    <p class="error"><b>This run failed.</b> {run.error}</p>
  {:else if own.length > 1}
    <Seeds {result} {own} selected={run.run} />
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
  {#if run.digest}<p class="digest mute">Digest <span class="mono">{run.digest}</span>, {run.method}</p>{/if}
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 7px 12px;
  }
  dt {
    color: var(--ink-2);
  }
  dd {
    margin: 0;
    text-align: right;
  }
  .worst {
    color: var(--ink-2);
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
  .solid {
    height: 40px;
  }
  .digest {
    font-size: var(--t0);
  }
</style>
