<!-- A node's routing table as the protocol declares it. -->
<script lang="ts">
  import type { Table } from '../wire/messages.gen'
  import { media } from '../util/media.svelte'
  import { run } from '../run/run.svelte'
  import Origin from '../ui/Origin.svelte'

  /** `up`: the node works. The entries of a failed node are not judged, because nothing will correct them. */
  let { session, table, node, up }: { session: string; table: Table; node: string; up: boolean } = $props()

  /** The entry whose origin is shown. */
  let asked = $state<number | null>(null)

  /** "4.0 s ago, stale" is drawn as an age too. */
  const seconds = (cell: string): number | null => {
    const found = /^(\d+(?:\.\d+)?) s(?: ago)?(?:, stale)?$/.exec(cell)
    return found ? Number(found[1]) : null
  }
  /** "206 (R9)": a position and its node. */
  const split = (cell: string): [string, string] => {
    const found = /^(\S+) \((.+)\)$/.exec(cell)
    return found ? [found[1] ?? cell, found[2] ?? ''] : [cell, '']
  }
  const oldest = $derived(
    Math.max(5, ...table.rows.flatMap((row) => row.cells.map((cell) => seconds(cell) ?? 0))),
  )
  const shown = $derived(
    table.columns
      .map((name, i) => ({ name, i }))
      .filter(({ name }) => !(media.narrow && /candidate/i.test(name))),
  )
  const wrong = $derived(up && table.rows.some((row) => row.wrong))
</script>

{#if table.rows.length}
  <div class="wrap scroll">
    <table>
      <thead>
        <tr>
          {#each shown as { name, i } (i)}<th scope="col">{name}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each table.rows as row (row.key)}
          <tr class={[row.in_use && 'use', up && row.wrong && 'bad']}>
            {#each shown as { i } (i)}
              {const cell = $derived(row.cells[i] ?? '')}
              {const age = $derived(seconds(cell))}
              {const [position, owner] = $derived(split(cell))}
              <td class={[i === 1 && 'v']} title={cell}>
                {#if age !== null}
                  <span class="age"><i style:width="{(age / oldest) * 100}%"></i></span><span
                    class={[up && cell.endsWith('stale') && 'stale']}
                  >
                    {age.toFixed(1)} s
                  </span>
                {:else}
                  {#if i === 1 && !run.real}<button
                      class="mono"
                      aria-expanded={asked === row.key}
                      title="Who set this?"
                      onclick={() => (asked = asked === row.key ? null : row.key)}
                    >
                      {position}
                    </button>{:else}<span class="mono">{position}</span>{/if}{#if owner}{' '}<span
                      class="owner"
                    >
                      {owner}
                    </span>{/if}
                {/if}
              </td>
            {/each}
          </tr>
          {#if asked === row.key}
            <tr class="origin">
              <td colspan={shown.length}>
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
  {#if wrong}<span class="stale">Wrong</span>: not correct yet.{/if}
  {table.note}
  {#if table.rows.length && !run.real}Click an entry to see who set it.{/if}
</p>

<style>
  .wrap {
    max-height: 232px;
    margin: 0 -10px;
    padding: 0 10px;
  }
  table {
    border-collapse: collapse;
    width: 100%;
  }
  th {
    font-size: var(--t-1);
    font-weight: 500;
    color: var(--ink-3);
    text-align: left;
    padding: 0 6px 5px 0;
    white-space: nowrap;
  }
  td {
    padding: 3.5px 6px 3.5px 0;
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
  td.v .mono {
    font-weight: 700;
  }
  .owner {
    color: var(--ink-3);
    margin-left: 4px;
  }
  tr.use td {
    background: var(--pub-soft);
  }
  tr.use td:first-child {
    position: relative;
  }
  tr.use td:first-child::before {
    content: '';
    position: absolute;
    left: -10px;
    top: 0;
    bottom: 0;
    width: 8px;
    background: var(--pub-soft);
    border-left: 2px solid var(--pub);
  }
  tr.bad td.v .mono,
  .stale {
    color: var(--wrong-ink);
    text-decoration: underline wavy var(--wrong) 1px;
    text-underline-offset: 3px;
  }
  td:has(.age) {
    white-space: nowrap;
  }
  .age {
    display: inline-block;
    width: 40px;
    height: 4px;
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
    margin-top: 5px;
  }
</style>
