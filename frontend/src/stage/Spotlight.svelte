<!-- Darkens the picture around the presenter's pointer, for the presenter and the audience. -->
<script lang="ts">
  import { TopologyView } from '../canvas/map'
  import type { Picture } from '../canvas/picture'
  import type { Point, Spot } from '../canvas/types'
  import { onTick } from '../state/animationLoop'
  import { ui } from '../state/openPanels.svelte'
  import { run } from '../run/run.svelte'
  import { session, type Spotlight } from '../run/session.svelte'

  let { view }: { view: Picture } = $props()

  const apart = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)
  const onMap = ({ node }: Spot): Point => {
    const { x, y } = run.model.state.places ?? run.world
    return { x: x[node] ?? 0, y: y[node] ?? 0 }
  }
  /** Where the presenter's pointer is in this picture. It chooses among the positions of a node. */
  let own: Point = { x: 0, y: 0 }
  const nearest = (spots: readonly Spot[]): Spot | undefined =>
    spots.toSorted((a, b) => apart(a, own) - apart(b, own))[0]
  /** On the map, the pointer means a node up to this distance from its rim, px. */
  const REACH = 12

  /** Returns what the presenter points at. In a structure, that is the nearest node. */
  function pointedAt(): Spotlight | null {
    const spot = nearest(view.spots())
    const node = run.world.ids[spot?.node ?? -1] ?? null
    if (!(view instanceof TopologyView)) return spot ? { ...onMap(spot), node } : null
    return { ...view.worldAt(own.x, own.y), node: spot && apart(spot, own) <= spot.r + REACH ? node : null }
  }

  /** Returns where the light is in this picture. A structure has no place for the empty space of the map. */
  function screenAt(point: Spotlight): Point | null {
    const isMeant = (spot: Spot) => run.world.ids[spot.node] === point.node
    if (!(view instanceof TopologyView)) return nearest(view.spots().filter(isMeant)) ?? null
    const [origin, other] = [view.worldAt(0, 0), view.worldAt(100, 100)]
    return {
      x: (100 * (point.x - origin.x)) / (other.x - origin.x),
      y: (100 * (point.y - origin.y)) / (other.y - origin.y),
    }
  }

  /** The pause between two messages to the audience, ms. */
  const PAUSE_MS = 80

  let at = $state.raw<Point | null>(null)

  $effect(() => {
    if (!ui.presenting || !session.owner) return
    const host = view.element
    let timer = 0
    let pointer: Spotlight | null = null
    const send = (): void => {
      session.point(pointer)
      const sent = pointer
      timer = window.setTimeout(() => {
        timer = 0
        if (pointer !== sent) send()
      }, PAUSE_MS)
    }
    const move = (e: PointerEvent): void => {
      const box = host.getBoundingClientRect()
      own = { x: e.clientX - box.left, y: e.clientY - box.top }
      pointer = pointedAt()
      if (!timer) send()
    }
    const leave = (): void => {
      clearTimeout(timer)
      timer = 0
      pointer = null
      session.point(null)
    }
    host.addEventListener('pointermove', move)
    host.addEventListener('pointerleave', leave)
    return () => {
      host.removeEventListener('pointermove', move)
      host.removeEventListener('pointerleave', leave)
      leave()
    }
  })

  // The camera may move below the light.
  $effect(() => {
    const { spotlight } = session
    if (!spotlight) {
      at = null
      return
    }
    return onTick(() => {
      const now = screenAt(spotlight)
      if (!at || !now || apart(now, at) > 0.5) at = now
    })
  })
</script>

{#if at}<div class="spot" data-testid="spotlight" style:translate="{at.x}px {at.y}px"></div>{/if}

<style>
  .spot {
    position: absolute;
    z-index: 3;
    width: 260px;
    height: 260px;
    margin: -130px;
    border-radius: 50%;
    box-shadow: 0 0 0 200vmax rgb(30 25 10 / 0.12);
    pointer-events: none;
    transition: translate 80ms linear;
  }
  :global([data-theme='dark']) .spot {
    box-shadow: 0 0 0 200vmax rgb(0 0 0 / 0.5);
  }
</style>
