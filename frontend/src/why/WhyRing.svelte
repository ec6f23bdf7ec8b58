<!-- Draws the ring with the hops of one publication, from position to position. -->
<script lang="ts">
  import type { Why, WhyHop, WhyRow } from '../wire/messages.gen'
  import { numberedPositions } from './ringNumbers'
  import { hopsTo } from './waterfall'

  let {
    why,
    length,
    chosen,
    lit,
  }: { why: Why; length: number; chosen: WhyRow | undefined; lit: WhyHop | undefined } = $props()

  const R = 100
  const at = (p: number, r = R): [number, number] => {
    const angle = (2 * Math.PI * p) / length
    return [r * Math.sin(angle), -r * Math.cos(angle)]
  }
  /** Returns the SVG path of these hops. Each curve bends towards the middle, so that short hops can be seen. */
  function curve(hops: readonly WhyHop[]): string {
    return hops
      .flatMap((one) => (one.positions ? [one.positions as [number, number]] : []))
      .map(([from, to]) => {
        const steps = (to - from + length) % length
        return `M${at(from)}Q${at(from + steps / 2, steps < length / 4 ? R * 0.72 : 0)} ${at(to)}`
      })
      .join('')
  }
  /** By how many positions the numbers of the lit hop must move away from each other, to be read. */
  const apart = $derived.by(() => {
    const [from = 0, to = 0] = lit?.positions ?? []
    const steps = ((to - from + 1.5 * length) % length) - length / 2
    return Math.abs(steps) < length / 32 ? (Math.sign(steps) * (length / 32 - Math.abs(steps))) / 2 : 0
  })
</script>

<svg viewBox="-130 -116 260 232" role="img" aria-label="The publication on the ring">
  <circle r={R} />
  {#each numberedPositions(length, lit?.positions ?? []) as p (p)}
    {const [x, y] = $derived(at(p))}
    {const [a, b] = $derived(at(p, R + 10 + 3 * Math.abs(x / R)))}
    <circle class="position" cx={x} cy={y} r="2" />
    <text class="number" x={a} y={b + 3}>{p}</text>
  {/each}
  <path class="used" d={curve(hopsTo(why, why.rows))} />
  <path class="way" d={curve(hopsTo(why, chosen ? [chosen] : []))} />
  {#if lit?.positions}
    <path class={['lit', chosen?.state === 'missed' && 'lost']} d={curve([lit])} />
    {#each lit.positions as p, end (end)}
      {const [x, y] = $derived(at(p))}
      {const [a, b] = $derived(at(p + (end ? 1 : -1) * apart, R + 13))}
      <circle class="end" cx={x} cy={y} r="3.5" />
      <text x={a} y={b + 3}>{p}</text>
    {/each}
  {/if}
</svg>

<style>
  svg {
    width: 100%;
    height: 100%;
    min-height: 0;
  }
  circle {
    fill: none;
    stroke: var(--ink);
  }
  path {
    fill: none;
    stroke: var(--pub);
  }
  .used {
    opacity: 0.35;
  }
  .way {
    stroke-width: 1.8;
  }
  .lit {
    stroke-width: 3;
  }
  .lost {
    stroke: var(--wrong);
  }
  .end {
    fill: var(--paper);
    stroke: var(--wrong-ink);
    stroke-width: 1.5;
  }
  text {
    font-size: 9px;
    font-weight: 650;
    text-anchor: middle;
    fill: var(--ink);
  }
  .position {
    fill: var(--paper);
  }
  .number {
    font-weight: 400;
    fill: var(--ink-2);
  }
</style>
