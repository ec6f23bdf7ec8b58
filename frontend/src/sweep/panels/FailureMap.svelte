<!-- Shows the map of the failures, in which the pointer and the keyboard select a node's worst run. -->
<script lang="ts">
  import { neighbourInDirection } from '../../canvas/direction'
  import { readTheme } from '../../canvas/theme'
  import type { Direction } from '../../canvas/types'
  import { theme } from '../../util/theme.svelte'
  import type { SweepPicture } from '../../wire/messages.gen'
  import { cardWords } from '../failures/legend'
  import type { FailureMap, NodeLoss } from '../failures/losses'
  import { drawMap } from '../failures/picture'
  import type { MapPicture } from '../failures/picture'
  import { lossText } from '../failures/words'
  import { chooseRun } from '../openRun'
  import { Picker } from '../picker.svelte'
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

  const { smallMaps, compared, nameOf, roles } = $derived(result.maps)
  let host = $state.raw<HTMLElement>()
  let [width, height] = $state([0, 0])
  let picture = $state.raw<MapPicture>()
  const picker = new Picker<NodeLoss>({
    result: () => result,
    itemsAt: ({ x, y }, isMouse) => [picture?.spotAt(x, y, isMouse ? 12 : 28)?.loss ?? []].flat(),
    click,
    move,
  })
  const selected = $derived(map.nodes.find(({ node }) => node === result.selectedNode))

  $effect(() => {
    void theme.name
    if (!host || width < 80) return undefined
    const palette = readTheme(host)
    const drawn = drawMap(network, roles, map, smallMaps, { width, height }, palette)
    host.prepend(...drawn.layers)
    picture = drawn
    result.picture = { layers: drawn.layers, theme: palette, words: () => ({ title, caption }) }
    return () => {
      drawn.layers.forEach((layer) => layer.remove())
      result.picture = null
    }
  })
  $effect(() => picture?.mark([picker.hovered?.node, selected?.node].filter((id) => id !== undefined)))

  $effect(() => void result.maps.fetchRoles(result.id))

  /** A node without a finished run is only labelled. */
  function click([loss]: NodeLoss[]): void {
    if (typeof loss?.run === 'number') void chooseRun(result, loss.run)
    else picker.hovered = loss
  }

  function move(key: string): boolean {
    const direction = ARROWS[key]
    if (!direction || !picture) return false
    const spots = picture.spots.filter(({ loss }) => typeof loss?.run === 'number')
    const from = spots.findIndex(({ loss }) => loss?.node === selected?.node)
    const [x, y] = [spots.map((spot) => spot.x), spots.map((spot) => spot.y)]
    const to = spots[from < 0 ? 0 : neighbourInDirection(x, y, from, direction)]
    if (to?.loss) void result.select(to.loss.run)
    return true
  }
</script>

<div class="frame" style:min-height="{picture?.least_px ?? 0}px">
  <div class="fill" bind:clientWidth={width} bind:clientHeight={height}>
    <div
      class={['map', 'fill', picker.hovered && 'hit']}
      bind:this={host}
      {...picker.attributes}
      aria-roledescription="map"
      aria-label="{title}. Arrow keys move from node to node, and Enter opens the run in Play. The table lists all nodes."
      data-testid="failure-map"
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
