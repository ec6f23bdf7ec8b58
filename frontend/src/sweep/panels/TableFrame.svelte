<!-- Scrolls and styles the tables of a sweep's results. -->
<script lang="ts">
  import type { Snippet } from 'svelte'

  let { width = $bindable(0), children }: { width?: number; children: Snippet } = $props()
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="table scroll" tabindex="0" role="region" aria-label="Table of results" bind:offsetWidth={width}>
  {@render children()}
</div>

<style>
  .table {
    position: relative;
    flex: 1 1 0;
    min-height: 0;
  }
  .table :global {
    table {
      width: 100%;
      margin-bottom: 16px;
      border-collapse: collapse;
      table-layout: fixed;
      overflow-wrap: anywhere;
    }
    caption {
      padding-top: 8px;
      font-weight: 600;
      text-align: left;
    }
    td span {
      white-space: nowrap;
    }
    th,
    td {
      padding: 7px 12px 7px 0;
      font-weight: 400;
      text-align: left;
    }
    thead th {
      font-size: var(--t0);
      color: var(--ink-3);
      position: sticky;
      top: 0;
      background: var(--panel);
    }
    tr {
      border-bottom: 1px solid var(--line);
    }
    .r {
      text-align: right;
      padding-inline: 10px 0;
    }
  }
</style>
