<!-- The picture of a structure that the protocol builds, such as its virtual ring. -->
<script lang="ts">
  import { onMount, untrack, type Snippet } from 'svelte'
  import { OverlayView } from '../canvas/overlay'
  import type { Overlay } from '../canvas/overlay/drawing'
  import { OVERLAYS } from '../canvas/overlay/overlays'
  import { comparison } from '../state/comparison.svelte'
  import { FLAG } from '../run/model'
  import type { Run } from '../run/run.svelte'
  import { describePicture, followPage, inputOf, paintRun } from '../state/picture.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'

  interface Props {
    /** `shown`, `name` and `main` stay the same. */
    shown: Run
    name: string
    /** It has the main stage, where it can be zoomed. */
    main?: boolean
    view?: OverlayView | undefined
    children?: Snippet
  }
  let { shown, name, main = false, view = $bindable(), children }: Props = $props()
  const uid = $props.id()

  const structure = $derived(OVERLAYS[name]!)
  const label = $derived(structure.title + (comparison.compares ? ` of ${comparison.titleOf(shown)}` : ''))
  let host: HTMLElement
  let overlay = $state.raw<Overlay | null>()
  let zoomed = $state(false)
  let size = $state('')

  onMount(() => {
    structure.load().then(
      (loaded) => (overlay = loaded),
      () => (overlay = null),
    )
  })

  function show(loaded: Overlay): () => void {
    const made: OverlayView = new OverlayView(host, loaded, {
      ...inputOf(shown),
      history: shown.attachments,
      fixed: !main,
      onSize: (text) => (size = text),
      onCamera: () => (zoomed = made.isZoomed),
    })
    view = made
    const stop = paintRun(made, shown, () => {
      const layer = shown.model.curves.layers.indexOf(name)
      made.setWrongMask(layer < 0 ? FLAG.anyWrong : FLAG.wrong(layer))
    })
    return () => {
      stop()
      if (view === made) view = undefined
    }
  }
  $effect(() => (overlay ? untrack(() => show(overlay!)) : undefined))

  followPage(
    () => view,
    () => shown,
  )
  $effect(() => view && describePicture(host, 'overlay', label, `${uid}-text`))

  const connecting = $derived(shown.headline?.topic === 'measuring')
  $effect(() => view?.setConnecting(connecting))
  const caption = $derived(
    (!connecting && !shown.hunting && (shown.summary?.parts.length ?? 0) > 1 && structure.partitioned) ||
      structure.caption,
  )
</script>

<section class="pane" aria-label={label}>
  <div class="host" bind:this={host}></div>
  {#if size && !zoomed}
    <div class={['key', main && 'main']} aria-hidden="true">
      <b>{structure.title}</b>
      <p>{size}</p>
      <span>{caption}</span>
    </div>
  {/if}
  {#if overlay === null}<NotLoaded />{/if}
  <p id="{uid}-text" class="aloud">{size && `${size}. `}{caption} Arrow keys move from node to node.</p>
  {@render children?.()}
</section>

<style>
  .pane {
    position: relative;
    min-width: 0;
    min-height: 0;
    flex: 1;
    overflow: hidden;
    container-type: size;
  }
  .host {
    position: absolute;
    inset: 0;
  }
  /* The key appears only where the circle leaves room for it: in a corner, or in the margin beside the circle. */
  .key {
    position: absolute;
    left: 20px;
    top: 8px;
    color: var(--ink-3);
    font-size: 12px;
    pointer-events: none;
  }
  .key > * {
    display: none;
  }
  @container (min-width: 320px) and (min-height: 280px) {
    .key p {
      display: block;
    }
  }
  @container (min-aspect-ratio: 9 / 5) and (min-width: 760px) and (min-height: 300px) {
    .main {
      left: 22px;
      width: min(15em, 50cqw - 50cqh - 30px);
      font-size: calc(13px * var(--scale, 1));
    }
    .main b {
      display: block;
      color: var(--ink);
      font-size: 1.15em;
    }
    .main span {
      display: block;
      margin-top: 0.8em;
      font-size: 13px;
      color: var(--ink-2);
    }
  }
</style>
