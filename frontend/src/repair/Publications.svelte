<!-- Draws a bar for each publication, whose dark part is the share of the missed deliveries. A click opens *Why?*. -->
<script lang="ts">
  import type { Run } from '../run/run.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import type { Bar } from './publicationBars'
  import type { Explanation, Tip } from './tip.svelte'

  interface Props {
    of: Run
    bars: readonly Bar[]
    barWidth: number
    textOf: (bar: Bar) => string
    tip: Tip
  }
  let { of, bars, barWidth, textOf, tip }: Props = $props()

  /** A bar takes the clicks up to this far from its centre, unless another bar is nearer, px. */
  const REACH = 12

  /** The bars are one stop of the Tab key, and the arrow keys move between them. */
  let chosen = $state<number | null>(null)
  const stop = $derived(
    (bars.find(({ key }) => key === chosen) ?? bars.find(({ missed }) => missed) ?? bars[0])?.key,
  )

  function move(e: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const at = bars.findIndex(({ key }) => key === stop)
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: bars.length - 1 }[e.key]
    if (to === undefined) return
    e.preventDefault()
    e.stopPropagation()
    e.currentTarget.querySelectorAll('button')[to]?.focus()
  }

  function explain(key: number): Explanation {
    const bar = bars.find((one) => one.key === key)
    if (!bar) return { lines: [] }
    const run = (): void => {
      comparison.inspect(of)
      ui.why = bar.asked
    }
    const text = bar.missed ? 'see why' : 'see the route'
    return { lines: [textOf(bar)], action: of.real || introduction.chapter ? undefined : { text, run } }
  }

  const reach = (bar: Bar, other: Bar | undefined): number =>
    other ? Math.min(REACH, Math.abs(other.x - bar.x) / 2) : REACH
</script>

<div
  class="fill"
  role="toolbar"
  tabindex="-1"
  aria-label="Publications"
  style:--bar="{barWidth}px"
  onkeydown={move}
>
  {#each bars as bar, k (bar.key)}
    {const key = $derived(bar.key)}
    {const before = $derived(reach(bar, bars[k - 1]))}
    <button
      style:left="{bar.x - before}px"
      style:width="{before + reach(bar, bars[k + 1])}px"
      tabindex={key === stop ? 0 : -1}
      aria-label={textOf(bar)}
      data-missed={bar.missed || null}
      onfocusin={() => (chosen = key)}
      {...tip.on(() => explain(key))}
    >
      <span class="bar" style:left="{before}px">
        {#if bar.missed}<i class="missed" style:flex-grow={bar.missed}></i>{/if}
        {#if bar.pending || !bar.expected}<i class="pending" style:flex-grow={bar.pending || 1}></i>{/if}
        {#if bar.arrived}<i style:flex-grow={bar.arrived}></i>{/if}
      </span>
    </button>
  {/each}
</div>

<style>
  div {
    outline: none;
  }
  button {
    position: absolute;
    inset-block: 0;
    border-radius: 2px;
    outline-offset: 0;
  }
  /* A bar with a miss is taller, so that its colour is not the only sign. */
  .bar {
    position: absolute;
    inset-block: 32% 2px;
    display: flex;
    flex-direction: column;
    gap: 1px;
    width: var(--bar);
    translate: -50%;
  }
  [data-missed] .bar {
    top: 2px;
  }
  button:hover .bar {
    outline: 1px solid var(--focus);
    outline-offset: 1px;
  }
  i {
    flex-basis: 1px;
    border-radius: 1px;
    background: var(--pub);
    forced-color-adjust: none;
  }
  .missed {
    min-height: 3px;
    background: var(--ink);
  }
  .pending {
    background: none;
    box-shadow: inset 0 0 0 1px var(--ghost);
  }
</style>
