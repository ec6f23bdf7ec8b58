<!-- Says what a link reveals about the nodes, if the network has an origin or the coordinates of a map. -->
<script lang="ts">
  import { run } from '../run/run.svelte'

  type Point = readonly [number, number]

  /** The rule of `link_warnings` in engine/scenario/true_coordinates.py. */
  const FAR_M = 20_000
  const LEAST_EASTING_M = 160_000

  function isFar(points: Point[]): boolean {
    const origin = run.scenario?.topology['origin'] as { latitude?: number } | null | undefined
    if (origin?.latitude === undefined && points.some((p) => Math.hypot(...p) >= LEAST_EASTING_M)) return true
    const known = points.filter(([x, y]) => x || y)
    const gap = (axis: 0 | 1): number =>
      known.every((p) => p[axis] > 0) || known.every((p) => p[axis] < 0)
        ? known.reduce((least, p) => Math.min(least, Math.abs(p[axis])), Infinity)
        : 0
    return known.length > 0 && Math.hypot(gap(0), gap(1)) >= FAR_M
  }

  const hasTrueCoordinates = $derived.by(() => {
    const nodes = (run.scenario?.topology['nodes'] ?? []) as { x?: number; y?: number }[]
    const mobility = run.scenario?.mobility as
      { paths?: Record<string, [number, number, number][]> } | undefined
    const stops = Object.values(mobility?.paths ?? {}).flat()
    return isFar(nodes.map(({ x = 0, y = 0 }) => [x, y])) || isFar(stops.map(([, x, y]) => [x, y]))
  })
</script>

{#if hasTrueCoordinates}
  <p>
    <strong>The link may reveal where the nodes are</strong>, because it contains x and y as the scenario has
    them. Count them from a point nearby to prevent this.
  </p>
{:else if run.scenario?.topology['origin']}
  <p>The link contains the nodes’ names and distances, but not where they are on the Earth.</p>
{/if}
