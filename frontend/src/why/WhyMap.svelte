<!-- The network at the time of one publication, with its routes; the chosen row and hop are lit. -->
<script lang="ts">
  import { fanOut } from '../run/fanOut'
  import { momentText } from '../util/format'
  import type { Why, WhyHop } from '../wire/messages.gen'
  import { missed } from './waterfall'

  interface Props {
    why: Why
    nameOf: (id: string) => string
    row: number
    hop: number | null
    onrow: (row: number) => void
  }
  let { why, nameOf, row, hop, onrow }: Props = $props()

  const PAD = 30
  /** The size of a name, px. */
  const [NAME, LINE] = [160, 14]
  let width = $state(0)
  let height = $state(0)

  const world = $derived({ ...why.network, ...fanOut(why.network) })
  const absent = $derived(new Set(world.absent))
  const allLinks = $derived([...Array(world.links.length / 2).keys()])
  const index = $derived(new Map(world.ids.map((id, v) => [id, v])))
  const at = $derived.by(() => {
    const left = Math.min(...world.x)
    const top = Math.min(...world.y)
    const wide = Math.max(...world.x) - left || 1
    const high = Math.max(...world.y) - top || 1
    const scale = Math.min((width - 2 * PAD) / wide, (height - 2 * PAD) / high)
    const x0 = (width - scale * wide) / 2 - scale * left
    const y0 = (height - scale * high) / 2 - scale * top
    return (v: number): [number, number] => [
      x0 + scale * (world.x[v] as number),
      y0 + scale * (world.y[v] as number),
    ]
  })
  const place = (id: string): [number, number] => at(index.get(id) ?? 0)
  const line = (hops: readonly WhyHop[]): string =>
    hops
      .filter(({ receiver }) => receiver !== null)
      .map(({ sender, receiver }) => `M${place(sender)}L${place(receiver as string)}`)
      .join('')

  const endsOf = (k: number): [number, number] => [
    world.links[2 * k] as number,
    world.links[2 * k + 1] as number,
  ]
  const failed = $derived.by(() => {
    const key = (ends: (number | undefined)[]): string => String(ends.toSorted())
    const cut = new Set(why.failed_links.map((ends) => key(ends.map((id) => index.get(id)))))
    return {
      nodes: new Set(why.failed_nodes.flatMap((id) => index.get(id) ?? []).filter((v) => !absent.has(v))),
      links: new Set(allLinks.filter((k) => cut.has(key(endsOf(k))))),
    }
  })
  const isDown = (k: number): boolean => failed.links.has(k) || endsOf(k).some((v) => failed.nodes.has(v))
  const links = (down: boolean): string =>
    allLinks
      .filter((k) => isDown(k) === down)
      .map((k) => `M${endsOf(k).map(at).join('L')}`)
      .join('')
  const cross = (x: number, y: number): string => `M${x - 3.5} ${y - 3.5}l7 7m0-7l-7 7`
  const used = $derived([...new Set(why.rows.flatMap(({ way }) => way))].map((k) => why.hops[k] as WhyHop))
  const chosen = $derived(why.rows[row])
  const way = $derived((chosen?.way ?? []).map((k) => why.hops[k] as WhyHop))
  const lit = $derived(hop === null ? null : (why.hops[hop] ?? null))
  /** Names of few nodes: the chosen subscriber, the ends of the lit hop, and those that the reason is about. */
  const named = $derived([
    ...new Set([
      ...(chosen ? [chosen.node, ...chosen.about] : []),
      ...(lit ? [lit.sender, ...(lit.receiver ? [lit.receiver] : [])] : []),
    ]),
  ])
  /** Each name stands diagonally above its node, clear of the links of a line or grid, but below a name that is there already. */
  const labels = $derived.by(() => {
    const found: { id: string; x: number; y: number; before: boolean }[] = []
    for (const id of named.toSorted((a, b) => place(a)[1] - place(b)[1])) {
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
      <path class="link" d={links(false)} />
      <path class="down" d={links(true)} />
      <path class="used" d={line(used)} />
      <path class={['way', chosen && missed(chosen) && 'lost']} d={line(way)} />
      {#if chosen?.kind === 'circle'}
        <path class="lit" d={`M${[...chosen.about, ...chosen.about.slice(0, 1)].map(place).join('L')}`} />
      {/if}
      {#if lit}
        <path class={['lit', chosen && !missed(chosen) && 'arrived']} d={line([lit])} data-testid="lit-hop" />
      {/if}
      {#each world.ids as id, v (id)}
        {const [x, y] = $derived(at(v))}
        {#if !absent.has(v)}<circle class="node" cx={x} cy={y} r="2" data-node={id} />{/if}
      {/each}
      {#each failed.links as k (k)}
        {const [a, b] = $derived(endsOf(k))}
        <path class="cross" d={cross((at(a)[0] + at(b)[0]) / 2, (at(a)[1] + at(b)[1]) / 2)} />
      {/each}
      {#each failed.nodes as v (v)}
        {const [x, y] = $derived(at(v))}
        <circle class="off" cx={x} cy={y} r="8" />
        <path class="cross" d={cross(x, y)} />
      {/each}
      {#each why.rows as subscriber, k (subscriber.node)}
        {const [x, y] = $derived(place(subscriber.node))}
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the rows beside it have the keys) -->
        <g class={['subscriber', missed(subscriber) && 'missed', k === row && 'on']} onclick={() => onrow(k)}>
          <circle cx={x} cy={y} r="8" />
          {#if subscriber.t !== null || missed(subscriber)}<circle class="dot" cx={x} cy={y} r="4" />{/if}
        </g>
      {/each}
      {#each [place(why.node)] as [x, y] (why.node)}
        <circle class="publisher" cx={x} cy={y} r="8" />
        <path class="arrow" d={`M${x - 3} ${y - 4}l7 4-7 4z`} />
      {/each}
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
    stroke: var(--chord);
    stroke-width: 0.7;
    stroke-dasharray: 3 5;
    opacity: 0.7;
  }
  .off {
    fill: var(--paper);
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
  .way.lost,
  .lit {
    stroke: var(--wrong);
  }
  .lit {
    stroke-width: 6;
  }
  .arrived {
    stroke: var(--pub);
  }
  .node {
    fill: var(--paper);
    stroke: var(--ink-3);
  }
  .subscriber {
    cursor: pointer;
    fill: var(--paper);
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
    fill: var(--paper);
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
