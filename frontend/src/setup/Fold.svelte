<!-- Shows a collapsible part of a set-up section. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import Icon from '../ui/Icon.svelte'

  interface Props {
    title: string
    note?: string
    open?: boolean
    children: Snippet
  }
  let { title, note = '', open = $bindable(false), children }: Props = $props()
</script>

<details bind:open>
  <summary class="flex-row">
    <b>{title}</b> <span class="mute">{note}</span><Icon name="chevron" small />
  </summary>
  <div class="stack">{@render children()}</div>
</details>

<style>
  details {
    border-top: 1px solid var(--line);
  }
  summary {
    min-height: 38px;
    cursor: pointer;
    list-style: none;
  }
  b {
    flex: 1;
    font-weight: 500;
  }
  [open] > summary :global(.ic) {
    rotate: 180deg;
  }
  .stack {
    grid-template-columns: minmax(0, 1fr);
    padding-bottom: 14px;
  }
</style>
