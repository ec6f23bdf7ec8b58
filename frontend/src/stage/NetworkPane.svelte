<!-- The picture of the network. Of a run that is compared, too: what is done there is done in all. -->
<script lang="ts">
  import { onMount } from 'svelte'
  import { act, alive, isClient } from '../commands/actions'
  import { TopologyView } from '../canvas/map'
  import type { Hit, Padding, Point, Via } from '../canvas/types'
  import { comparison } from '../state/comparison.svelte'
  import { count } from '../util/format'
  import { exposePlaces } from '../state/hook'
  import { introduction } from '../state/introduction.svelte'
  import { media } from '../util/media.svelte'
  import { opening } from '../state/open.svelte'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import type { Run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import CallToAct from '../guide/CallToAct.svelte'
  import NodeRing from './NodeRing.svelte'
  import StillNetwork from './StillNetwork.svelte'
  import Spotlight from './Spotlight.svelte'
  import { describeNode } from '../state/node'
  import { describePicture, exposeMap, followPage, paintRun, tinting } from '../state/picture.svelte'

  interface Props {
    hidden?: boolean
    /** Stays the same. */
    shown: Run
  }
  let { hidden = false, shown }: Props = $props()
  const uid = $props.id()
  const label = $derived(shown === run ? 'Network' : `Network with ${comparison.titleOf(shown)}`)

  let host = $state.raw<HTMLElement>()
  let view = $state.raw<TopologyView>()
  let width = $state(0)

  /** The few nodes of a small network are large. */
  function padding(nodes = shown.world.n): Padding {
    const side = (nodes <= 40 ? 44 : 26) - (media.compact ? 8 : 0)
    return { top: side - (media.compact ? 0 : 10), right: side, bottom: side - 4, left: side }
  }

  function pick(hit: Hit | null, at: Point, via: Via): void {
    const { placing } = ui
    if (placing) return void drop(at, hit)
    if (introduction.chapter === 'fault') {
      const node = hit && 'node' in hit ? run.world.ids[hit.node] : undefined
      return void (node !== undefined && act({ do: 'fail-node', node }))
    }
    comparison.select(hit, shown)
    if (hit) ui.showActions(via)
  }

  /** Places the node that is being moved, added or linked. */
  async function drop(at: Point, hit: Hit | null = null): Promise<void> {
    const { placing } = ui
    if (!placing || !view) return
    ui.placing = null
    const { x, y } = view.worldAt(at.x, at.y)
    if (placing.do === 'attach' && placing.node !== null) {
      const router = nearest(x, y).find((v) => !isClient(v))
      if (router !== undefined) await attach(placing.node, router)
    } else if (placing.do === 'add-link' && placing.node !== null) {
      const other = hit && 'node' in hit ? hit.node : nearest(x, y).find((v) => v !== placing.node)
      const [a, b] = [run.world.ids[placing.node], run.world.ids[other ?? -1]]
      if (a !== undefined && b !== undefined && a !== b) await act({ do: 'add-link', link: [a, b] })
    } else if (placing.node !== null) {
      const node = run.world.ids[placing.node]
      if (node !== undefined) await act({ do: placing.do, node, x, y })
    } else {
      const near = nearest(x, y)
      const links = near.slice(0, 3).flatMap((v) => run.world.ids[v] ?? [])
      // Where links follow from a range, the node stands as high as the one beside it.
      const { z } = run.world
      await act({ do: 'add-node', id: freeId(), x, y, ...(z ? { z: z[near[0] ?? -1] ?? 0 } : { links }) })
    }
  }

  async function attach(client: number, router: number): Promise<void> {
    const [node, to] = [run.world.ids[client], run.world.ids[router]]
    if (node !== undefined && to !== undefined) await act({ do: 'attach', node, to })
  }

  function freeId(): string {
    let k = run.world.n
    while (run.indexOf(`new-${k}`) >= 0) k++
    return `new-${k}`
  }

  /** Nodes that are up, the nearest first. */
  function nearest(x: number, y: number): number[] {
    const { world } = run
    const distance = (v: number): number => Math.hypot((world.x[v] ?? 0) - x, (world.y[v] ?? 0) - y)
    return [...world.ids.keys()].filter(alive).toSorted((a, b) => distance(a) - distance(b))
  }

  onMount(() => {
    if (!host) return
    const made = new TopologyView(host, {
      padding: padding(),
      onPick: pick,
      onHover: (hit) => (run.hovered = hit),
      onStep: (node) => {
        comparison.select({ node }, shown)
      },
      onAttach: (client, router) => {
        if (session.owner) void attach(client, router)
      },
      onMove: () => {
        if (!session.owner) session.presenterMap.follow(false)
      },
      onCamera: () => {
        if (session.owner && shown === run) session.presenterMap.show(made.box)
      },
    })
    view = made
    const stopPainting = paintRun(made, shown)
    const hideMap = exposeMap(made, shown)
    const onScreen = (node: number): Point => {
      const box = host?.getBoundingClientRect()
      const at = made.screenOf(node)
      return { x: at.x + (box?.left ?? 0), y: at.y + (box?.top ?? 0) }
    }
    const stopExposing = shown === run ? exposePlaces(onScreen) : undefined
    return () => {
      stopExposing?.()
      hideMap()
      stopPainting()
    }
  })

  $effect(() => {
    const { follows, box } = session.presenterMap
    if (!session.owner && follows) view?.show(box)
  })
  followPage(
    () => view,
    () => shown,
  )
  $effect(() => {
    if (host && view) describePicture(host, shown === run ? 'network' : shown.session, label, `${uid}-text`)
  })
  $effect(() => view?.setPadding(padding()))
  $effect(() => view?.setQuiet(introduction.chapter === 'detour' || introduction.chapter === 'layers'))
  $effect(() => view?.setTint(tinting.now?.of(shown) ?? null))
  $effect(() => {
    void shown.world
    view?.name(ui.pointed.map((id) => shown.indexOf(id)))
  })
  $effect(() => {
    const { selection } = shown
    if (selection && 'link' in selection) view?.selectLink(selection.link)
    else view?.select(selection ? selection.node : null)
  })

  export function zoomBy(factor: number): void {
    view?.zoomBy(factor)
  }
  export function fit(): void {
    view?.fit()
  }

  const text = $derived.by(() => {
    const { summary, world } = shown
    if (!summary) return ''
    return (
      `${count(world.n)} nodes, ${count(summary.alive)} up; ${count(summary.links)} links; ${summary.subscribers} subscribe; ` +
      (run.hunting ? 'a fault is hidden. ' : `${summary.wrong} nodes have incorrect state. `) +
      'Arrow keys move between nodes, Enter goes to the actions, ? lists the keys.'
    )
  })

  // Enter puts the waiting node beside the selected one.
  export function placeAtSelection(): void {
    if (!view || run.node < 0) return
    const at = view.screenOf(run.node)
    void drop({ x: at.x + 14, y: at.y + 14 }, { node: run.node })
  }
</script>

<section class="pane" aria-label={label} {hidden} bind:clientWidth={width}>
  <div class={['host', ui.placing && 'placing']} bind:this={host}></div>
  <p id="{uid}-text" class="aloud">{text}</p>
  {#if shown === comparison.inspected}
    <p class="aloud" role="status" data-testid="reached">
      {run.node >= 0 ? describeNode(run.node, shown) : ''}
    </p>
  {/if}
  {#if opening.still && !run.summary}<StillNetwork name={opening.still} padding={padding(Infinity)} />{/if}
  {#if host && view}<Spotlight {host} worldAt={(x, y) => view!.worldAt(x, y)} />{/if}
  {#if view && introduction.chapter === 'fault'}
    <CallToAct find={(node) => view!.screenOf(node)} />
  {:else if view && introduction.chapter === 'detour'}
    {#await import('../guide/Detour.svelte') then { default: Detour }}
      <Detour find={(node) => view!.screenOf(node)} />
    {/await}
  {/if}
  {#if view}{#each ui.pointed as id (id)}<NodeRing {id} find={(node) => view!.screenOf(node)} />{/each}{/if}
  {#if view && session.poll?.result && session.poll.asked.about !== 'option'}
    {#await import('../hall/HeatMap.svelte') then { default: HeatMap }}
      <HeatMap find={(node) => view!.screenOf(node)} />
    {/await}
  {/if}
</section>

<style>
  .pane {
    position: relative;
    min-width: 0;
    flex: 1;
    overflow: hidden;
  }
  .host {
    position: absolute;
    inset: 0;
  }
  .host.placing :global(*) {
    cursor: crosshair !important;
  }
</style>
