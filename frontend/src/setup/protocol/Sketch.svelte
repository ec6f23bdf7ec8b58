<script lang="ts">
  import type { Sketch } from './sketches'

  let { sketch }: { sketch: Sketch } = $props()
</script>

<svg viewBox="0 0 240 132" role="img" aria-label={sketch.label}>
  <path class="others" d={sketch.others} />
  <path class="structure" d={sketch.structure} />
  <path class="route" d={sketch.route} />
  {#each sketch.nodes as { x, y, name, role }, k (k)}
    {const r = $derived(name ? 8.5 : role === 'plain' ? 4 : 7)}
    <g class={role}>
      <rect x={x - r} y={y - r} width={2 * r} height={2 * r} rx={role === 'special' ? 1 : r} />
      <text {x} y={y + 3.2}>{name}</text>
    </g>
  {/each}
</svg>

<style>
  svg {
    height: 150px;
    width: 100%;
  }
  path {
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .others {
    stroke: var(--chord);
    stroke-width: 0.8;
  }
  .structure {
    stroke: var(--tree);
    stroke-width: 1.3;
  }
  .route {
    stroke: var(--pub);
    stroke-width: 2.4;
  }
  rect {
    fill: var(--panel);
    stroke: var(--ink);
    stroke-width: 1.2;
  }
  text {
    fill: var(--ink);
    font-size: 9.5px;
    font-weight: 650;
    text-anchor: middle;
  }
  .subscriber rect {
    fill: var(--ink);
  }
  .subscriber text {
    fill: var(--panel);
  }
  .publisher rect {
    stroke: var(--pub);
    stroke-width: 1.8;
  }
  .publisher text {
    fill: var(--pub);
  }
  @media (max-width: 640px), (max-height: 499px) {
    svg {
      height: 104px;
    }
  }
</style>
