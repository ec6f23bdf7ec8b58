<!-- The variables of the node that acted, with the entries that its rule changed. -->
<script lang="ts">
  import type { StateTable } from '../wire/messages.gen'

  let { tables, node }: { tables: StateTable[]; node: string } = $props()
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls must be reached by keyboard) -->
<div class="tables scroll" tabindex="0" role="group" aria-label="Variables of node {node}">
  {#each tables as { title, index, columns, rows, has_more, has_unused }, k (k)}
    <table>
      <caption>{title} <span class="mute">at {node}</span></caption>
      <thead>
        <tr>
          {#if index}<th scope="col" class="index">{index}</th>{/if}
          {#each columns as { name, label }, i (i)}<th scope="col" title={label}>{name}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as { label, cells }, r (r)}
          <tr>
            {#if index}<th scope="row">{label}</th>{/if}
            {#each cells as { value, old }, i (i)}
              {#if old === null}<td>{value}</td>
              {:else}
                <td class="changed" data-testid="changed-cell">
                  <span class="old"><span class="aloud">changed from</span> {old}</span> → {value}
                </td>
              {/if}
            {/each}
          </tr>
        {/each}
        {#if has_more || has_unused}
          <tr>
            <td colspan={columns.length + 1} class="mute note">
              {#if has_more}More rows are not shown.
              {:else}All {rows.length ? 'other ' : ''}rows have their initial values.{/if}
            </td>
          </tr>
        {/if}
      </tbody>
    </table>
  {/each}
</div>

<style>
  .tables {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    align-items: start;
    gap: 8px 20px;
    padding: 6px 12px;
    overflow: auto;
    outline-offset: -2px;
  }
  table {
    border-collapse: collapse;
  }
  caption {
    font-weight: 600;
  }
  caption,
  th,
  td {
    padding: 0 5px;
    text-align: left;
    white-space: nowrap;
  }
  th,
  td {
    font-family: var(--mono);
    font-variant-ligatures: none;
  }
  th,
  .mute {
    font-weight: 400;
    color: var(--ink-3);
  }
  .index,
  .note {
    font-family: var(--sans);
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  .changed {
    background: var(--pub-soft);
    font-weight: 700;
  }
  .old {
    font-weight: 400;
    color: var(--ink-2);
  }
</style>
