<!-- Draws a network as a still picture that fills its parent element. -->
<script lang="ts">
  import { paintStaticNetwork, type StaticPainter } from '../../canvas/staticNetwork'
  import type { StaticNetwork } from '../../wire/api'
  import { readTheme } from '../../canvas/theme'
  import type { Padding } from '../../canvas/types'
  import { theme } from '../../util/theme.svelte'

  let {
    network,
    padding,
    painter,
  }: { network: StaticNetwork | null; padding?: Padding; painter?: StaticPainter } = $props()

  let canvas = $state.raw<HTMLCanvasElement>()
  let [width, height] = $state([0, 0])

  $effect(() => {
    void theme.name
    if (!canvas || !network || width < 40 || height < 40) return
    const size = { width, height, ratio: devicePixelRatio || 1 }
    paintStaticNetwork(canvas, network, size, readTheme(canvas), padding, painter)
  })
</script>

<div class="fill" bind:clientWidth={width} bind:clientHeight={height}>
  <canvas bind:this={canvas} aria-hidden="true"></canvas>
</div>

<style>
  canvas {
    width: 100%;
    height: 100%;
  }
</style>
