<!-- Lets the user add, change and remove the bounds of a goal. -->
<script lang="ts">
  import { tick } from 'svelte'
  import Icon from '../../ui/Icon.svelte'
  import { capitalise } from '../../util/format'
  import type { GoalBound } from '../../wire/messages.gen'
  import { asPercent } from '../dimensions'
  import { DELIVERY_RATIO, type Measure } from '../measures'
  import { USUAL_SHARE, boundOf, firstBound, isLowerBound, limitOf } from './goal'

  interface Props {
    bounds: readonly GoalBound[]
    measures: readonly Measure[]
    named: (metric: string) => Measure
    typical: ((metric: string) => number | null | undefined) | undefined
    onchange: (bounds: GoalBound[]) => void
  }
  let { bounds, measures, named, typical, onchange }: Props = $props()
  /** The engine accepts no more. */
  const MOST_BOUNDS = 10
  const SHARES = [0.5, 0.75, USUAL_SHARE, 0.95]
  const tidy = (x: number): number => Number(x.toPrecision(12))
  const first = (metric: string): GoalBound => firstBound(named(metric), typical?.(metric))
  const next = $derived.by(() => {
    const free = measures.filter(({ name }) => !bounds.some(({ metric }) => metric === name))
    return free.find(({ name }) => name === DELIVERY_RATIO) ?? free[0]
  })
  let root = $state<HTMLElement>()

  /** Changes the list, and keeps the focus in the panel although its button may vanish. */
  async function replaceAll(changed: GoalBound[]): Promise<void> {
    onchange(changed)
    await tick()
    const fields = [...(root?.querySelectorAll('input') ?? [])]
    ;(fields.at(-1) ?? root?.querySelector('button'))?.focus()
  }
</script>

<div class="stack" bind:this={root}>
  {#each bounds as bound, k (k)}
    {const { name, unit, title } = $derived(named(bound.metric))}
    {const [isLower, limit, scale] = $derived([isLowerBound(bound), limitOf(bound), unit === '%' ? 100 : 1])}
    {const set = (changed: GoalBound) => onchange(bounds.with(k, changed))}
    <div class="bound" role="group" aria-label="Bound on {title}">
      <select
        class="input metric"
        aria-label="Metric"
        value={name}
        onchange={(e) => set(first(e.currentTarget.value))}
      >
        {#each new Set([name, ...measures.map((measure) => measure.name)]) as metric (metric)}
          <option value={metric}>{capitalise(named(metric).title)}</option>
        {/each}
      </select>
      <button
        type="button"
        class="icon"
        aria-label="Remove the bound on {title}"
        onclick={() => void replaceAll(bounds.toSpliced(k, 1))}
      >
        <Icon name="close" small />
      </button>
      <div class="limit">
        <select
          class="input"
          aria-label="Direction"
          value={isLower ? 'at least' : 'at most'}
          onchange={(e) => set(boundOf(name, e.currentTarget.value === 'at least', limit, bound.share))}
        >
          <option>at least</option><option>at most</option>
        </select>
        <input
          class="input"
          type="number"
          step="any"
          aria-label="Limit{unit && ` in ${unit}`}"
          value={tidy(limit * scale)}
          onchange={({ currentTarget: field }) => {
            if (Number.isFinite(field.valueAsNumber))
              set(boundOf(name, isLower, tidy(field.valueAsNumber / scale), bound.share))
            else field.valueAsNumber = tidy(limit * scale)
          }}
        />
        <span aria-hidden="true">{unit}</span>
        <select
          class="input"
          aria-label="Applies to"
          value={bound.share ?? 0}
          onchange={(e) => set(boundOf(name, isLower, limit, Number(e.currentTarget.value)))}
        >
          {#each new Set([0, ...SHARES, bound.share ?? 0]) as share (share)}
            <option value={share}>{share ? `in ${asPercent(share)} of runs` : 'on average'}</option>
          {/each}
        </select>
      </div>
    </div>
  {:else}
    <p class="help">A bound, such as 95 % delivered, excludes the choices that miss it.</p>
  {/each}
  {#if next && bounds.length < MOST_BOUNDS}
    <button type="button" class="outline" onclick={() => void replaceAll([...bounds, first(next.name)])}>
      <Icon name="plus" small />Add a bound
    </button>
  {/if}
</div>

<style>
  .bound {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 6px;
    padding-bottom: 12px;
    border-bottom: 1px solid var(--line);
  }
  .limit {
    grid-column: 1 / -1;
    display: grid;
    grid-template-columns: auto minmax(64px, 1fr) auto minmax(0, auto);
    align-items: center;
    gap: 6px;
  }
  .outline {
    justify-self: start;
  }
</style>
