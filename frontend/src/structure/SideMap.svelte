<!-- The map, small, while the protocol's structure has the main stage. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { TopologyView } from '../canvas/map'
  import type { Run } from '../run/run.svelte'
  import { describePicture, followPage, inputOf, paintRun, tinting } from '../state/picture.svelte'

  /** `shown` stays the same. */
  let { shown }: { shown: Run } = $props()
  const uid = $props.id()

  let host: HTMLElement
  let view = $state.raw<TopologyView>()

  onMount(() => {
    view = new TopologyView(host, { ...inputOf(shown), fixed: true })
    describePicture(host, 'side-map', 'Map', `${uid}-text`)
    return paintRun(view, shown)
  })
  followPage(
    () => view,
    () => shown,
  )
  $effect(() => {
    const side = shown.world.n <= 40 ? 36 : 14
    view?.setPadding({ top: side, right: side, bottom: side, left: side })
  })
  $effect(() => view?.setTint(tinting.now?.of(shown) ?? null))
</script>

<section class="pane" aria-label="Map">
  <div class="host" bind:this={host}></div>
  <p id="{uid}-text" class="aloud">The map of the network. Arrow keys move between nodes.</p>
</section>

<style>
  .pane {
    /* Names keep their normal size in Present mode, because this map is small. */
    --scale: 1;
    position: relative;
    min-width: 0;
    min-height: 0;
    flex: 1;
    overflow: hidden;
  }
  .host {
    position: absolute;
    inset: 0;
  }
</style>
