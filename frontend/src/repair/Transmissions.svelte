<!-- Shows the cells of the chart's row of transmissions: those of each publication, and the sum that served nobody. -->
<script lang="ts">
  import { count } from '../util/format'
  import type { OldEntries } from '../wire/messages.gen'
  import type { Bar } from './publicationBars'

  let { old, bars, isBrief }: { old: OldEntries; bars: readonly Bar[]; isBrief: boolean } = $props()

  /** The width of a digit, and the gap between two numbers, px. */
  const [DIGIT, GAP] = [7, 4]

  const numbers = $derived(
    bars.flatMap(({ key, size, x }) => {
      const waste = size === 1 && old.publications.find(({ number }) => number === key)
      return waste ? [{ key, x, text: count(waste.sent), wasted: waste.route.length }] : []
    }),
  )
  const hasRoom = $derived(
    numbers.every(({ x, text }, k) => x - (numbers[k - 1]?.x ?? -Infinity) >= text.length * DIGIT + GAP),
  )
</script>

<div role="rowheader" class="name"><span class="sign"></span>Transmissions</div>
<div role="cell" class="plot" data-testid="transmissions">
  {#each hasRoom ? numbers : [] as { key, x, text, wasted } (key)}
    <span class={['number', wasted && 'wasted']} style:left="{x}px">
      {text}<span class="aloud">, of which {wasted} followed an old entry and served nobody.</span>
    </span>
  {/each}
</div>
<div
  role="cell"
  class="total"
  data-testid="wasted"
  title="Counts only transmissions that followed an old entry."
>
  {#if old.wasted}<b class="wasted">{count(old.wasted)}</b> {isBrief ? 'in vain' : 'served nobody'}{/if}
</div>

<style>
  .number {
    position: absolute;
    z-index: 2;
    translate: -50%;
    background: var(--paper);
    color: var(--ink-2);
    font-size: var(--t-1);
  }
  /* The line keeps the colour from being the only sign. */
  .wasted {
    color: var(--wrong-ink);
    font-weight: 650;
    text-decoration: underline 2px var(--wrong);
    text-underline-offset: 2px;
  }
</style>
