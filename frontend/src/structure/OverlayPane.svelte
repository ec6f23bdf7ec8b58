<!-- The picture of a structure that the protocol builds, such as its virtual ring. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { OverlayView } from '../canvas/overlay'
  import { OVERLAYS } from '../canvas/overlay/overlays'
  import { comparison } from '../state/comparison.svelte'
  import { media } from '../util/media.svelte'
  import { FLAG } from '../run/model'
  import { run } from '../run/run.svelte'
  import type { Run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { describePicture, followPage, paintRun } from '../state/picture.svelte'

  /** `shown` and `name` stay the same. */
  let { shown, name, hidden = false }: { shown: Run; name: string; hidden?: boolean } = $props()
  const uid = $props.id()

  const overlay = $derived(OVERLAYS[name]!)
  const label = $derived(overlay.title + (comparison.compares ? ` of ${comparison.titleOf(shown)}` : ''))
  let host = $state.raw<HTMLElement>()
  let view = $state.raw<OverlayView>()

  onMount(() => {
    if (!host) return
    const made = new OverlayView(host, overlay, {
      history: shown.attachments,
      padding: media.compact ? { top: 12, bottom: 12 } : { top: 20, bottom: 12 },
      onPick: (hit, _at, via) => {
        comparison.select(hit, shown)
        if (hit) ui.showActions(via)
      },
      onHover: (hit) => (run.hovered = hit),
      onStep: (node) => comparison.select({ node }, shown),
    })
    view = made
    return paintRun(made, shown, () => {
      const layer = shown.model.curves.layers.indexOf(name)
      made.setWrongMask(layer < 0 ? FLAG.anyWrong : FLAG.wrong(layer))
    })
  })

  followPage(
    () => view,
    () => shown,
  )
  $effect(() => host && view && describePicture(host, 'overlay', label, `${uid}-text`))
  $effect(() => view?.select(run.node >= 0 ? run.node : null))

  const size = $derived((shown.summary && overlay.size?.(shown.summary)) ?? '')
</script>

<section class="pane" aria-label={label} {hidden}>
  {#if !media.compact && !media.low}<p class="size" aria-hidden="true">{size}</p>{/if}
  <div class="host" bind:this={host}></div>
  <p id="{uid}-text" class="aloud">{size}. {overlay.caption} Arrow keys move from node to node.</p>
</section>

<style>
  .pane {
    position: relative;
    min-width: 0;
    min-height: 0;
    flex: 1;
    overflow: hidden;
  }
  .size {
    position: absolute;
    right: 20px;
    top: 10px;
    color: var(--ink-3);
    font-size: var(--t0);
    z-index: 2;
    pointer-events: none;
  }
  .host {
    position: absolute;
    inset: 0;
  }
</style>
