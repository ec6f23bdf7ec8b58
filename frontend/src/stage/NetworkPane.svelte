<!-- Shows the map of a run. In a comparison, an action on one map applies to all runs. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { isClient } from '../commands/actions'
  import { TopologyView } from '../canvas/map'
  import type { Hit, Padding, Point, Pointed, Via } from '../canvas/types'
  import { wrongOf } from '../canvas/wrong'
  import { bands } from '../state/bands.svelte'
  import { comparison } from '../state/comparison.svelte'
  import MarkedLink from '../guide/MarkedLink.svelte'
  import Lazy from '../ui/Lazy.svelte'
  import { count, plural } from '../util/format'
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { opening } from '../state/open.svelte'
  import { nodeCount } from '../run/model'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Run } from '../run/run.svelte'
  import { ui, type Placing } from '../state/openPanels.svelte'
  import { isPreviewOff } from '../state/previewing.svelte'
  import { shownRoutes } from '../state/shownRoutes.svelte'
  import { sketches } from '../state/sketches.svelte'
  import { radioFacts, radioOf } from '../run/scenario'
  import { countOf, panes } from '../structure/panes.svelte'
  import PaneFrame from '../structure/PaneFrame.svelte'
  import Annotations from './Annotations.svelte'
  import { attach, place } from './placing'
  import StillNetwork from './StillNetwork.svelte'
  import { wrongNodesText } from './wrongNodes'
  import { describePicture, followPage, inputOf, paintRun, showsTree, tinting } from '../state/picture.svelte'

  interface Props {
    hidden?: boolean
    /** The run to show, which never changes. */
    shown: Run
    view?: TopologyView | undefined
  }
  let { hidden = false, shown, view = $bindable() }: Props = $props()
  const uid = $props.id()
  const label = $derived(shown === run ? 'Network' : `Network with ${comparison.titleOf(shown)}`)

  let host = $state.raw<HTMLElement>()
  let zoomed = $state(false)

  const verb = matchMedia('(hover: none)').matches ? 'Tap' : 'Click'
  const acts = $derived(session.owner && !run.hunting)
  /** The introduction, a poll and a phone's row for the card say what a click does. */
  const explains = $derived(!introduction.chapter && !session.poll && !ui.presenting && !media.phone)
  const size = $derived(shown.summary ? plural(nodeCount(shown.world), 'node') : '')
  /** Only the first run of a comparison is opened with the owner's token. */
  const role = $derived(session.owner && shown === run ? 'owner' : 'watcher')
  const isRefused = $derived(
    !['all', role].includes(shown.state?.previews_for ?? 'all') ||
      shown.previewed?.none?.reason === 'unsaved',
  )
  const previews = $derived(verb === 'Click' && !isRefused && ui.lesson === null && !isPreviewOff(false))
  /** Dragging moves a node only where positions decide the links. */
  const drags = $derived(
    acts && shown.world.z !== null && !run.real && shown.world.mobile?.length !== shown.world.n,
  )
  const dragHint = $derived(drags ? ` ${verb === 'Tap' ? 'Hold' : 'Drag'} a node to move it.` : '')
  const hint = $derived(
    previews
      ? `Point at a node or link to try it out. Click to ${acts ? 'act' : 'inspect it'}.`
      : `${verb} a node, link or message to ${acts ? 'fail or ' : ''}inspect it.`,
  )
  const brief = $derived(`${verb} a node or link to ${acts ? 'fail' : 'inspect'} it.${dragHint}`)

  /** The latest drag or click on this map that belongs to a move. */
  let hand = $state.raw<{ of: Placing; at?: Point; isDropped?: boolean }>()
  const ownHand = $derived(hand?.of === ui.placing ? hand : undefined)
  const lifts = $derived(
    ui.placing?.do === 'move-node' &&
      (ui.placing.via ? ownHand !== undefined : shown === comparison.inspected),
  )

  /** Begins to drag a node, or returns false if it cannot be moved now. */
  function lift(node: number, via: Via): boolean {
    const isBusy =
      ui.placing || ui.why !== null || introduction.chapter || session.poll || panes.holdsUnfolding
    if (!drags || isBusy || isClient(node) || shown.world.mobile?.includes(node)) return false
    hand = { of: (ui.placing = { do: 'move-node', node, via }) }
    return true
  }

  /** The painter of broadcasts is mounted when a run first needs it, and then stays. */
  let hadAir = false
  const hasAir = $derived(
    (hadAir ||=
      !radioFacts(radioOf(shown.effective)).is_lossless ||
      Boolean(sketches.of(shown)?.onMap) ||
      shown.publications.some((p) => p.is_broadcast)),
  )

  /** Returns the padding of the map, which is wider for a small network because its nodes are large. */
  function padding(): Padding {
    // With room for the walk around the tree, a held unfolding leaves the nodes where they take the clicks.
    if (panes.holdsUnfolding) return { top: 110, right: 88, bottom: 88, left: 88 }
    const side = (shown.world.n <= 40 ? 44 : 26) - (media.compact ? 8 : 0)
    // The chart of a compared run, or a phone's ring or first caption, leaves the map little height.
    const isLow = comparison.compares || panes.stacks || (media.flat && introduction.chapter === 'cut')
    if (isLow) return { top: 20, right: side, bottom: 22, left: side }
    return { top: side - (media.compact ? 0 : 10), right: side, bottom: side - 4, left: side }
  }

  /** Handles a click on the map: completes a pending command, or passes on what was hit. */
  function pick(hit: Pointed | null, at: Point, via: Via): void {
    const { placing } = ui
    if (lifts) return void (hand = { of: placing, at, isDropped: true })
    if (placing) return drop(at, hit)
    inputOf(shown).onPick(hit, at, via)
  }

  /** Completes the command that waits for a position on the map. */
  function drop(at: Point, hit: Hit | null): void {
    const { placing } = ui
    if (!placing || !view) return
    ui.placing = null
    void place(placing, view.worldAt(at.x, at.y), hit, shown)
  }

  onMount(() => {
    if (!host) return
    const made = new TopologyView(host, {
      ...inputOf(shown),
      padding: padding(),
      onPick: pick,
      onLift: lift,
      onCarry: (at) => (hand = { ...hand!, at }),
      onDrop: (done) => (done ? (hand = { ...hand!, isDropped: true }) : (ui.placing = null)),
      onAttach: (client, router) => {
        if (session.owner) attach(client, router)
      },
      onMove: () => {
        if (!session.owner) session.presenterMap.follow(false)
      },
      onCamera: () => {
        zoomed = made.isMoved
        if (session.owner && shown === run) session.presenterMap.show(made.box)
      },
    })
    view = made
    return paintRun(made, shown)
  })

  $effect(() => {
    const { follows, box } = session.presenterMap
    if (!session.owner && follows) view?.show(box)
  })
  followPage(
    () => view,
    () => shown,
    showsTree,
  )
  $effect(() => {
    if (host && view) describePicture(host, shown === run ? 'network' : shown.session, label, `${uid}-text`)
  })
  $effect(() => view?.setPadding(padding()))
  $effect(() => view?.setQuiet(introduction.isQuiet))
  $effect(() => view?.setTint(tinting.now?.(shown) ?? shownRoutes.of(shown)?.onMap ?? null))

  const text = $derived.by(() => {
    const { summary } = shown
    if (!summary) return ''
    return (
      `${size}, ${count(summary.alive)} up; ${plural(summary.links, 'link')}; ${summary.subscribers} subscribe; ` +
      (run.hunting
        ? 'a fault is hidden. '
        : `${wrongNodesText(summary.wrong, wrongOf(shown.model.state).nodes.length)}. `) +
      ui.labels.map((note) => `${note.at.map((id) => shown.name(id)).join('–')}: ${note.text}. `).join('') +
      'Arrow keys move between nodes, Enter goes to the actions, ? lists the keys.'
    )
  })

  // Enter puts the waiting node beside the selected one.
  export function placeAtSelection(): void {
    if (!view || run.node < 0) return
    const at = view.screenOf(run.node)
    drop({ x: at.x + 14, y: at.y + 14 }, { node: run.node })
  }
</script>

<PaneFrame
  kind="map"
  {label}
  title={ui.parts && panes.shown !== 'both' && !ui.shows('count') ? '' : 'Network'}
  count={countOf(shown)}
  hint={bands.of(shown)?.mapHint ||
    sketches.floodOf(shown)?.hint ||
    (!tinting.now && shownRoutes.of(shown)?.mapHint) ||
    (ui.why !== null
      ? 'The publication has come this far.'
      : ui.parts
        ? ''
        : explains
          ? hint + dragHint
          : media.phone && drags && !introduction.chapter && !session.poll
            ? dragHint
            : size)}
  brief={ui.parts ? '' : explains && !ui.drawer && ui.why === null ? brief : size}
  onfit={zoomed ? () => view?.fit() : null}
  {hidden}
>
  <div class={['host fill', ui.placing && (ui.placing.via ? 'dragging' : 'placing')]} bind:this={host}></div>
  <p id="{uid}-text" class="aloud">{text}</p>
  {#if opening.still && !run.summary}<StillNetwork name={opening.still} padding={padding()} />{/if}
  {#if view && hasAir}
    <Lazy part={() => import('../air/map/Floods.svelte')} quiet {view} {shown} />
  {/if}
  {#if view && !hidden}<Annotations {view} />{/if}
  {#if view && lifts}
    {#key ui.placing}<Lazy
        part={() => import('../move/LiftedNode.svelte')}
        quiet
        {view}
        {shown}
        hand={ownHand}
      />{/key}
  {/if}
  {#if view && run.summary && introduction.asksForFault}<MarkedLink {view} {verb} />{/if}
  {#if view && session.poll?.result && session.poll.asked.about !== 'option'}
    <Lazy part={() => import('../classroom/HeatMap.svelte')} quiet find={(node) => view!.screenOf(node)} />
  {/if}
</PaneFrame>

<style>
  .host.placing :global(*) {
    cursor: crosshair !important;
  }
  .host.dragging :global(*) {
    cursor: grabbing !important;
  }
</style>
