<!-- Shows the map of the failures, in which the pointer and the keyboard select a node's worst run. -->
<script lang="ts">
  import { neighbourInDirection } from '../../canvas/direction'
  import { readTheme } from '../../canvas/theme'
  import type { Direction } from '../../canvas/types'
  import { theme } from '../../util/theme.svelte'
  import type { SweepPicture } from '../../wire/messages.gen'
  import { cardWords } from '../failures/legend'
  import type { FailureMap } from '../failures/losses'
  import { drawMap } from '../failures/picture'
  import type { MapPicture } from '../failures/picture'
  import { lossText } from '../failures/words'
  import { chooseRun, openRun } from '../openRun'
  import type { Result } from '../result.svelte'

  interface Props {
    result: Result
    network: SweepPicture
    map: FailureMap
    title: string
    caption: string
  }
  let { result, network, map, title, caption }: Props = $props()

  const ARROWS: Record<string, Direction> = {
    ArrowLeft: 'left',
    ArrowRight: 'right',
    ArrowUp: 'up',
    ArrowDown: 'down',
  }

  const { smallMaps, compared, nameOf } = $derived(result.maps)
  let host = $state.raw<HTMLElement>()
  let [width, height] = $state([0, 0])
  let picture = $state.raw<MapPicture>()
  let hovered = $state<string>()
  let mouse = true
  const selected = $derived(map.nodes.find(({ node }) => node === result.selectedNode))

  $effect(() => {
    void theme.name
    if (!host || width < 80) return undefined
    const palette = readTheme(host)
    const drawn = drawMap(network, map, smallMaps, { width, height }, palette)
    host.prepend(...drawn.layers)
    picture = drawn
    result.maps.drawn = { layers: drawn.layers, theme: palette, words: () => ({ title, caption }) }
    return () => {
      drawn.layers.forEach((layer) => layer.remove())
      result.maps.drawn = null
    }
  })
  $effect(() => picture?.mark([hovered, selected?.node].filter((id) => id !== undefined)))

  function lossAt(e: MouseEvent) {
    const box = host?.getBoundingClientRect()
    return box && picture?.spotAt(e.clientX - box.left, e.clientY - box.top, mouse ? 12 : 28)?.loss
  }

  /** A node without a finished run is only labelled. */
  function click(e: MouseEvent): void {
    const { node, run = null } = lossAt(e) ?? {}
    hovered = run === null ? node : undefined
    if (run !== null) void chooseRun(result, run)
  }

  /** Moves the selection on an arrow key, and opens the selected run on Enter. */
  function key(e: KeyboardEvent): void {
    if (e.ctrlKey || e.metaKey || e.altKey || !picture) return
    const direction = ARROWS[e.key]
    if (e.key === 'Enter' && result.run && result.run.run === result.selected) {
      e.preventDefault()
      void openRun(result, result.run)
    } else if (direction) {
      e.preventDefault()
      e.stopPropagation()
      const spots = picture.spots.filter(({ loss }) => typeof loss?.run === 'number')
      const from = spots.findIndex(({ loss }) => loss?.node === selected?.node)
      const [x, y] = [spots.map((spot) => spot.x), spots.map((spot) => spot.y)]
      const to = spots[from < 0 ? 0 : neighbourInDirection(x, y, from, direction)]
      hovered = undefined
      if (to?.loss) void result.select(to.loss.run)
    }
  }
</script>

<div class="frame" style:min-height="{picture?.least_px ?? 0}px">
  <div class="fill" bind:clientWidth={width} bind:clientHeight={height}>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
    <div
      class={['map', 'fill', hovered !== undefined && 'hit']}
      bind:this={host}
      role="application"
      tabindex="0"
      aria-roledescription="map"
      aria-label="{title}. Arrow keys move from node to node, and Enter opens the run in Play. The table lists all nodes."
      data-testid="failure-map"
      onkeydown={key}
      onpointerdown={(e) => (mouse = e.pointerType === 'mouse')}
      onpointermove={(e) => (mouse = e.pointerType === 'mouse') && (hovered = lossAt(e)?.node)}
      onpointerleave={() => (hovered = undefined)}
      onclick={click}
    >
      <span class="aloud" role="status">
        {selected && `${nameOf(selected.node)}: ${lossText(selected, map)}`}
      </span>
    </div>
    {#each smallMaps as { at, title: name, map: small, isChosen }, k (at)}
      {const box = $derived(picture?.cards[k])}
      {#if box && compared}
        <button
          style:left="{box.left}px"
          style:top="{box.top}px"
          style:width="{box.right - box.left}px"
          style:height="{box.bottom - box.top}px"
          aria-pressed={isChosen}
          aria-label="{name}: {cardWords(small).join(' ')}"
          onclick={() => result.hold(compared.dim.key, at)}
        ></button>
      {/if}
    {/each}
  </div>
</div>

<style>
  .frame {
    flex: 1;
    position: relative;
  }
  .map {
    border-radius: var(--r1);
    outline-offset: -2px;
  }
  .map :global(svg) {
    position: absolute;
    inset: 0;
    max-width: none;
    user-select: none;
    pointer-events: none;
  }
  .hit {
    cursor: pointer;
  }
  /* The button lies over a card of the picture. */
  button,
  button:hover:enabled {
    position: absolute;
    border-radius: 8px;
    background: none;
  }
  button:hover:enabled {
    box-shadow: inset 0 0 0 1px var(--ink-3);
  }
</style>
