<!-- Where the presenter points: the rest of the picture is darker. Watchers see it, too. -->
<script lang="ts">
  import type { Point } from '../canvas/types'
  import { onTick } from '../state/animationLoop'
  import { ui } from '../state/openPanels.svelte'
  import { session } from '../run/session.svelte'

  /** The network's coordinates at a point of the picture, px. */
  let { host, worldAt }: { host: HTMLElement; worldAt: (x: number, y: number) => Point } = $props()

  /** Between two messages to the watchers. */
  const PAUSE_MS = 80

  let at = $state.raw<Point | null>(null)

  $effect(() => {
    if (!ui.presenting || !session.owner) return
    let timer = 0
    let pointer: Point | null = null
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
      pointer = worldAt(e.clientX - box.left, e.clientY - box.top)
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
      const [origin, other] = [worldAt(0, 0), worldAt(100, 100)]
      const x = (100 * (spotlight.x - origin.x)) / (other.x - origin.x)
      const y = (100 * (spotlight.y - origin.y)) / (other.y - origin.y)
      if (!at || Math.hypot(x - at.x, y - at.y) > 0.5) at = { x, y }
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
