<!-- Draws the routes of the publications before and after the fault, during the introduction. -->
<script lang="ts">
  import { onTick } from '../state/animationLoop'
  import type { Point } from '../canvas/types'
  import { introduction } from '../state/introduction.svelte'
  import { run } from '../run/run.svelte'
  import { detourOf, LABEL, placeLabel } from './detour'
  import { linksOnlyIn, type Hop } from '../state/route'

  /** Where a node is in the picture, px. */
  let { find }: { find: (node: number) => Point } = $props()

  let [width, height] = $state([0, 0])
  let places = $state.raw<Point[]>([])
  $effect(() =>
    onTick(() => {
      const now = run.world.ids.map((_, v) => find(v))
      if (now.some(({ x, y }, v) => !Object.is(x, places[v]?.x) || !Object.is(y, places[v]?.y))) places = now
    }),
  )

  const { left, taken } = $derived(
    detourOf(introduction.before, introduction.after) ?? { left: [], taken: [] },
  )
  const shared = $derived(linksOnlyIn(introduction.after?.route ?? [], taken))

  const at = (node: number): Point => places[node] ?? find(node)
  /** Returns the SVG path of these links. */
  const path = (links: Hop[]): string =>
    links.map(([a, b]) => `M${at(a).x} ${at(a).y}L${at(b).x} ${at(b).y}`).join('')
  /** Returns the midpoint of each link, in pixels. */
  const middles = (links: Hop[]): Point[] =>
    links.map(([a, b]) => ({ x: (at(a).x + at(b).x) / 2, y: (at(a).y + at(b).y) / 2 }))

  const labels = $derived.by(() => {
    const occupied = [...places, ...middles([...left, ...taken])]
    return Object.entries({ new: taken, old: left }).flatMap(([name, links]) => {
      const found = placeLabel(middles(links), occupied, { x: width, y: height })
      if (!found) return []
      for (const side of [-1, 1]) occupied.push({ x: found.at.x + side * LABEL.x, y: found.at.y })
      return [{ name, ...found }]
    })
  })
</script>

<div class="routes" bind:clientWidth={width} bind:clientHeight={height}>
  <svg aria-hidden="true">
    <path class="shared" d={path(shared)} data-testid="both-ways" />
    <path class="left" d={path(left)} data-testid="old-way" />
    <path class="taken" d={path(taken)} data-testid="new-way" />
  </svg>
  <svg class="labels" aria-hidden="true">
    {#each labels as { name, at: { x, y }, anchor } (name)}
      <g class={name} data-testid="route-label">
        <path d="M{anchor.x} {anchor.y}L{x} {y}" />
        <rect x={x - LABEL.x} y={y - LABEL.y} width={2 * LABEL.x} height={2 * LABEL.y} rx={LABEL.y} />
        <text {x} {y}>{name} route</text>
      </g>
    {/each}
  </svg>
</div>

<style>
  div,
  svg {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  /* The routes pass below the nodes and their names, and the labels of the routes lie on top. */
  :global(.pane:has(> .routes) :is([data-layer='nodes'], [data-layer='messages'])) {
    z-index: 4;
  }
  .labels {
    z-index: 5;
  }
  svg {
    z-index: 3;
    width: 100%;
    height: 100%;
    fill: none;
    stroke-linecap: round;
  }
  .shared {
    stroke: var(--sub);
    stroke-width: 2;
  }
  .left {
    stroke: var(--ink);
    stroke-width: 4;
    stroke-dasharray: 0 7;
  }
  .taken {
    stroke: var(--sub);
    stroke-width: 6;
  }
  .new {
    color: var(--sub);
  }
  .old {
    color: var(--ink);
  }
  g path {
    stroke: currentColor;
  }
  rect {
    fill: currentColor;
  }
  text {
    fill: var(--paper);
    font-size: 12px;
    font-weight: 650;
    text-anchor: middle;
    dominant-baseline: central;
  }
</style>
