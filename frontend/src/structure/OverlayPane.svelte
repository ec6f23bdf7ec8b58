<!-- Shows the picture of a structure that the protocol builds, such as its virtual ring. -->
<script lang="ts">
  import { onMount, untrack, type Snippet } from 'svelte'
  import { OverlayView } from '../canvas/overlay'
  import type { Overlay } from '../canvas/overlay/drawing'
  import { FEW_NODES } from '../canvas/overlay/nodes'
  import { OVERLAYS } from '../canvas/overlay/overlays'
  import { bands } from '../state/bands.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { FLAG } from '../run/model'
  import type { Run } from '../run/run.svelte'
  import { introduction } from '../state/introduction.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { describePicture, followPage, inputOf, paintRun } from '../state/picture.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import { media } from '../util/media.svelte'
  import { hidesArcs } from './hidesArcs'
  import PaneFrame from './PaneFrame.svelte'
  import { countOf, panes } from './panes.svelte'
  import { HEADING, ringTakesHeading } from './ringTakesHeading'

  interface Props {
    /** `shown` and `name` stay the same. */
    shown: Run
    name: string
    view?: OverlayView | undefined
    children?: Snippet
  }
  let { shown, name, view = $bindable(), children }: Props = $props()
  const uid = $props.id()

  const structure = $derived(OVERLAYS[name]!)
  const label = $derived(structure.title + (comparison.compares ? ` of ${comparison.titleOf(shown)}` : ''))
  let host: HTMLElement
  let overlay = $state.raw<Overlay | null>()
  let zoomed = $state(false)
  let [size, remark] = $state(['', ''])

  onMount(() => {
    structure.load().then(
      (loaded) => (overlay = loaded),
      () => (overlay = null),
    )
  })

  /** Creates the view and starts painting it; returns the function that stops it. */
  function show(loaded: Overlay): () => void {
    const made: OverlayView = new OverlayView(host, loaded, {
      ...inputOf(shown),
      history: shown.attachments,
      onSize: (...words) => ([size, remark] = words),
      onCamera: () => (zoomed = made.isMoved),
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

  const banded = $derived(name === 'ring' && shown.hasIntervals && !introduction.isPlain)
  const band = $derived(bands.of(shown))
  $effect(() => view?.setBanded(banded))

  const connecting = $derived(shown.headline?.topic === 'measuring')
  $effect(() => view?.setConnecting(connecting))
  const partitioned = $derived(!connecting && !shown.hunting && (shown.summary?.parts.length ?? 0) > 1)
  const caption = $derived((partitioned && structure.partitioned) || structure.caption)
  const hint = $derived.by(() => {
    if (band && !ui.parts) return band.hint
    if (partitioned && name === 'ring') return 'Each partition has its own ring.'
    // The caption of the unfolding already describes the walk.
    if (ui.parts || introduction.chapter === 'tree' || introduction.chapter === 'ring') return ''
    if (ui.why !== null && name === 'ring') return 'The positions that the nodes claim at this moment.'
    if (banded && size && hidesArcs(shown))
      return `p0, p1, … are positions. ${media.touch ? 'Tap beside' : 'Point at'} the ring to see copies.`
    // Only the ring has a size.
    if (!size) return structure.hint
    if (shown.world.n <= FEW_NODES)
      return banded ? `${structure.hint} Point at a node to see its shortcuts.` : structure.hint
    return `${size}. ${banded ? 'Point at a node to see its shortcuts.' : 'The grey arcs are shortcuts.'}`
  })

  let paneSize = $state.raw<[number, number]>([0, 0])
  /** Several rings need the corners. The introduction and lessons have no legend for the hint. */
  const isOneRing = $derived(name === 'ring' && (shown.summary?.parts.length ?? 0) < 2)
  const folds = $derived(
    isOneRing &&
      !(ui.parts || ui.presenting || introduction.chapter || comparison.compares) &&
      ringTakesHeading(...paneSize, panes.stacks ? 'below' : panes.shown === 'both' ? 'beside' : 'alone'),
  )
  $effect(() => view?.setCovered(folds && !panes.stacks ? HEADING : 0))
  $effect(() => {
    if (!folds) return undefined
    panes.folded = [panes.stacks && remark, hint].filter(Boolean).join(' ')
    return () => (panes.folded = '')
  })
</script>

<PaneFrame
  kind="structure"
  {label}
  title={structure.title}
  count={panes.shown === 'overlay' ? countOf(shown) : ''}
  hint={(!folds && remark) || hint}
  corner={folds ? (panes.stacks ? '' : remark) : null}
  bind:size={paneSize}
  round={name === 'ring' && !ui.shows('positions')}
  brief={band && !ui.parts ? band.brief : ui.shows('positions') ? size : ''}
  onfit={zoomed ? () => view?.fit() : null}
>
  <div class="fill" bind:this={host}></div>
  {#if overlay === null}<NotLoaded />{/if}
  <p id="{uid}-text" class="aloud">
    {size && `${size}. `}{caption}
    {remark} Arrow keys move from node to node.
    {(band ? !band.isOfEntries : banded && hidesArcs(shown)) ? 'E and Shift+E move from arc to arc.' : ''}
  </p>
  {#if view && banded}<Lazy part={() => import('./Copies.svelte')} quiet {view} {shown} />{/if}
  {@render children?.()}
</PaneFrame>
