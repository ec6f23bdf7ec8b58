<!-- Marks a message on the map: its hop, and the point that it has reached. -->
<script lang="ts">
  import { linkBetween } from '../../canvas/failures'
  import { TopologyView } from '../../canvas/map'
  import type { Point } from '../../canvas/types'
  import type { Run } from '../../run/run.svelte'
  import { onTick } from '../../state/animationLoop'
  import { pictures } from '../../state/hook'
  import type { MessageInFlight } from '../../wire/messages.gen'
  import { slotOf } from './rows'

  let { row, shown }: { row: MessageInFlight; shown: Run } = $props()

  const [from, to] = $derived([shown.indexOf(row.sender), shown.indexOf(row.receiver)] as const)
  const kind = $derived(shown.kinds.findIndex(({ name }) => name === row.message.name))

  /** `at`: the message. `isDrawn`: the map has a symbol there. `isNamed`: it also writes the type. */
  let place = $state.raw<{
    box: DOMRect
    a: Point
    b: Point
    at: Point
    isDrawn: boolean
    isNamed: boolean
  } | null>(null)

  /** Returns the screen coordinates of the message and of its link's ends, or null if no visible map shows them. */
  function locate(): typeof place {
    for (const [view, of] of pictures) {
      if (of !== shown || !(view instanceof TopologyView) || from < 0 || to < 0) continue
      const [box, a, b] = [view.element.getBoundingClientRect(), view.screenOf(from), view.screenOf(to)]
      if (!box.width || Number.isNaN(a.x + b.x)) continue
      const slot = slotOf(shown.model.flights, { from, to, kind, due: row.due })
      const drawn = view.messages().find((message) => message.slot === slot)
      return {
        box,
        a,
        b,
        at: drawn ?? { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 },
        isDrawn: drawn !== undefined,
        isNamed: Boolean(drawn?.pill),
      }
    }
    return null
  }

  $effect(() => onTick(() => (place = locate())))

  // The ring and the other structures highlight the link.
  $effect(() => {
    const [track, link] = [shown, linkBetween(shown.world, from, to)]
    const own = link < 0 ? { node: to } : { link }
    track.hovered = own
    return () => queueMicrotask(() => track.hovered === own && (track.hovered = null))
  })
</script>

{#if place}
  {const { box, a, b, at, isDrawn, isNamed } = $derived(place)}
  {const angle = $derived((Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI)}
  <svg
    style:left="{box.left}px"
    style:top="{box.top}px"
    width={box.width}
    height={box.height}
    aria-hidden="true"
    data-testid="flight-marker"
  >
    <g transform="translate({at.x} {at.y})">
      <circle class="halo" r="17" />
      <circle class="ring" r="17" />
      <path d="M20 -8 32 0 20 8z" transform="rotate({angle})" />
      {#if !isDrawn}<circle class="dot" r="4.5" />{/if}
      {#if !isNamed}<text y={at.y < 50 || (angle < -45 && angle > -135) ? 38 : -26}>
          {row.message.name}
        </text>{/if}
    </g>
  </svg>
{/if}

<style>
  svg {
    position: fixed;
    z-index: 3;
    pointer-events: none;
    fill: var(--focus);
  }
  .halo,
  .ring {
    fill: none;
    stroke: var(--focus);
    stroke-width: 3;
  }
  .halo {
    stroke: var(--paper);
    stroke-width: 7;
  }
  path,
  text {
    stroke: var(--paper);
    stroke-width: 4;
    stroke-linejoin: round;
    paint-order: stroke;
  }
  text {
    font: 700 var(--t1) var(--mono);
    text-anchor: middle;
  }
</style>
