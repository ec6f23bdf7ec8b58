<!-- Shows the winner map, in which the pointer and the arrow keys choose a cell. -->
<script lang="ts">
  import { neighbourInDirection } from '../../canvas/direction'
  import { mix, type Theme } from '../../canvas/theme'
  import type { Direction } from '../../canvas/types'
  import { capitalise } from '../../util/format'
  import type { Decision, DecisionCell } from '../../wire/messages.gen'
  import { VERDICTS } from './cells'
  import { layoutOf } from './layout'
  import MapCell from './MapCell.svelte'

  interface Props {
    decision: Decision
    chosen: DecisionCell | undefined
    colors: Map<string, string>
    palette: Theme
    /** `byPointer` is false for the arrow keys. */
    onchoose: (cell: DecisionCell, byPointer: boolean) => void
    svg?: SVGSVGElement | undefined
  }
  let { decision, chosen, colors, palette, onchoose, svg = $bindable() }: Props = $props()
  const ARROWS: Record<string, Direction> = {
    ArrowLeft: 'left',
    ArrowRight: 'right',
    ArrowUp: 'up',
    ArrowDown: 'down',
  }
  let [width, height] = $state([0, 0])
  const buttons: HTMLElement[] = $state([])
  const { color } = $derived(palette)
  const layout = $derived(layoutOf(decision, { width, height }))

  function move(e: KeyboardEvent, from: number): void {
    const direction = ARROWS[e.key]
    if (!direction || e.ctrlKey || e.metaKey || e.altKey) return
    e.preventDefault()
    e.stopPropagation()
    const { places } = layout
    const [xs, ys] = [places.map(({ x }) => x), places.map(({ y }) => y)]
    const isInLine = (i: number): boolean => xs[i] === xs[from] || ys[i] === ys[from]
    const to = neighbourInDirection(xs, ys, from, direction, isInLine)
    if (to < 0) return
    onchoose(places[to]!.cell, false)
    buttons[to]?.focus()
  }
</script>

<div class="frame" style:--height="{layoutOf(decision, { width, height: 300 }).height}px">
  <div class="fill scroll" bind:clientWidth={width} bind:clientHeight={height}>
    {#if width}
      <div
        class="map"
        role="group"
        aria-label="Winner map. Arrow keys move from cell to cell."
        data-testid="winner-map"
      >
        <svg bind:this={svg} width={layout.width} height={layout.height} aria-hidden="true">
          <pattern
            id="hatching"
            width="11"
            height="11"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <rect width="3" height="11" fill={mix(color.line, color.panel, 0.3)} />
          </pattern>
          {#each layout.places as { cell, x, y }, i (i)}
            <g transform="translate({x + 2} {y + 2})">
              <MapCell {decision} {cell} size={layout.cell} {colors} {palette} />
            </g>
          {/each}
          {#each layout.labels as { text, x, y, anchor, isTitle }, i (i)}
            <text
              {x}
              {y}
              text-anchor={anchor}
              font-size="12"
              font-weight={isTitle ? 650 : 400}
              fill={color[isTitle ? 'ink' : 'ink-3']}
            >
              {isTitle ? capitalise(text) : text}
            </text>
          {/each}
        </svg>
        {#each layout.places as { cell, x, y }, i (i)}
          <button
            bind:this={buttons[i]}
            style:inset="{y + 1}px auto auto {x + 1}px"
            style:width="{layout.cell.width - 2}px"
            style:height="{layout.cell.height - 2}px"
            tabindex={cell === chosen ? 0 : -1}
            aria-pressed={cell === chosen}
            aria-label="{capitalise(cell.label)}. {VERDICTS[cell.verdict]}: {cell.reason}."
            data-verdict={cell.verdict}
            onclick={() => onchoose(cell, true)}
            onkeydown={(e) => move(e, i)}
          ></button>
        {/each}
      </div>
    {/if}
  </div>
</div>

<style>
  .frame {
    flex: 1;
    position: relative;
  }
  .map {
    position: relative;
  }
  svg {
    display: block;
    max-width: none;
  }
  button {
    position: absolute;
    border: 2.5px solid transparent;
    border-radius: 7px;
    outline-offset: -6px;
  }
  button:hover {
    border-color: var(--line-2);
  }
  button[aria-pressed='true'] {
    border-color: var(--ink);
  }
  /* In a narrow window, the map scrolls with the page. */
  @media (width < 960px) {
    .frame {
      min-height: var(--height);
    }
  }
</style>
