<!-- Tabulates the means of the chart with their confidence intervals, one row per series, and the paired differences. -->
<script lang="ts">
  import { capitalise, count, plural } from '../../util/format'
  import { groupsOf, sortBy } from '../../util/lists'
  import { blocksOf } from '../columns'
  import { meanTexts } from '../intervals'
  import { unitOf } from '../measures'
  import { fullNames } from '../dimensions'
  import type { Cell } from '../results'
  import type { Result } from '../result.svelte'
  import Differences from './Differences.svelte'
  import TableFrame from './TableFrame.svelte'

  let { result }: { result: Result } = $props()
  const { x, series, facet } = $derived(result.shown)
  const title = $derived(result.relative ? `${capitalise(result.measure.title)},` : 'Table')
  const columns = $derived(sortBy([...new Set(result.cells.map(({ xi }) => xi))], Number))
  const rows = $derived(groupsOf(result.cells, ({ fi, si }) => `${fi}/${si}`))
  const facetNames = $derived(facet && fullNames(facet))
  const seriesNames = $derived(series && fullNames(series))
  const nameOf = ({ fi, si }: Cell): string =>
    [facetNames?.[fi], seriesNames?.[si] ?? result.measure.title].filter(Boolean).join(', ')
  const counts = $derived([...new Set(result.cells.map((c) => c.spread.n))])
  const seeds = $derived(
    (counts.length > 1 ? `${count(Math.min(...counts))} to ` : '') + plural(Math.max(...counts), 'seed'),
  )
  const unit = $derived(
    unitOf(
      result.measure,
      result.cells.map(({ spread }) => spread.mean),
    ),
  )

  const figures = $derived(meanTexts(result.cells, result.measure))

  /** Columns that do not fit go into further blocks below. */
  const CHARACTER_PX = 8
  let width = $state(0)
  const labels_px = $derived(Math.min(160, Math.round(width / 3)))
  const column_px = $derived.by(() => {
    const texts = result.cells.flatMap(figures)
    const words = columns.flatMap((xi) => x?.names[xi]?.split(' ') ?? [])
    const longest = (all: string[]): number => all.reduce((most, text) => Math.max(most, text.length), 0)
    return Math.max(72, CHARACTER_PX * Math.max(1 + longest(texts), longest(words)))
  })
  const blocks = $derived(width ? blocksOf(columns, width - labels_px, column_px) : [columns])
</script>

{#snippet entry(cell: Cell)}
  {const [mean, margin] = $derived(figures(cell))}
  {mean}{#if cell.biased && cell.spread.mean !== null}*{/if}
  {#if margin}<span class="mute">{margin}</span>{/if}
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
  <TableFrame bind:width>
    {#each blocks as block, k (k)}
      <table>
        {#if x && !k}<caption>{title} by {x.title.toLowerCase()}</caption>{/if}
        <thead>
          <tr>
            <th scope="col" style:width="{labels_px}px">
              mean ± 95 % CI{unit.name && `, ${unit.name}`}, {seeds}
            </th>
            {#each block as xi (xi)}<th scope="col" class="r">{x?.names[xi] ?? ''}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each rows as row (row[0].point)}
            <tr>
              <th scope="row">
                {nameOf(row[0])}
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
    <Differences {result} />
  </TableFrame>
{/if}

<style>
  .unhealed {
    display: block;
    margin-left: auto;
    min-height: 24px;
    text-decoration: underline;
  }
</style>
