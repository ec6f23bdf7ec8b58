<!-- Draws the network at the time of one publication with its routes, and highlights the chosen subscriber and hop. -->
<script lang="ts">
  import { linkBetween, paintFailureSigns } from '../canvas/failures'
  import { absorbState, noChanges } from '../canvas/map/changes'
  import { drawnLink, paintLinks } from '../canvas/map/links'
  import { paintNodes } from '../canvas/map/nodes'
  import type { Scene } from '../canvas/map/scene'
  import { Paths } from '../canvas/paths'
  import { lineBetween, stroke } from '../canvas/pen'
  import { FLAG } from '../run/model'
  import NetworkPicture from '../setup/network/NetworkPicture.svelte'
  import { range, sortBy } from '../util/lists'
  import { momentText } from '../util/format'
  import type { Why, WhyHop, WhyRow } from '../wire/messages.gen'
  import { hopsTo, missed } from './waterfall'

  interface Props {
    why: Why
    nameOf: (id: string) => string
    chosen: WhyRow | undefined
    lit: WhyHop | undefined
    onrow: (row: number) => void
  }
  let { why, nameOf, chosen, lit, onrow }: Props = $props()

  const PADDING = { top: 36, right: 30, bottom: 24, left: 30 }
  /** The size of a name, px. */
  const [NAME, LINE] = [160, 14]
  /** The latest painted scene, which has the screen positions of the nodes. */
  let painted = $state.raw<Scene>()

  const index = $derived(new Map(why.network.ids.map((id, v) => [id, v])))
  const indexOf = (id: string): number => index.get(id) ?? 0
  const place = (id: string): [number, number] => [painted!.sx[indexOf(id)]!, painted!.sy[indexOf(id)]!]

  /** Paints the links, the routes, the nodes and the crosses of failed links, in this order. */
  function painter(ctx: CanvasRenderingContext2D, scene: Scene): void {
    const { world, state, camera } = scene
    const cut = why.failed_links.map(([a, b]) => linkBetween(world, indexOf(a!), indexOf(b!)))
    for (const k of cut) state.link[k] = 0
    for (const id of why.failed_nodes) state.flags[indexOf(id)] = 0
    absorbState(scene, state, new Paths(), noChanges())
    scene.r = Math.min(scene.r, 3) // larger nodes would compete with the marks of the subscribers
    const bounds = { left: 0, top: 0, right: camera.width, bottom: camera.height }
    const present = range(world.n).filter((v) => !why.network.absent.includes(v))
    paintLinks(ctx, scene, bounds)
    paintRoutes(ctx, scene)
    paintNodes(ctx, scene, bounds, present, true)
    state.flags.fill(FLAG.alive) // so that a failed link has its cross even beside a failed node
    const crossed = cut.filter((k) => k >= 0).map((k) => drawnLink(scene, k))
    paintFailureSigns(ctx, scene, crossed, 6, { link: -1, hoveredLink: -1 })
    painted = scene
  }

  /** Paints all routes faintly, and above them the chosen route and the lit hop. */
  function paintRoutes(ctx: CanvasRenderingContext2D, scene: Scene): void {
    function paint(hops: Pick<WhyHop, 'sender' | 'receiver'>[], color: string, width: number): void {
      ctx.beginPath()
      for (const { sender, receiver } of hops)
        if (receiver !== null) lineBetween(ctx, scene, indexOf(sender), indexOf(receiver))
      stroke(ctx, color, width)
    }
    const { pub, wrong } = scene.theme.color
    const color = !chosen || missed(chosen) ? wrong : pub
    ctx.globalAlpha = 0.35
    paint(hopsTo(why, why.rows), pub, 1.6)
    ctx.globalAlpha = 1
    if (chosen) paint(hopsTo(why, [chosen]), color, 3)
    if (chosen?.kind === 'circle') {
      const loop = chosen.about.map((sender, k, all) => ({ sender, receiver: all.at(k - 1)! }))
      paint(loop, wrong, 6)
    }
    if (lit) paint([lit], color, 6)
  }

  /** Names of few nodes: the chosen subscriber, the ends of the lit hop, and those that the reason is about. */
  const named = $derived(
    [...new Set([chosen?.node, ...(chosen?.about ?? []), lit?.sender, lit?.receiver])].filter(
      (id) => typeof id === 'string',
    ),
  )
  /**
   * Each name stands diagonally above its node, clear of the links of a line or grid, but below a name that is there
   * already.
   */
  const labels = $derived.by(() => {
    const found: { id: string; x: number; y: number; before: boolean }[] = []
    for (const id of sortBy(named, (node) => place(node)[1])) {
      const [nodeX, nodeY] = place(id)
      const before = nodeX > painted!.camera.width * 0.7
      const x = nodeX + (before ? -13 : 13)
      const above = found.filter((other) => Math.abs(other.x - x) < NAME)
      found.push({ id, x, y: Math.max(nodeY - 7, ...above.map(({ y }) => y + LINE)), before })
    }
    return found
  })
</script>

<div class="map">
  <NetworkPicture network={why.network} padding={PADDING} {painter} />
  {#if painted}
    <svg class="fill" role="img" aria-label="The routes of the publication through the network">
      {#each why.rows as subscriber, k (subscriber.node)}
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the rows beside it have the keys) -->
        <g
          class={['subscriber', missed(subscriber) && 'missed', subscriber === chosen && 'on']}
          transform="translate({place(subscriber.node)})"
          onclick={() => onrow(k)}
        >
          <circle r="8" data-node={subscriber.node} />
          {#if subscriber.t !== null || missed(subscriber)}<circle class="dot" r="4" />{/if}
        </g>
      {/each}
      <g transform="translate({place(why.node)})">
        <circle class="publisher" r="8" data-node={why.node} />
        <path class="arrow" d="M-3-4l7 4-7 4z" />
      </g>
      {#each labels as { id, x, y, before } (id)}
        <text {x} {y} text-anchor={before ? 'end' : 'start'}>{nameOf(id)}</text>
      {/each}
      <text class="moment" x="14" y="18">The network at {momentText(why.t)}</text>
    </svg>
  {/if}
</div>

<style>
  .map {
    position: relative;
  }
  svg {
    width: 100%;
    height: 100%;
    fill: var(--paper);
  }
  .subscriber {
    cursor: pointer;
    stroke: var(--pub);
    stroke-width: 1.8;
  }
  .subscriber .dot {
    fill: var(--pub);
    stroke: none;
  }
  .subscriber.on {
    stroke-width: 3.5;
  }
  .missed {
    stroke: var(--wrong-ink);
    stroke-dasharray: 3 3;
  }
  .missed .dot {
    fill: var(--ink);
  }
  .publisher {
    stroke: var(--pub);
    stroke-width: 2;
  }
  .arrow {
    fill: var(--pub);
  }
  text {
    font-size: var(--t0);
    font-weight: 600;
    fill: var(--ink);
    stroke: var(--paper);
    stroke-width: 4;
    paint-order: stroke;
  }
  .moment {
    font-weight: 400;
    fill: var(--ink-3);
  }
</style>
