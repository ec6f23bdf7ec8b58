<!-- Lets the user choose the kind of chart, the role of each axis, and the scales. -->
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
  /** An axis may have a million values, and a menu with all of them would block the page. */
  const MOST_OPTIONS = 1000

  const many = $derived(result.dims.length > 1)

  /** Switches to another kind of chart. */
  function chart(kind: View['chart']): void {
    // A heat map needs a second axis.
    const series =
      kind === 'heat' && !roles.series ? result.dims.find((d) => d.key !== view.x)?.key : undefined
    result.setView({ chart: kind, ...(series === undefined ? {} : { series }) })
  }
</script>

{#snippet select(name: string, value: string, options: string[][], set: (value: string) => void)}
  <label class="pick">
    <span class="mute">{name}</span>
    <span class="quiet">
      <select {value} onchange={(e) => set(e.currentTarget.value)}>
        {#each options as [key, title] (key)}<option value={key}>{title}</option>{/each}
      </select><Icon name="chevron" small />
    </span>
  </label>
{/snippet}

{#snippet axis(name: string, role: keyof typeof roles)}
  {const all = $derived(result.dims.map(({ key, title }) => [key, title]))}
  {const options = $derived(role === 'x' ? all : [['', 'none'], ...all.filter(([key]) => key !== roles.x)])}
  {@render select(name, roles[role], options, (key) => result.setView(assignAxis(view, role, key)))}
{/snippet}

{#snippet toggle(name: string, option: 'logX' | 'logY' | 'dots')}
  <button
    class="chip"
    aria-pressed={view[option]}
    onclick={() => result.setView({ [option]: !view[option] })}
  >
    {name}
  </button>
{/snippet}

<div class="controls" role="group" aria-label="Chart options">
  <div class="kinds" role="group" aria-label="Kind of chart">
    {#each kinds as [kind, title] (kind)}
      <button class="chip" aria-pressed={view.chart === kind} onclick={() => chart(kind)}>{title}</button>
    {/each}
  </div>
  {#if many && !spread}{@render axis('x', 'x')}{/if}
  {#if result.dims.some(({ key }) => key !== roles.x)}
    {@render axis(view.chart === 'heat' ? 'y' : 'series', 'series')}
  {/if}
  {#if many}{@render axis('facets', 'facet')}{/if}
  {#each held as { dim, at } (dim.key)}
    {@render select(
      dim.title.toLowerCase(),
      String(at),
      Object.entries(dim.names.slice(0, MOST_OPTIONS)),
      (index) => result.setView({ fixed: { ...view.fixed, [dim.key]: Number(index) } }),
    )}
  {/each}
  {#if view.chart !== 'heat'}
    <div class="kinds">
      {#if view.chart === 'ecdf' || result.shown.x?.numeric}{@render toggle('log x', 'logX')}{/if}
      {#if !spread}{@render toggle('log y', 'logY')}{/if}
      {@render toggle('runs', 'dots')}
    </div>
  {/if}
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
