<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import { CHARTS, fixedAxes, assignAxis, rolesOf } from '../results'
  import type { View } from '../results'
  import type { Result } from '../result.svelte'

  let { result, view }: { result: Result; view: View } = $props()
  const roles = $derived(rolesOf(view))
  const held = $derived(fixedAxes(view, result.dims).filter(({ dim }) => dim.values.length > 1))
  const kinds = $derived(CHARTS.filter(([kind]) => kind !== 'heat' || result.dims.length > 1))
  const spread = $derived(view.chart === 'histogram' || view.chart === 'ecdf')
  const numeric = $derived(result.dim(roles.x)?.numeric ?? false)
  const many = $derived(result.dims.length > 1)

  function chart(kind: View['chart']): void {
    // A heat map needs a second axis.
    const series =
      kind === 'heat' && !roles.series ? result.dims.find((d) => d.key !== view.x)?.key : undefined
    result.setView({ chart: kind, ...(series === undefined ? {} : { series }) })
  }
  const hold = (key: string, at: number): void => result.setView({ fixed: { ...view.fixed, [key]: at } })
</script>

{#snippet choose(name: string, value: string, none: boolean, set: (key: string) => void)}
  <label class="pick">
    <span class="mute">{name}</span>
    <span class="quiet">
      <select {value} onchange={(e) => set(e.currentTarget.value)}>
        {#if none}<option value="">none</option>{/if}
        {#each result.dims.filter((d) => !none || d.key !== roles.x) as dim (dim.key)}<option value={dim.key}>
            {dim.title}
          </option>{/each}
      </select><Icon name="chevron" small />
    </span>
  </label>
{/snippet}

<div class="controls" role="group" aria-label="Chart options">
  <div class="kinds" role="group" aria-label="Kind of chart">
    {#each kinds as [kind, title] (kind)}
      <button class="chip" aria-pressed={view.chart === kind} onclick={() => chart(kind)}>{title}</button>
    {/each}
  </div>
  {#if many && !spread}{@render choose('x', view.x, false, (key) =>
      result.setView(assignAxis(view, 'x', key)),
    )}{/if}
  {#if result.dims.some(({ key }) => key !== roles.x)}{@render choose(
      view.chart === 'heat' ? 'y' : 'series',
      roles.series,
      true,
      (key) => result.setView(assignAxis(view, 'series', key)),
    )}{/if}
  {#if many}{@render choose('facets', roles.facet, true, (key) =>
      result.setView(assignAxis(view, 'facet', key)),
    )}{/if}
  {#each held as { dim, at } (dim.key)}
    <label class="pick">
      <span class="mute">{dim.title.toLowerCase()}</span>
      <span class="quiet">
        <select value={at} onchange={(e) => hold(dim.key, Number(e.currentTarget.value))}>
          {#each dim.names.slice(0, 1000) as name, i (i)}<option value={i}>{name}</option>{/each}
        </select><Icon name="chevron" small />
      </span>
    </label>
  {/each}
  <div class="kinds">
    {#if view.chart !== 'heat' && view.chart !== 'histogram'}
      {#if spread || numeric}<button
          class="chip"
          aria-pressed={view.logX}
          onclick={() => result.setView({ logX: !view.logX })}
        >
          log x
        </button>{/if}
      {#if !spread}<button
          class="chip"
          aria-pressed={view.logY}
          onclick={() => result.setView({ logY: !view.logY })}
        >
          log y
        </button>{/if}
    {/if}
    {#if view.chart !== 'heat'}
      <button class="chip" aria-pressed={view.dots} onclick={() => result.setView({ dots: !view.dots })}>
        runs
      </button>
    {/if}
  </div>
</div>

<style>
  .controls {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
    margin: 10px -9px 4px;
  }
  .kinds {
    display: flex;
  }
  .pick {
    display: inline-flex;
    align-items: center;
    font-size: var(--t0);
    height: 26px;
  }
  .pick .quiet {
    height: 26px;
    max-width: 170px;
    border-radius: var(--r1);
    font-weight: 550;
  }
  .pick .quiet:hover {
    background: var(--sunk);
  }
  .pick select {
    field-sizing: content;
    padding-left: 6px;
  }
  @media (max-width: 640px) {
    .controls {
      margin-inline: -6px;
    }
    .chip {
      height: 36px;
    }
  }
</style>
