<!-- Lets the user choose the kind of chart, the role of each axis, and the scales. -->
<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import Popover from '../../ui/Popover.svelte'
  import { valueName } from '../dimensions'
  import { chartsOf, fixedAxes, assignAxis, rolesOf } from '../results'
  import type { Reference, View } from '../results'
  import type { Result } from '../result.svelte'

  let { result, view }: { result: Result; view: View } = $props()
  const roles = $derived(rolesOf(view))
  const { maps } = $derived(result)
  const held = $derived.by(() => {
    if (view.chart === 'winners') return []
    if (!maps.isShown) return fixedAxes(view, result.dims).filter(({ dim }) => dim.values.length > 1)
    // The small maps choose among the values of their axis, if they show them all.
    const hasAll = view.chart === 'map' && maps.network && !maps.leftOut
    return maps.held.filter((axis) => !hasAll || axis !== maps.compared)
  })
  const kinds = $derived(
    chartsOf(result.dims, maps.axis !== null, result.metrics).filter(([kind]) =>
      maps.isShown ? ['map', 'stacks', 'table'].includes(kind) : kind !== 'heat' || result.dims.length > 1,
    ),
  )
  const spread = $derived(view.chart === 'histogram' || view.chart === 'ecdf')
  /** An axis may have a million values, and a menu with all of them would block the page. */
  const MOST_OPTIONS = 1000

  const many = $derived(result.dims.length > 1)
  const isNumeric = $derived(result.dim(view.x)?.numeric ?? false)
  const inRows = $derived(view.chart === 'stacks' || (view.chart === 'lines' && !isNumeric))
  const hasScales = $derived(!['heat', 'table', 'stacks'].includes(view.chart))
  /** The values that can be the reference: the values of the series, of x, and of the present reference's axis. */
  const references = $derived(
    [...new Set([roles.series, roles.x, view.relative?.key])].flatMap((key) => {
      const dim = result.dim(key)
      if (!dim || dim.values.length < 2 || view.chart === 'stacks') return []
      return dim.names.slice(0, MOST_OPTIONS).map((_, at) => ({ key: dim.key, at, name: valueName(dim, at) }))
    }),
  )
  const idOf = (reference?: Reference): string => (reference ? `${reference.key}=${reference.at}` : '')

  /** Switches to another kind of chart. */
  function chart(kind: View['chart']): void {
    if (kind === 'map')
      return result.setView({ chart: kind, metric: result.metrics[0] ?? '', relative: undefined })
    if (kind === 'winners') return result.setView({ chart: kind, relative: undefined })
    if (kind === 'stacks')
      return result.setView({ chart: kind, metric: result.families[0]!.total, relative: undefined })
    // A heat map needs a second axis. A distribution has no x axis, so the rows of dots become its series.
    const other = result.dims.find((d) => d.key !== view.x)?.key
    const distribution = kind === 'histogram' || kind === 'ecdf'
    const series = kind === 'heat' ? other : distribution && !isNumeric ? view.x : undefined
    const hasSeries = rolesOf({ ...view, chart: kind }).series
    result.setView({ chart: kind, ...(series === undefined || hasSeries ? {} : { series }) })
  }
</script>

{#snippet select(name: string, value: string, options: string[][], set: (value: string) => void)}
  <label class="menu">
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
  <label class="check">
    <input
      type="checkbox"
      checked={view[option]}
      onchange={() => result.setView({ [option]: !view[option] })}
    />
    {name}
  </label>
{/snippet}

<div class="controls" role="group" aria-label="Chart options">
  <div class="kinds" role="group" aria-label="Kind of chart">
    {#each kinds as [kind, title] (kind)}
      <button class="chip" aria-pressed={view.chart === kind} onclick={() => chart(kind)}>
        {kind === 'lines' && !isNumeric ? 'Dots' : title}
      </button>
    {/each}
  </div>
  {#each held as { dim, at } (dim.key)}
    {@render select(
      dim.title.toLowerCase(),
      String(at),
      Object.entries(dim.names.slice(0, MOST_OPTIONS)),
      (index) => result.hold(dim.key, Number(index)),
    )}
  {/each}
  {#if !maps.isShown && view.chart !== 'winners' && (many || hasScales || references.length)}
    <Popover label="Axes and scales" side="above" width={250} buttonClass="chip">
      {#snippet button()}Options<Icon name="chevron" small />{/snippet}
      <div class="stack">
        {#if many && !spread}{@render axis(inRows ? 'rows' : 'x', 'x')}{/if}
        {#if result.dims.some(({ key }) => key !== roles.x)}
          {@render axis(view.chart === 'heat' ? 'y' : 'series', 'series')}
        {/if}
        {#if many}{@render axis('facets', 'facet')}{/if}
        {#if references.length}
          {@render select(
            'relative to',
            idOf(view.relative),
            [['', 'none'], ...references.map((reference) => [idOf(reference), reference.name])],
            (id) => result.setView({ relative: references.find((reference) => idOf(reference) === id) }),
          )}
        {/if}
        {#if hasScales}
          {#if (view.chart === 'ecdf' && !view.relative) || result.shown.x?.numeric}{@render toggle(
              'Logarithmic x axis',
              'logX',
            )}{/if}
          {#if !spread && !view.relative}{@render toggle(
              inRows ? 'Logarithmic axis' : 'Logarithmic y axis',
              'logY',
            )}{/if}
          {@render toggle('A dot for each run', 'dots')}
        {/if}
      </div>
    </Popover>
  {/if}
</div>

<style>
  .controls {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
    min-width: 0;
  }
  .kinds {
    display: flex;
    flex-wrap: wrap;
  }
  .controls :global(.chip) {
    display: flex;
    align-items: center;
    gap: 4px;
    height: 32px;
    padding: 0 11px;
    border-radius: 16px;
    font-size: var(--t1);
  }
  .stack .menu {
    justify-content: space-between;
    font-size: inherit;
  }
  .menu {
    display: inline-flex;
    align-items: center;
    font-size: var(--t0);
    height: 26px;
  }
  .menu .quiet {
    height: 26px;
    max-width: 170px;
    border-radius: var(--r1);
    font-weight: 550;
  }
  .menu .quiet:hover {
    background: var(--sunk);
  }
  .menu select {
    field-sizing: content;
    padding-left: 6px;
  }
  @media (max-width: 640px) {
    .controls {
      gap: 0 2px;
    }
    .kinds {
      display: contents;
    }
    .controls :global(.chip) {
      height: 36px;
      padding: 0 8px;
    }
  }
</style>
