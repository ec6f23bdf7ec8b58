<!-- Draws the small winner map of a card. It is a table whose words tell each verdict without colours and hatching. -->
<script lang="ts">
  import { protocolColors } from '../../canvas/protocolColors'
  import { theme } from '../../util/theme.svelte'
  import type { CardMap } from '../cards'

  let { map }: { map: CardMap } = $props()

  const colors = $derived.by(() => {
    const names = [...new Set(map.rows.flatMap(({ cells }) => cells.flatMap(({ winner }) => winner ?? [])))]
    return new Map(protocolColors(names, theme.name).map((color, k) => [names[k], color]))
  })
</script>

<table>
  <caption>{map.y}</caption>
  <tbody>
    {#each map.rows as { name, cells }}
      <tr>
        <th scope="row">{name}</th>
        {#each cells as { verdict, winner, lines: [first, second] }}
          <td class={verdict} style:--color={colors.get(winner ?? undefined)}>
            <div>{first}</div>
            <div>{second}</div>
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  <tfoot>
    <tr>
      <td></td>
      {#each map.columns as name}<th scope="col">{name}</th>{/each}
    </tr>
    <tr>
      <td></td>
      <td colspan={map.columns.length}>{map.x}</td>
    </tr>
  </tfoot>
</table>

<style>
  table {
    width: 100%;
    table-layout: fixed;
    border-collapse: separate;
    border-spacing: 3px;
    font-size: 0.9em;
    line-height: 1.25;
    text-align: center;
    white-space: nowrap;
  }
  caption {
    padding-bottom: 3px;
    text-align: left;
  }
  th {
    color: var(--ink-3);
    font-weight: 400;
  }
  th,
  td {
    padding: 0;
    border: 0;
    text-align: center;
  }
  th[scope='row'] {
    width: 3.1em;
    padding-right: 3px;
    text-align: right;
  }
  tbody td {
    height: clamp(3.6em, 7.2vh, 5.8em);
    border-radius: 5px;
    background: var(--sunk);
  }
  tbody td.winner {
    background: color-mix(in srgb, var(--color) 14%, var(--panel));
  }
  .winner div:first-child {
    color: var(--color);
    font-weight: 650;
  }
  tbody td.open {
    background: repeating-linear-gradient(135deg, var(--line) 0 2px, transparent 2px 8px);
  }
  tbody td.nobody {
    background: none;
    box-shadow: inset 0 0 0 1px var(--line);
  }
</style>
