<!-- Exports the map as PNG, SVG or a short video. -->
<script lang="ts">
  import Icon from '../ui/Icon.svelte'
  import { shownMaps } from '../state/picture.svelte'
  import { hasChart, hasRepair } from '../repair/hasRepair'
  import RepairChart from '../repair/RepairChart.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { CLIP_S, clip } from './clip.svelte'
  import { chartElement } from './elements'
  import { asPng, asSvg } from './picture'
  import { saveShown } from './shownName'

  let { title }: { title: string } = $props()
  const type = clip.type()
  /** A small window keeps the chart in a panel, so the picture needs a copy that is laid out. */
  const uncharted = comparison.runs.filter((one) => !chartElement(one.session))
  const isCharted = comparison.compares ? hasRepair : hasChart
  const width = Math.max(0, ...[...shownMaps.keys()].map(({ size }) => size.width - 40))
</script>

{#if shownMaps.size === 0}<p class="help">Go back to the map first.</p>{/if}
{#each uncharted.filter((one) => isCharted(one) && !ui.parts && ui.why === null) as one (one)}
  <div class="unseen" style:width="{width}px" inert><RepairChart of={one} among={comparison.runs} /></div>
{/each}
<div class="buttons">
  <button
    class="outline"
    disabled={shownMaps.size === 0}
    onclick={async () => saveShown(await asPng(title), 'map.png')}
  >
    <Icon name="down" />PNG
  </button>
  <button class="outline" disabled={shownMaps.size === 0} onclick={() => saveShown(asSvg(title), 'map.svg')}>
    <Icon name="down" />SVG
  </button>
  <button
    class="outline clip"
    disabled={shownMaps.size === 0 || type === null || clip.left !== null}
    onclick={() => void clip.record(title)}
  >
    {#if clip.left === null}<Icon name="play" />Record {CLIP_S} s{:else}{Math.ceil(clip.left)} s left{/if}
  </button>
</div>
{#if clip.left !== null}
  <progress max={CLIP_S} value={CLIP_S - clip.left} aria-label="Recording"></progress>
{/if}
<p class="help">
  The map as you see it now, with its legend, the chart of a repair, and the air view or the misses and bytes
  of <i>Metrics</i> if they are open. Its title is your question, or else the story line.
  {#if type === null}
    This browser cannot record a clip. Firefox, Chrome, Edge and Safari can, in a recent version.
  {:else if clip.left === null}
    A clip shows what happens next. You can close this panel meanwhile.
  {/if}
</p>

<style>
  .buttons {
    gap: 6px;
  }
  .unseen {
    position: fixed;
    top: 0;
    left: 0;
    visibility: hidden;
  }
  .clip {
    min-width: 112px;
  }
  progress {
    width: 100%;
    height: 6px;
    accent-color: var(--pub);
  }
</style>
