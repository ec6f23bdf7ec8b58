<!-- Shows one account as a table of bars, with a column for each run. All bars have the same scale. -->
<script lang="ts">
  import type { Account } from './accounts'

  interface Props {
    account: Account
    runs: readonly { title: string; color: string }[]
    /** The name of the selected row. */
    selected?: string | undefined
    /** Without it, rows cannot be selected. */
    onselect?: (name: string) => void
    testid: string
  }
  let { account, runs, selected, onselect, testid }: Props = $props()

  const values = $derived(account.rows.flatMap((row) => row.values))
  const most = $derived(Math.max(1, ...values))
  const digits = $derived(Math.max(1, ...values.map((value) => account.text(value).length)))
</script>

<table
  class={[runs.length > 2 && 'many']}
  style:--runs={runs.length}
  style:--label={runs.length === 1 ? '57%' : null}
  style:--digits={digits}
  data-testid={testid}
>
  <caption>{account.title}</caption>
  {#if runs.length > 1}
    <thead>
      <tr>
        <td></td>
        {#each runs as { title, color }, i (i)}<th scope="col" style:color>{title}</th>{/each}
      </tr>
    </thead>
  {/if}
  <tbody>
    {#each account.rows as { name, title, color, values } (name)}
      <tr class={{ selected: name === selected }} data-name={name}>
        <th scope="row">
          {#if onselect}
            <button aria-pressed={name === selected} onclick={() => onselect(name)}>{title}</button>
          {:else}{title}{/if}
        </th>
        {#each values as value, i (i)}
          <td>
            {#if value}<i style:--share={value / most} style:background="var(--{color})"></i>{account.text(
                value,
              )}{:else}<span class="mute">–</span>{/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
  <tfoot>
    <tr>
      <th scope="row">All</th>
      {#each account.totals as total, i (i)}<td>{total ? account.text(total) : 0}</td>{/each}
    </tr>
  </tfoot>
</table>

<style>
  table,
  caption,
  thead,
  tbody,
  tfoot {
    display: block;
    text-align: left;
  }
  caption {
    margin-bottom: 4px;
    font-size: 14px;
    font-weight: 650;
  }
  tr {
    position: relative;
    display: grid;
    grid-template-columns: var(--label, 41%) repeat(var(--runs), minmax(0, 1fr));
    column-gap: 8px;
    align-items: center;
    min-height: 24px;
    margin-inline: -6px;
    padding: 2px 6px;
    border-radius: var(--r1);
    line-height: 1.2;
  }
  th {
    padding: 0;
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  td {
    display: flex;
    align-items: center;
    gap: 5px;
    padding: 0;
    white-space: nowrap;
  }
  /* A number must not run into the next column. */
  td:not(:last-child) {
    padding-right: 8px;
  }
  @media (max-height: 760px) {
    tr:not(:has(button)) {
      min-height: 20px;
    }
  }
  thead th,
  tfoot :is(th, td) {
    font-weight: 650;
  }
  tfoot {
    margin-top: 2px;
    border-top: 1px solid var(--line);
  }
  i {
    flex: none;
    width: max(2px, var(--share) * (100% - var(--digits) * 1ch - 5px));
    height: 12px;
    border-radius: 2px;
    forced-color-adjust: none;
  }
  button {
    min-height: 20px;
    text-align: left;
    outline: none;
  }
  /* The whole row is the button's target. */
  button::after {
    content: '';
    position: absolute;
    inset: 0;
    z-index: 1;
    border-radius: var(--r1);
  }
  button:focus-visible::after {
    outline: 2px solid var(--focus);
  }
  tr:has(button:hover),
  .selected {
    background: var(--sunk);
  }
  .selected button {
    font-weight: 620;
  }
  /* The name of a row stands above its bars, which share the whole width. */
  .many tr {
    grid-template-columns: repeat(var(--runs), minmax(0, 1fr));
  }
  .many th[scope='row'] {
    grid-column: 1 / -1;
  }
  .many thead td {
    display: none;
  }
  @media (pointer: coarse) {
    tr:has(button) {
      min-height: 44px;
    }
  }
</style>
