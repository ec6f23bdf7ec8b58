<!-- Shows the stored results of the chosen run: its metrics, its rank among the seeds, its warnings and its digest. -->
<script lang="ts">
  import { count } from '../../util/format'
  import type { SweepRun } from '../../wire/messages.gen'
  import { titleWithUnit, formatMeasure } from '../measures'
  import { rankOf } from '../results'
  import type { Result } from '../result.svelte'
  import { familyOfPart } from '../stacks/families'
  import { shareText } from '../standing'
  import Seeds from './Seeds.svelte'

  let { result, run, warnings }: { result: Result; run: SweepRun; warnings: string | null } = $props()
  const { measure, summary, dots } = $derived(result.recorded)
  const metric = $derived(measure.name)
  const own = $derived.by(() => {
    // The map orders runs by their whole loss, and the metric leaves out the part that is cut off.
    if (!dots || result.maps.isShown) return []
    return dots.run.flatMap((number, i) =>
      dots.point[i] === run.point ? { run: number, value: dots.value[i]! } : [],
    )
  })
  const value = $derived(run.metrics[metric] ?? null)
  const spread = $derived(result.spreadAt(run.point, summary))
  const median = $derived(spread?.median_run ?? null)
  const rank = $derived.by(() => {
    if (value === null || !own.length) return ''
    const at = rankOf(
      value,
      own.map((d) => d.value),
      measure.better,
    )
    // The dots may be only a sample of the runs.
    const all = spread?.n ?? own.length
    if (own.length >= all) return `${count(at)} of ${count(all)}`
    return `about ${count((at / own.length) * all)} of ${count(all)}`
  })
  const figures = $derived(
    Object.entries(run.metrics)
      .filter(([name, v]) => name !== metric && !(v === 0 && familyOfPart(name)))
      .map(([name, v]) => [result.measureOf(name), v] as const),
  )
</script>

{#if warnings}<p class="amber" data-testid="run-warnings">{warnings}</p>{/if}
<dl>
  {#if value !== null}
    <dt>{titleWithUnit(measure)}</dt>
    <dd>
      <b>{formatMeasure(value, { ...measure, unit: measure.unit === '%' ? '%' : '' })}</b>
    </dd>
    {#if rank}
      <dt>Rank{measure.better ? ', best first' : ''}</dt>
      <dd>{rank}</dd>
    {/if}
  {/if}
  {#if run.reach !== null && run.reach < 1}
    <dt>Reach</dt>
    <dd>{shareText(run.reach)}</dd>
  {/if}
  {#each figures as [other, v] (other.name)}
    <dt>{titleWithUnit(other)}</dt>
    <dd>{formatMeasure(v, { ...other, unit: other.unit === '%' ? '%' : '' })}</dd>
  {/each}
</dl>
{#if !run.error && own.length > 1}<Seeds {measure} {own} selected={run.run} />{/if}
{#if median !== null && median !== run.run}
  <p><button class="link" onclick={() => void result.select(median)}>Show the median run</button></p>
{/if}
{#if run.digest}<p class="help">Digest <span class="mono">{run.digest}</span>, {run.method}</p>{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 4px 12px;
  }
  dt {
    color: var(--ink-2);
  }
  dd {
    text-align: right;
  }
</style>
