<!-- Tabulates the paired differences between the points of the chart. -->
<script lang="ts">
  import { capitalise, count, plural } from '../../util/format'
  import { pointName } from '../dimensions'
  import { pathsOf } from '../document'
  import { differenceText, relating } from '../intervals'
  import type { Result } from '../result.svelte'
  import { obstacleOf, type Cell } from '../results'

  let { result }: { result: Result } = $props()
  const MOST_PAIRS = 500
  const VERDICTS = { apart: 'clear', same: 'equal', open: 'not clear' }

  const { measure, shownSummary: summary } = $derived(result)
  const cells = $derived(new Map(result.cells.map((cell) => [cell.point, cell])))
  const values = $derived(new Map(summary?.points.map((point) => [point.point, point.values])))
  const pairs = $derived(
    (summary?.differences ?? []).filter(
      (d) => d.metric === measure.name && cells.has(d.point_a) && cells.has(d.point_b),
    ),
  )
  const relate = $derived(relating(pairs, measure.name))
  // `compare` may name any field of a zipped axis, whose dimension has the key of the first field.
  const paths = $derived(
    result.document?.axes
      .map((axis) => pathsOf([axis]))
      .find((own) => own.includes(result.document?.compare ?? '')),
  )
  const compared = $derived(result.dims.filter(({ key }) => key === paths?.[0]))
  const others = $derived(result.dims.filter((dim) => !compared.includes(dim)))
  const verdict = (a: Cell, b: Cell): string =>
    obstacleOf([a, b], ...compared) ? 'not comparable' : VERDICTS[relate(a, b)]
  const star = (point: number): string => (cells.get(point)?.biased ? '*' : '')
  const name = (point: number, dims = compared): string => pointName(values.get(point) ?? {}, dims)
</script>

{#if pairs.length}
  <table>
    <caption>Paired differences</caption>
    <thead>
      <tr>
        <th scope="col">Runs with the same seed</th>
        <th scope="col" class="r">mean ± 95 % CI</th>
        <th scope="col" class="r">difference</th>
      </tr>
    </thead>
    <tbody>
      {#each pairs.slice(0, MOST_PAIRS) as { point_a: a, point_b: b, mean, ci95_high, n } (`${a} ${b}`)}
        <tr>
          <th scope="row">
            {capitalise(
              [name(a, others), `${name(b)}${star(b)} minus ${name(a)}${star(a)}`].filter(Boolean).join(': '),
            )}
          </th>
          <td class="r">
            {mean === null
              ? '–'
              : differenceText(mean, ci95_high === null ? null : ci95_high - mean, measure)}
          </td>
          <td class="r">
            {verdict(cells.get(a)!, cells.get(b)!)} <span class="mute">({plural(n, 'pair')})</span>
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if pairs.length > MOST_PAIRS}
    <p class="help">The table shows the first {MOST_PAIRS} of {count(pairs.length)} differences.</p>
  {/if}
{/if}
