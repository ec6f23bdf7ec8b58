<!--
  Draws a sequence diagram with a row for each node and an arrow for each message. Hover, focus or a tap highlights the
  messages that led to a message.
-->
<script lang="ts">
  import { plural } from '../util/format'
  import type { MessageHop } from '../wire/messages.gen'
  import { arrowsOf, causes, isLost, nearest, nodesOf, pathOf, step } from './diagram'
  import { seconds } from '../story/whyWords'
  import { ticks } from '../util/ticks'

  interface Props {
    hops: readonly MessageHop[]
    nameOf: (id: string) => string
    hop: number | null
    onhop: (hop: number) => void
  }
  let { hops, nameOf, hop, onhop }: Props = $props()

  const ROW = 22
  const EDGE = 8
  let width = $state(0)
  let hovered = $state<number | null>(null)

  const nodes = $derived(nodesOf(hops))
  const rows = $derived(new Map(nodes.map((id, row) => [id, ROW * (row + 0.5)])))
  const duration = $derived(Math.max(0.001, ...hops.map(({ end }) => end ?? 0)))
  const x = $derived((t: number): number => EDGE + (t / duration) * (width - 2 * EDGE))
  const arrows = $derived(arrowsOf(hops, x, (node) => rows.get(node) ?? 0))
  const shown = $derived(hovered ?? hop)
  const lit = $derived(causes(hops, shown))
  const litNodes = $derived(new Set(lit.flatMap((k) => [hops[k]?.sender, hops[k]?.receiver])))
  const pathIf = (wanted: (hop: MessageHop, k: number) => boolean): string =>
    pathOf(arrows.filter(({ hop: k }) => wanted(hops[k] as MessageHop, k)))
  const chosen = $derived(shown === null ? undefined : hops[shown])

  /** Returns the index of the message whose arrow is near the pointer, or null. */
  function arrowAt(e: MouseEvent): number | null {
    const box = (e.currentTarget as Element).getBoundingClientRect()
    return nearest(arrows, e.clientX - box.left, e.clientY - box.top)?.hop ?? null
  }

  /** Selects another message with the arrow keys, and scrolls it into view. */
  function key(e: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const found = step(hops, hop, e.key)
    if (found === null) return
    e.preventDefault()
    onhop(found)
    const y = rows.get(hops[found]?.sender ?? '') ?? 0
    const { scrollTop, clientHeight } = e.currentTarget
    if (y < scrollTop || y > scrollTop + clientHeight - 2 * ROW)
      e.currentTarget.scrollTop = y - clientHeight / 2
  }
</script>

<p class="chosen" aria-live="polite" data-testid="message">
  {#if chosen}
    <b>{chosen.message}</b>
    {nameOf(chosen.sender)} → {chosen.receiver === null ? 'all neighbours' : nameOf(chosen.receiver)}, after {seconds(
      chosen.start,
    )}{#if isLost(chosen)}, lost{/if}.
    {#if lit.length > 1}{plural(lit.length - 1, 'message')} led to it.{/if}
  {:else}
    Point at a message to see what led to it.
  {/if}
</p>
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (arrow keys go from message to message) -->
<div
  class="diagram scroll"
  role="group"
  tabindex="0"
  aria-label="{plural(
    hops.length,
    'message',
  )}. The left and right keys move through them in time. Up goes to the cause of a message, and down to its effect."
  data-testid="diagram"
  onkeydown={key}
>
  <div class="scale" aria-hidden="true">
    {#each ticks(duration) as { t, label } (t)}<span
        style:left="{x(t)}px"
        style:translate="{(-100 * t) / duration}%"
      >
        {label}
      </span>{/each}
  </div>
  <ol>
    {#each nodes as id (id)}<li class={['ellipsis', litNodes.has(id) && 'on']} title={nameOf(id)}>
        {nameOf(id)}
      </li>{/each}
  </ol>
  <div class="plot" bind:clientWidth={width}>
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions (the keys are above) -->
    <svg
      {width}
      height={ROW * nodes.length}
      role="img"
      aria-label="Messages in time"
      onpointermove={(e) => (hovered = e.pointerType === 'mouse' ? arrowAt(e) : null)}
      onpointerleave={() => (hovered = null)}
      onclick={(e) => {
        const found = arrowAt(e)
        if (found !== null) onhop(found)
      }}
    >
      <path class="rows" d={nodes.map((_, row) => `M0 ${ROW * (row + 0.5)}H${width}`).join('')} />
      <path class="ignored" d={pathIf(({ outcome }) => outcome === 'ignored' || outcome === 'filtered')} />
      <path d={pathIf((one) => !isLost(one) && one.outcome !== 'ignored')} class={[lit.length && 'dim']} />
      <path class="lost" d={pathIf((one) => isLost(one) && one.outcome !== 'filtered')} />
      <path class="lit" d={pathIf((_, k) => lit.includes(k))} data-testid="causes" />
    </svg>
  </div>
</div>

<style>
  .chosen {
    color: var(--ink-2);
    min-height: 1.5em;
  }
  .chosen b {
    color: var(--ink);
  }
  .diagram {
    flex: 1;
    min-height: 160px;
    display: grid;
    grid-template: 20px auto / 76px minmax(200px, 1fr);
    align-content: start;
  }
  .scale {
    grid-column: 2;
    position: sticky;
    top: 0;
    z-index: 2;
    background: var(--panel);
    color: var(--ink-3);
    font-size: var(--t-1);
  }
  .scale span {
    position: absolute;
    white-space: nowrap;
  }
  ol {
    position: sticky;
    left: 0;
    z-index: 1;
    background: var(--panel);
  }
  li {
    height: 22px;
    line-height: 22px;
    padding-right: 8px;
    white-space: nowrap;
    font-size: var(--t0);
    color: var(--ink-2);
  }
  li.on {
    color: var(--ink);
    font-weight: 650;
  }
  .plot {
    min-width: 0;
  }
  svg {
    cursor: pointer;
  }
  path {
    fill: none;
    stroke: var(--pub);
    stroke-width: 1.4;
  }
  .rows {
    stroke: var(--line);
    stroke-width: 1;
  }
  .ignored {
    stroke: var(--ink-3);
    opacity: 0.25;
  }
  .dim {
    opacity: 0.35;
  }
  .lost {
    stroke: var(--wrong);
    stroke-dasharray: 4 3;
  }
  .lit {
    stroke: var(--ink);
    stroke-width: 2.6;
  }
</style>
