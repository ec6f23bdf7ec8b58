<!-- Shows a node's routing table with the columns that the protocol declares. -->
<script lang="ts">
  import type { Table } from '../wire/messages.gen'
  import { run } from '../run/run.svelte'
  import { shownRoutes } from '../state/shownRoutes.svelte'
  import Origin from '../ui/Origin.svelte'
  import { called } from '../util/format'

  /** `up`: the node works. The entries of a failed node are not judged, because nothing will correct them. */
  let { session, table, node, up }: { session: string; table: Table; node: string; up: boolean } = $props()

  /** The entry whose origin is shown. */
  let asked = $state<number | null>(null)

  /** The ring draws the entry of the row at which the user points. After a tap, it stays until the table closes. */
  function point(key: number | null): void {
    shownRoutes.row = key === null ? null : { node, key }
  }
  $effect(() => () => point(null))

  const oldest = $derived(
    Math.max(5, ...table.rows.flatMap((row) => row.details.map(({ seconds }) => seconds ?? 0))),
  )
  const wrong = $derived(up && table.rows.some((row) => row.wrong))
</script>

{#if table.rows.length}
  <div class="wrap scroll">
    <table>
      <thead>
        <tr>
          {#each table.columns as name, i (i)}<th scope="col">{name}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each table.rows as row (row.key)}
          <tr
            class={[
              row.in_use && 'use',
              up && row.wrong && 'bad',
              shownRoutes.row?.key === row.key && 'pointed',
            ]}
            onpointerenter={() => point(row.key)}
            onpointerleave={({ pointerType }) => pointerType === 'touch' || point(null)}
            onfocusin={() => point(row.key)}
            onfocusout={() => shownRoutes.row?.key === row.key && point(null)}
          >
            {#each table.columns, i (i)}
              {const cell = $derived(row.cells[i] ?? '')}
              {const details = $derived(row.details.find(({ column }) => column === i))}
              {const age = $derived(details?.seconds ?? null)}
              {const position = $derived(
                typeof details?.position === 'number' ? `p${details.position}` : cell,
              )}
              {const owner = $derived(details?.owner && `(${called(details.owner)})`)}
              <td class={[i === 1 && 'v']} title={cell}>
                {#if age !== null}
                  <span class="age"><i style:width="{(age / oldest) * 100}%"></i></span><span
                    class={[up && details?.stale && 'stale']}
                  >
                    {age.toFixed(1)} s
                  </span>
                {:else}
                  {#if i === 1 && !run.real}<button
                      class="value"
                      aria-expanded={asked === row.key}
                      title="Who set this?"
                      onclick={() => (asked = asked === row.key ? null : row.key)}
                    >
                      {position}
                    </button>{:else}<span class={[(i === 0 || owner) && 'value']}>
                      {position}
                    </span>{/if}{#if owner}{' '}<span class="owner">
                      {owner}
                    </span>{/if}
                {/if}
              </td>
            {/each}
          </tr>
          {#if asked === row.key}
            <tr class="origin">
              <td colspan={table.columns.length}>
                <Origin {session} {node} entry={row.key} channel={run.channel ?? ''} />
              </td>
            </tr>
          {/if}
        {/each}
      </tbody>
    </table>
  </div>
{:else}
  <p>No entries.</p>
{/if}
<p class="help">
  {#if wrong}<span class="stale">Amber</span> entries are not correct yet.{/if}
  <!-- The choice above the table names the channel. -->
  {table.channel === run.defaultChannel() ? table.remark : table.note}
  {#if table.rows.length && !run.real}Click an entry to see who set it.{/if}
</p>

<style>
  .wrap {
    max-height: 320px;
    margin-top: 6px;
  }
  table {
    border-collapse: collapse;
    width: 100%;
  }
  th {
    font-size: var(--t0);
    font-weight: 400;
    color: var(--ink-3);
    text-align: left;
    padding: 0 0 4px 8px;
    white-space: nowrap;
  }
  td {
    padding: 4px 0 4px 8px;
    border-top: 1px solid var(--line);
    max-width: 112px;
    overflow-wrap: break-word;
  }
  td button:hover {
    text-decoration: underline dotted var(--ink-3);
    text-underline-offset: 3px;
  }
  .origin td {
    border-top: 0;
    max-width: none;
    white-space: normal;
    color: var(--ink-2);
  }
  .value {
    font-weight: 650;
  }
  .owner {
    color: var(--ink-2);
  }
  tr.use td {
    background: var(--pub-soft);
  }
  tr.pointed td {
    background: color-mix(in srgb, var(--sub) 9%, transparent);
  }
  tr.bad td.v .value,
  .stale {
    margin-inline: -3px 0;
    padding: 1px 3px;
    border-radius: 4px;
    background: var(--wrong-soft);
    color: var(--wrong-ink);
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  td:has(.age) {
    white-space: nowrap;
  }
  .age {
    display: inline-block;
    width: clamp(20px, 100cqw - 310px, 40px);
    height: 5px;
    border-radius: 2px;
    background: var(--line);
    vertical-align: middle;
    margin-right: 6px;
    overflow: hidden;
  }
  .age i {
    display: block;
    height: 100%;
    background: var(--ink-3);
  }
  .help {
    margin-top: 8px;
  }
</style>
