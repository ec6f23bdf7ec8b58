<!-- Shows the variables of the node that acted, and marks the entries that its rule changed. -->
<script lang="ts">
  import type { StateTable, VariableChange } from '../wire/messages.gen'
  import { shortName } from './calls'

  let { tables, changes }: { tables: StateTable[]; changes: VariableChange[] } = $props()
</script>

{#each tables as { index, columns, rows, has_more, has_unused }, k (k)}
  <table>
    {#if index !== 'attribute'}
      <thead>
        <tr>
          {#if index}<th scope="col">{index}</th>{/if}
          {#each columns as { name, label }, i (i)}<th scope="col" title={label}>{name}</th>{/each}
        </tr>
      </thead>
    {/if}
    <tbody>
      {#each rows as { label, cells }, r (r)}
        <tr>
          {#if index}<th scope="row">{shortName(label)}</th>{/if}
          {#each cells as { value, old }, i (i)}
            <td>
              {#if old === null}{value}{:else}
                <mark>{value}</mark>
                <span class="mute">{changes.find(({ name }) => name === label)?.label || `was ${old}`}</span>
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
      {#if has_more || has_unused}
        <tr>
          <td colspan={columns.length + 1} class="mute">
            {#if has_more}More rows are not shown.
            {:else}All {rows.length ? 'other ' : ''}rows have their initial values.{/if}
          </td>
        </tr>
      {/if}
    </tbody>
  </table>
{/each}

<style>
  th,
  td {
    padding: 0 14px 0 0;
    font: 400 1em/1.45 var(--mono);
    font-variant-ligatures: none;
    text-align: left;
    white-space: nowrap;
  }
  th {
    color: var(--ink-2);
  }
  .mute {
    font-family: var(--sans);
  }
  mark {
    background: none;
    color: var(--pub);
    font-weight: 700;
  }
</style>
