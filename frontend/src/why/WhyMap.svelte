<!-- Draws the network at the time of one publication with its routes, and highlights the chosen subscriber and hop. -->
<script lang="ts">
  import { fanOut } from '../run/fanOut'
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

  const PAD = 30
  const CROSS = 'M-3.5-3.5l7 7m0-7l-7 7'
  /** The size of a name, px. */
  const [NAME, LINE] = [160, 14]
  let width = $state(0)
  let height = $state(0)

  const world = $derived({ ...why.network, ...fanOut(why.network) })
  const absent = $derived(new Set(world.absent))
  const present = $derived(world.ids.filter((_, v) => !absent.has(v)))
  const off = $derived(new Set(present.filter((id) => why.failed_nodes.includes(id))))
  const index = $derived(new Map(world.ids.map((id, v) => [id, v])))
  const at = $derived.by(() => {
    const left = Math.min(...world.x)
    const top = Math.min(...world.y)
    const wide = Math.max(...world.x) - left || 1
    const high = Math.max(...world.y) - top || 1
    const scale = Math.min((width - 2 * PAD) / wide, (height - 2 * PAD) / high)
    const x0 = (width - scale * wide) / 2 - scale * left
    const y0 = (height - scale * high) / 2 - scale * top
    return (v: number): [number, number] => [x0 + scale * world.x[v]!, y0 + scale * world.y[v]!]
  })
  const place = (id: string): [number, number] => at(index.get(id) ?? 0)
  const through = (ids: readonly string[]): string => `M${ids.map(place).join('L')}`
  const line = (hops: readonly WhyHop[]): string =>
    hops.map(({ sender, receiver }) => (receiver === null ? '' : through([sender, receiver]))).join('')

  const links = $derived.by(() => {
    const key = (ends: readonly string[]): string => JSON.stringify(ends.toSorted())
    const cut = new Set(why.failed_links.map(key))
    return range(world.links.length / 2).map((k) => {
      const ends = world.links.slice(2 * k, 2 * k + 2).map((v) => world.ids[v]!)
      const failed = cut.has(key(ends))
      return { ends, failed, down: failed || ends.some((id) => off.has(id)) }
    })
  })
  const linksPath = (down: boolean): string =>
    links.map((link) => (link.down === down ? through(link.ends) : '')).join('')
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
      const before = nodeX > width * 0.7
      const x = nodeX + (before ? -13 : 13)
      const above = found.filter((other) => Math.abs(other.x - x) < NAME)
      found.push({ id, x, y: Math.max(nodeY - 7, ...above.map(({ y }) => y + LINE)), before })
    }
    return found
  })
</script>

<div class="map" bind:clientWidth={width} bind:clientHeight={height}>
  {#if width > 2 * PAD && height > 2 * PAD}
    <svg {width} {height} role="img" aria-label="The routes of the publication through the network">
      <path class="link" d={linksPath(false)} />
      <path class="link down" d={linksPath(true)} />
      <path class="used" d={line(hopsTo(why, why.rows))} />
      {#if chosen}<path class={['way', missed(chosen) && 'lost']} d={line(hopsTo(why, [chosen]))} />{/if}
      {#if chosen?.kind === 'circle'}<path class="way lit lost" d="{through(chosen.about)}z" />{/if}
      {#if lit}
        <path
          class={['way lit', (!chosen || missed(chosen)) && 'lost']}
          d={line([lit])}
          data-testid="lit-hop"
        />
      {/if}
      {#each present as id (id)}
        <g transform="translate({place(id)})">
          <circle class="node" r="2" data-node={id} />
          {#if off.has(id)}<circle class="off" r="8" /><path class="cross" d={CROSS} />{/if}
        </g>
      {/each}
      {#each links.filter(({ failed }) => failed) as { ends }, k (k)}
        {const [[ax, ay], [bx, by]] = $derived([place(ends[0]!), place(ends[1]!)])}
        <path class="cross" transform="translate({(ax + bx) / 2} {(ay + by) / 2})" d={CROSS} />
      {/each}
      {#each why.rows as subscriber, k (subscriber.node)}
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the rows beside it have the keys) -->
        <g
          class={['subscriber', missed(subscriber) && 'missed', subscriber === chosen && 'on']}
          transform="translate({place(subscriber.node)})"
          onclick={() => onrow(k)}
        >
          <circle r="8" />
          {#if subscriber.t !== null || missed(subscriber)}<circle class="dot" r="4" />{/if}
        </g>
      {/each}
      <g transform="translate({place(why.node)})">
        <circle class="publisher" r="8" />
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
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
  svg {
    fill: var(--paper);
  }
  path {
    fill: none;
    stroke-linecap: round;
  }
  .link {
    stroke: var(--chord);
    stroke-width: 0.7;
    opacity: 0.5;
  }
  .down {
    stroke-dasharray: 3 5;
    opacity: 0.7;
  }
  .off {
    stroke: var(--ink);
    stroke-dasharray: 3 2;
  }
  .cross {
    stroke: var(--ink);
    stroke-width: 1.6;
  }
  .used {
    stroke: var(--pub);
    stroke-width: 1.6;
    opacity: 0.35;
  }
  .way {
    stroke: var(--pub);
    stroke-width: 3;
  }
  .lost {
    stroke: var(--wrong);
  }
  .lit {
    stroke-width: 6;
  }
  .node {
    stroke: var(--ink-3);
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
