<!-- Shows the map or the structure of the chosen run, with the views of the stage. A click highlights a node or link. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import Floods from '../../air/map/Floods.svelte'
  import { TopologyView } from '../../canvas/map'
  import type { Note } from '../../canvas/map/names'
  import { OverlayView } from '../../canvas/overlay'
  import type { Overlay } from '../../canvas/overlay/drawing'
  import { OVERLAYS } from '../../canvas/overlay/overlays'
  import type { Picture } from '../../canvas/picture'
  import type { Sketch } from '../../canvas/sketch/types'
  import type { PictureOptions } from '../../canvas/types'
  import { FLAG, hasFlag } from '../../run/model'
  import { countOf, stateOf, type SubscriberState } from '../../run/subscribers'
  import { lossyLinksOf, statesOf } from '../../state/marks'
  import { describeNode } from '../../state/node'
  import { describePicture, paintRun, roleText } from '../../state/picture.svelte'
  import PaneFrame from '../../structure/PaneFrame.svelte'
  import { plural } from '../../util/format'
  import { range } from '../../util/lists'
  import { theme } from '../../util/theme.svelte'
  import type { MetricMoment } from '../../wire/messages.gen'
  import { formatShort } from '../measures'
  import { shownText } from '../moment'
  import type { Replay } from '../replay.svelte'

  /** Only the route changes. Without a `structure`, the map is shown. */
  interface Props {
    replay: Replay
    moment: MetricMoment | null
    metric: string
    route: Sketch | null
    structure?: { name: string; overlay: Overlay }
  }
  let { replay, moment, metric, route, structure }: Props = $props()
  const uid = $props.id()

  /** With more failed or wrong nodes, their labels would hide the network. */
  const MOST_LABELS = 3

  const { run } = $derived(replay)
  const title = $derived(structure ? OVERLAYS[structure.name]!.title : 'Network')
  let host: HTMLElement
  let view = $state.raw<Picture>()
  let zoomed = $state(false)
  let remark = $state('')

  const size = $derived.by(() => {
    const { summary, world } = run
    return structure || !summary ? '' : `${plural(world.n, 'node')}, ${plural(summary.links, 'link')}`
  })

  /** The publication that the sentence is about, while the run shows its opening moment. */
  const publication = $derived.by(() => {
    if (typeof moment?.over_s !== 'number' || !replay.isAtOpening) return undefined
    return run.publications.find((p) => p.t === moment.t && p.number === (moment.publication ?? p.number))
  })

  const sketch = $derived(publication ? route : null)

  function wrongNodes(mask: number): number[] {
    void run.summary // the flags are not reactive, but the summary follows them
    return range(run.world.n).filter((v) => hasFlag(run.model, v, FLAG.alive) && hasFlag(run.model, v, mask))
  }

  /** Says which moment the map shows, and what its legend marks mean. */
  const shown = $derived.by(() => {
    if (structure || !moment || !replay.isAtOpening) return ''
    return shownText(moment, publication !== undefined, sketch && run.name(moment.node ?? ''))
  })
  const legend = $derived.by(() => {
    if (structure) return ''
    const meanings = [
      wrongNodes(FLAG.anyWrong).length && 'Amber marks wrong state.',
      publication && countOf(publication, 'missed') && 'An exclamation mark shows a miss.',
    ]
    return meanings.filter(Boolean).join(' ')
  })
  const hint = $derived(remark || [shown || `${size}${size && legend && '.'}`, legend].join(' ').trim())

  /** Returns a label for the nodes that are still wrong just before the measured layers have healed. */
  function healingNotes(): Note[] {
    if (!moment?.healed || !replay.isAtOpening) return []
    const layer = run.model.curves.layers.indexOf(metric.split('.')[1] ?? '')
    const nodes = wrongNodes(layer < 0 ? FLAG.anyWrong : FLAG.wrong(layer))
    return nodes.length > MOST_LABELS ? [] : nodes.map((v) => ({ at: [v], text: 'the last to heal' }))
  }

  /** Other messages and their losses would hide the route of that publication. */
  const kinds = $derived(
    run.kinds.map((kind) => ({ ...kind, hidden: publication !== undefined && kind.shape !== 'publication' })),
  )

  const STATE_NOTES: Record<SubscriberState, string> = {
    arrived: 'got it',
    'on-its-way': 'lacks it',
    kept: 'lacks it',
    missed: 'missed it',
    'out-of-reach': 'out of reach',
    'switched-off': 'switched off',
  }

  /** Returns labels for the publisher and the node that the sentence names, or else for the end of healing. */
  function momentNotes(): Note[] {
    const id = moment?.node ?? null
    if (!publication) return healingNotes()
    const notes = [{ at: [run.indexOf(publication.node)], text: 'published it' }]
    if (id === null) return notes
    const state = stateOf(publication, id)
    return [...notes, { at: [run.indexOf(id)], text: state ? STATE_NOTES[state] : 'lacks it' }]
  }

  onMount(() => {
    const input: PictureOptions = {
      onHover: (hit) => (run.hovered = hit),
      onPick: (hit) => (run.selection = hit),
      onStep: (node) => (run.selection = { node }),
      onCamera: () => (zoomed = made.isMoved),
    }
    const side = run.world.n <= 40 ? 48 : 22
    const made: Picture = structure
      ? new OverlayView(host, structure.overlay, {
          ...input,
          history: run.attachments,
          onSize: (_, words) => (remark = words),
        })
      : new TopologyView(host, {
          ...input,
          padding: { top: side / 2, right: side, bottom: side, left: side },
        })
    view = made
    describePicture(host, structure ? 'overlay' : 'network', `${title} of the chosen run`, uid)
    const onWorld = (): void => {
      made.setKinds(kinds)
      const layer = run.model.curves.layers.indexOf(structure?.name ?? '')
      if (made instanceof OverlayView) made.setWrongMask(layer < 0 ? FLAG.anyWrong : FLAG.wrong(layer))
    }
    return paintRun(made, run, onWorld, replay.onTick)
  })

  $effect(() => {
    void theme.name
    view?.setTheme()
  })
  $effect(() => view?.setKinds(kinds))
  $effect(() => view?.setSketch(sketch))
  $effect(() => view?.hover(run.hovered))
  $effect(() => view?.select(run.selection))
  $effect(() => view?.setPlaying(run.state?.playing ?? false))
  $effect(() => {
    const special = run.state?.special ?? []
    view?.setRoles(special.map((one) => [run.indexOf(one.node), roleText(one)]))
  })
  $effect(() => {
    view?.paths.choose(publication?.number ?? null)
    view?.paths.showOlder(!publication)
    if (!publication) return
    // A new picture learns only about the latest publication.
    view?.paths.publish(run.indexOf(publication.node), publication.number, publication.t)
    for (const id of Object.keys(publication.delivered))
      view?.paths.deliver(run.indexOf(id), publication.number)
  })
  $effect(() => view?.setStates(statesOf(run, publication ?? run.publications.at(-1))))
  $effect(() => view?.setLossy(lossyLinksOf(run)))
  $effect(() => {
    const t = run.summary?.t ?? 0
    const faults = run.measures.marks.filter(
      (mark) => mark.effect === 'fault' && mark.node >= 0 && mark.t <= t,
    )
    const failedAt = new Map(faults.map((mark) => [mark.node, mark.t]))
    const notes = [...failedAt]
      .filter(([node]) => !hasFlag(run.model, node, FLAG.alive))
      .map(([node, at]) => ({ at: [node], text: `failed at ${formatShort(at)} s` }))
    if (!structure) view?.name([], [...(notes.length > MOST_LABELS ? [] : notes), ...momentNotes()])
  })
</script>

<PaneFrame
  kind={structure ? 'structure' : 'map'}
  label="{title} of the chosen run"
  {title}
  count=""
  {hint}
  brief={shown || legend}
  round={structure?.name === 'ring'}
  onfit={zoomed ? () => view?.fit() : null}
>
  <div class="fill" bind:this={host}></div>
  {#if view instanceof TopologyView}<Floods {view} shown={run} />{/if}
  <p id={uid} class="aloud">{hint} Arrow keys move from node to node.</p>
  {#if !structure}
    <p class="aloud" role="status">{run.node >= 0 && run.summary ? describeNode(run.node, run) : ''}</p>
  {/if}
</PaneFrame>
