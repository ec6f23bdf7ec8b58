<!-- Tabulates the means of the chart with their confidence intervals, one row per series. -->
<script lang="ts">
  import { groupsOf, sortBy } from '../../util/lists'
  import { blocksOf } from '../columns'
  import { formatMean, unitOf } from '../measures'
  import { fullNames } from '../dimensions'
  import type { Cell } from '../results'
  import type { Result } from '../result.svelte'

  let { result }: { result: Result } = $props()
  const { x, series, facet } = $derived(result.shown)
  const columns = $derived(sortBy([...new Set(result.cells.map(({ xi }) => xi))], Number))
  const rows = $derived(groupsOf(result.cells, ({ fi, si }) => `${fi}/${si}`))
  const facetNames = $derived(facet && fullNames(facet))
  const seriesNames = $derived(series && fullNames(series))
  const nameOf = ({ fi, si }: Cell): string =>
    [facetNames?.[fi], seriesNames?.[si] ?? result.measure.title].filter(Boolean).join(', ')
  const counts = $derived([...new Set(result.cells.map((c) => c.spread.n))])
  const n = $derived(
    counts.length === 1
      ? `n\u00a0=\u00a0${counts[0]}`
      : `n = ${Math.min(...counts)} to ${Math.max(...counts)}`,
  )
  const swatches = $derived(result.view?.chart === 'heat' ? undefined : result.chart?.swatches)
  const unit = $derived(
    unitOf(
      result.measure,
      result.cells.map(({ spread }) => spread.mean),
    ),
  )

  /** Columns that do not fit go into further blocks below. */
  const CHARACTER_PX = 8
  let width = $state(0)
  const labels_px = $derived(Math.min(160, Math.round(width / 3)))
  const column_px = $derived.by(() => {
    const texts = result.cells.flatMap(figures)
    const words = columns.flatMap((xi) => x?.names[xi]?.split(' ') ?? [])
    const longest = (all: string[]): number => all.reduce((most, text) => Math.max(most, text.length), 0)
    return Math.max(72, CHARACTER_PX * Math.max(3 + longest(texts), longest(words)))
  })
  const blocks = $derived(width ? blocksOf(columns, width - labels_px, column_px) : [columns])

  /** The mean, and half of its interval unless all runs are equal. */
  function figures({ spread: { mean, ci95_high, min, max } }: Cell): string[] {
    if (mean === null) return ['–']
    return formatMean(
      mean,
      ci95_high === null || min === max ? null : ci95_high - mean,
      result.measure,
      unit.size,
    )
  }
</script>

{#snippet entry(cell: Cell)}
  {const [mean, half] = $derived(figures(cell))}
  {mean}{#if cell.biased && cell.spread.mean !== null}*{/if}
  {#if half}<span class="mute">± {half}</span>{/if}
  {#if cell.spread.unhealed}
    <button
      class="unhealed"
      title="Select the first of them"
      onclick={() => void result.select(cell.spread.worst_run)}
    >
      {cell.spread.unhealed} did not heal
    </button>
  {/if}
{/snippet}

{#if rows.length}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class={['table scroll', blocks.length > 1 && 'divided']}
    tabindex="0"
    role="region"
    aria-label="Table of results"
    bind:offsetWidth={width}
  >
    {#each blocks as block, k (k)}
      <table>
        {#if x && !k}<caption>Table by {x.title.toLowerCase()}</caption>{/if}
        <thead>
          <tr>
            <th scope="col" style:width="{labels_px}px">
              mean ± 95 % CI{unit.name && `, ${unit.name}`}, {n}
            </th>
            {#each block as xi (xi)}<th scope="col" class="r">{x?.names[xi] ?? ''}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each rows as row (row[0].point)}
            <tr>
              <th scope="row">
                {#if swatches}<span class="swatch" aria-hidden="true">
                    {@html swatches[row[0].si % swatches.length]}
                  </span>{/if}{nameOf(row[0])}
              </th>
              {#each block as xi (xi)}
                {const cell = $derived(row.find((one) => one.xi === xi))}
                <td class="r">
                  {#if cell}{@render entry(cell)}{:else}–{/if}
                </td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    {/each}
  </div>
{/if}

<style>
  .table {
    flex: none;
    margin-top: 12px;
    max-height: 240px;
  }
  .divided {
    max-height: none;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
    overflow-wrap: anywhere;
  }
  /* The columns are evenly spaced, unlike the ticks above them, so the table is set apart from the chart. */
  caption {
    padding-top: 6px;
    border-top: 1px solid var(--ink-3);
    font-weight: 600;
    text-align: left;
  }
  table + table {
    margin-top: 10px;
  }
  td span {
    white-space: nowrap;
  }
  th {
    font-weight: 400;
    text-align: left;
    padding: 5px 12px 5px 0;
  }
  thead th {
    font-size: var(--t-1);
    color: var(--ink-3);
    position: sticky;
    top: 0;
    background: var(--paper);
  }
  .swatch {
    display: inline-block;
    vertical-align: middle;
    margin-right: 8px;
  }
  tr {
    border-bottom: 1px solid var(--line);
  }
  tbody tr:last-child {
    border: 0;
  }
  td {
    padding-block: 5px;
  }
  .unhealed {
    display: block;
    margin-left: auto;
    min-height: 24px;
    text-decoration: underline;
  }
  .r {
    text-align: right;
    padding-inline: 10px 0;
  }
  @media (max-width: 900px) {
    .table {
      max-height: none;
    }
  }
</style>
