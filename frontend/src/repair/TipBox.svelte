<!-- Shows the explanation of a part of the chart, below the chart so that it hides no bar. Escape or a press elsewhere closes it. -->
<script lang="ts">
  import type { Tip } from './tip.svelte'

  let { tip, shown, chart }: { tip: Tip; shown: NonNullable<Tip['shown']>; chart: HTMLElement } = $props()

  const WIDTH = 300
  const { lines, action } = $derived(shown.explain())
  const box = $derived(shown.anchor.getBoundingClientRect())
  const top = $derived(chart.getBoundingClientRect().bottom + 4)
  const left = $derived(Math.max(8, Math.min(box.left - 12, innerWidth - WIDTH - 8)))
</script>

<svelte:window
  onpointerdown={(e) => e.target instanceof Node && !shown.anchor.contains(e.target) && tip.hide()}
/>
<!-- The document gets a key before the window, where Escape would also close something else. -->
<svelte:document
  onkeydown={(e) => {
    if (e.key !== 'Escape') return
    e.stopPropagation()
    tip.hide()
  }}
/>

<div class="raised" role="tooltip" style:left="{left}px" style:top="{top}px" style:max-width="{WIDTH}px">
  {#each lines as line, k (k)}<p>{line}</p>{/each}
  {#if action}<p class="help">{shown.isTapped ? 'Tap again' : 'Click'} to {action.text}.</p>{/if}
</div>

<style>
  div {
    position: fixed;
    z-index: 20;
    display: grid;
    gap: 4px;
    padding: 8px 11px;
    font-size: var(--t1);
    line-height: 1.35;
    white-space: normal;
    pointer-events: none;
  }
</style>
