<!-- The maps of all compared runs, side by side; on an upright screen one above the other. What is done to one is done to all. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import NetworkPane from './NetworkPane.svelte'
  import { ui } from '../openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../compare/comparison.svelte'
  import RunHead from '../compare/RunHead.svelte'

  const panes = $state<ReturnType<typeof NetworkPane>[]>([])

  $effect(() => {
    const { compared } = session
    untrack(() => comparison.follow(compared))
  })
  onMount(() => comparison.watch())
  onMount(() => () => (ui.inspected = null))
  $effect(() => {
    if (ui.inspected && !comparison.runs.includes(ui.inspected)) ui.inspected = null
  })
  // Nodes have the same numbers in all runs.
  $effect(() => {
    const { node, channel } = run
    for (const other of comparison.runs.slice(1).filter(({ welcomed }) => welcomed))
      untrack(() => {
        other.channel = channel
        other.select(node < 0 ? null : { node })
      })
  })

  function remove(removed: string): void {
    const left = session.compared.filter(({ id }) => id !== removed)
    void session.compare(left.map(({ variant }) => variant))
  }

  export function placeAtSelection(): void {
    panes[0]?.placeAtSelection()
  }
  export function zoomBy(factor: number): void {
    for (const pane of panes) pane.zoomBy(factor)
  }
  export function fit(): void {
    for (const pane of panes) pane.fit()
  }
</script>

<div class={['maps', comparison.runs.length === 2 && 'two']} data-testid="comparison">
  {#each comparison.runs as shown, k (shown.session)}
    {const title = $derived(comparison.titles[k] ?? '')}
    <section aria-label={title}>
      <RunHead
        of={shown}
        {title}
        onremove={k > 0 && session.owner && comparison.runs.length > 2
          ? () => remove(shown.session)
          : undefined}
      />
      <NetworkPane bind:this={panes[k]} {shown} label={k ? `Network with ${title}` : 'Network'} />
    </section>
  {/each}
</div>

<style>
  .maps {
    flex: 1;
    display: grid;
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
    min-width: 0;
    min-height: 0;
  }
  section {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  section + section {
    border-left: 1px solid var(--line);
  }
  /* The two figures stand side by side, in the middle. */
  @media (min-width: 641px) and (orientation: landscape), (min-width: 1100px) {
    .two section + section > :global(header) {
      flex-direction: row-reverse;
    }
    .two section + section :global(.figure) {
      text-align: left;
    }
    .two section + section :global(.who) {
      text-align: right;
    }
    .two section + section :global(.title) {
      justify-content: flex-end;
    }
  }
  @media (max-width: 1099px) and (orientation: portrait) {
    .maps {
      grid-auto-flow: row;
      grid-auto-columns: auto;
      grid-auto-rows: minmax(0, 1fr);
    }
    section + section {
      border-left: 0;
      border-top: 1px solid var(--line);
    }
  }
</style>
