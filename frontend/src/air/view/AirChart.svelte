<!--
  Draws rows of the air view on a time axis. The mouse, a tap or the arrow keys point at a moment, whose frames the map
  then shows. Screen readers get the rows as a list.
-->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte'
  import type { Run } from '../../run/run.svelte'
  import type { Air } from '../../wire/messages.gen'
  import { pointed, type PointedMoment } from '../pointed.svelte'
  import AirBar from './AirBar.svelte'
  import AirLegend from './AirLegend.svelte'
  import AirRow from './AirRow.svelte'
  import { axisOf, boxOf, spanText, unionOf } from './axis'
  import type { Telling } from './telling'
  import { barAfterKey, spotAt, spotOn, type Spot } from './pointing'
  import { partnersOf, sendsOf, type Bar, type Row } from './rows'
  import { rowText } from './words'

  interface Props {
    shown: Run
    telling: Telling
    rows: readonly Row[]
    /** These rows are summed up in one row. */
    rest?: readonly Row[]
    subscribers?: readonly number[]
    /** The bar that stands out while nothing is pointed at. */
    marked?: Bar | undefined
    /** The row that stands out instead, if no bar is marked. */
    markedNode?: number | undefined
    /** In a card, the chart has lower rows and no legend. */
    isCompact?: boolean
    /** The charts of a comparison have one axis, which fits all their bars and the wake-ups of `air`, and one legend. */
    shared?: { bars: readonly Bar[]; air: Air; hasRest: boolean; isFirst: boolean } | undefined
    /** A heading. */
    children?: Snippet
    onpoint: (spot: Spot | null) => void
    onpick?: ((bar: Bar) => void) | undefined
  }
  let {
    shown,
    telling,
    rows,
    rest = [],
    subscribers = [],
    marked,
    markedNode,
    isCompact,
    shared,
    children,
    onpoint,
    onpick,
  }: Props = $props()

  const [MOUSE_PX, FINGER_PX] = [3, 12]
  let width = $state(0)
  let plot: HTMLElement
  let lanes: HTMLElement

  const { air, names } = $derived(telling)
  const rowPx = $derived(shared ? 18 : isCompact ? 22 : 24)
  const letters = $derived(
    Math.max(rest.length || shared?.hasRest ? 4 : 1, ...rows.map(({ node }) => names[node]?.length ?? 0)),
  )
  const bars = $derived(shared?.bars ?? [...rows.flatMap((row) => row.bars), ...sendsOf(rest)])
  const first = $derived(air.frames.find(({ is_other }) => !is_other))
  const { sleep } = $derived(shared?.air ?? air)
  const frame_s = $derived(sleep?.interval_s ?? (first ? first.end - first.start : 0.001))
  const axis = $derived({ ...axisOf(bars, air.t, frame_s, Math.max(100, width)), isAsleep: !!sleep })
  const places = $derived(new Map(rows.map(({ node }, k) => [node, k])))
  const restSends = $derived(unionOf(sendsOf(rest)))

  // A spot refers to a bar, so other rows forget it.
  let hovered = $derived<Spot | null>((void rows, null))
  let chosen = $derived<Spot | null>((void rows, null))
  const spot = $derived(hovered ?? chosen)
  const on = $derived(spot ? spot.bar : marked)
  const lit = $derived(
    isCompact && !spot ? [] : on ? [on.node, ...partnersOf(on, air)] : [spot?.node ?? markedNode],
  )

  /** Another chart may be open, so this chart withdraws only its own moment. */
  let own: PointedMoment | null = null
  function announce(at: Spot | null): void {
    if (at || pointed.moment === own) pointed.moment = own = at && { shown, air, t: at.t, node: at.node }
    onpoint(at)
  }
  $effect(() => {
    const at = spot
    untrack(() => announce(at))
  })
  onDestroy(() => announce(null))

  function spotOf({ clientX, clientY }: MouseEvent, reach: number): Spot {
    const { left, top } = plot.getBoundingClientRect()
    return spotAt(rows[Math.floor((clientY - top) / rowPx)], clientX - left, axis, reach)
  }

  function choose(wanted: Spot): void {
    hovered = null
    chosen = wanted
    if (wanted.bar) onpick?.(wanted.bar)
  }

  function press(e: KeyboardEvent): void {
    if (e.ctrlKey || e.altKey || e.metaKey) return
    const bar = barAfterKey(rows, spot, e.key)
    if (bar) {
      choose(spotOn(bar, air.frames))
      lanes.children[places.get(bar.node) ?? 0]?.scrollIntoView({ block: 'nearest' })
    } else if (e.key === 'Escape' && chosen) hovered = chosen = null
    else return
    e.preventDefault()
    e.stopPropagation()
  }
</script>

{#snippet legend()}<AirLegend
    bars={isCompact ? [] : bars}
    {names}
    {axis}
    air={shared?.air ?? air}
  />{/snippet}

{#if sleep && (shared?.isFirst ?? true)}{@render legend()}{/if}
{@render children?.()}
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (arrow keys go from bar to bar) -->
<div
  class="air-chart"
  role="application"
  tabindex="0"
  aria-label="Frames in time. The left and right keys go from event to event, and up and down from node to node."
  data-testid="air-chart"
  style:--row="{rowPx}px"
  style:--narrow-inset={sleep ? '3px' : null}
  style:--waiting={sleep ? 0.5 : null}
  style:--edge={isCompact ? '0px' : '8px'}
  style:--names="{Math.min(88, 19 + 7 * letters)}px"
  onpointermove={(e) => (hovered = e.pointerType === 'touch' ? null : spotOf(e, MOUSE_PX))}
  onpointerleave={() => (hovered = null)}
  onclick={(e) => choose(hovered ?? spotOf(e, FINGER_PX))}
  onkeydown={press}
  onblur={() => (chosen = null)}
>
  <div class="scale" aria-hidden="true">
    {#each axis.ticks as { x, label } (label)}
      {#if x < width - 2.5 * label.length && (!spot || Math.abs(x - axis.x(spot.t)) > 30 + 4 * label.length)}
        <span style:--x="{x}px">{label}</span>
      {/if}
    {/each}
    {#if spot}<b style:--x="{Math.min(width - 26, axis.x(spot.t))}px">{spanText(spot.t - air.t, 3)}</b>{/if}
  </div>
  <div class="lanes" aria-hidden="true" bind:this={lanes}>
    {#each rows as row, k (row.node)}
      <AirRow
        {row}
        {axis}
        {telling}
        {on}
        isSubscriber={subscribers.includes(row.node)}
        isLit={lit.includes(row.node)}
        rowsTo={(node) => (places.get(node) ?? k) - k}
      />
    {/each}
    {#if rest.length}
      <div class="rest">
        others
        {#each restSends as span, k (k)}
          {const box = $derived(boxOf(span, axis))}
          <i style:--x="{box.left}px" style:width="{box.width}px"></i>
        {/each}
      </div>
    {/if}
    <div class="plot" bind:this={plot} bind:clientWidth={width}>
      {#each axis.cuts as cut, k (k)}<AirBar kind="cut" {...boxOf(cut, axis)} />{/each}
      {#each sleep ? [] : axis.ticks as { x, label } (label)}<hr style:left="{x}px" />{/each}
      {#if spot}<hr class="moment" style:left="{axis.x(spot.t)}px" />{/if}
    </div>
  </div>
</div>
<ol class="aloud" aria-label="What each node did, with the times after publishing">
  {#each rows as row (row.node)}<li>{rowText(row, telling)}</li>{/each}
</ol>
{#if !sleep}{@render legend()}{/if}

<style>
  .air-chart {
    isolation: isolate;
    color: var(--ink-3);
    font-size: var(--t0);
    cursor: crosshair;
    outline-offset: -1px;
  }
  .scale {
    position: sticky;
    top: 0;
    z-index: 1;
    height: 20px;
    background: var(--panel);
  }
  .scale > *,
  i {
    position: absolute;
    left: calc(var(--names) + var(--x));
  }
  .scale > * {
    translate: -50%;
    line-height: 18px;
    white-space: nowrap;
  }
  b {
    padding-inline: 5px;
    border-radius: 4px;
    background: var(--ink);
    color: var(--panel);
  }
  .lanes {
    position: relative;
    isolation: isolate;
  }
  .lanes > :global(*) {
    scroll-margin-top: 20px;
  }
  .plot {
    position: absolute;
    z-index: -1;
    inset: 0 2px 0 var(--names);
  }
  hr {
    position: absolute;
    height: 100%;
    border: 0;
    border-left: 1px solid var(--line);
  }
  .moment {
    margin-left: -1px;
    border-left: 2px solid var(--ink);
  }
  .rest {
    position: relative;
    border-top: 1px solid var(--line);
    line-height: var(--row);
  }
  i {
    inset-block: calc(50% - 3px);
    background: var(--pub);
  }
</style>
