<!-- Draws a dot plot of all seeds of a point, and marks the selected run. -->
<script lang="ts">
  import { groupsOf } from '../../util/lists'
  import { formatMeasure, type Measure } from '../measures'

  interface Props {
    measure: Measure
    own: { run: number; value: number }[]
    selected: number
  }
  let { measure, own, selected }: Props = $props()
  const WIDTH = 260
  const HEIGHT = 64
  const PAD = 8
  const MOST = 400
  const lo = $derived(Math.min(...own.map((d) => d.value)))
  const hi = $derived(Math.max(...own.map((d) => d.value)))
  const x = (v: number): number => (hi > lo ? PAD + ((v - lo) / (hi - lo)) * (WIDTH - 2 * PAD) : WIDTH / 2)
  const [from, to] = $derived([formatMeasure(lo, measure), formatMeasure(hi, measure)])
  /** Stacks dots that would overlap, and thins out large numbers of them. */
  const placed = $derived.by(() => {
    const every = Math.ceil(own.length / MOST)
    const dots = own
      .filter(({ run }, i) => i % every === 0 || run === selected)
      .map(({ run, value }) => ({ run, cx: 6 * Math.round(x(value) / 6) }))
    const stacks = groupsOf(dots, ({ cx }) => cx)
    const step = Math.min(5.2, (HEIGHT - 22) / Math.max(...stacks.map(({ length }) => length)))
    return stacks.flatMap((stack) => stack.map((dot, k) => ({ ...dot, cy: HEIGHT - 20 - k * step })))
  })
</script>

<svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" aria-label="{own.length} seeds from {from} to {to}">
  <path d="M{PAD} {HEIGHT - 15}H{WIDTH - PAD}" stroke="var(--line-2)" />
  {#each placed as { run, cx, cy } (run)}
    <circle {cx} {cy} r="2.2" fill-opacity="0.6" />
    {#if run === selected}
      <circle {cx} {cy} r="2.4" fill="var(--ink)" />
      <circle {cx} {cy} r="6" fill="none" stroke="var(--ink)" stroke-width="2" />
    {/if}
  {/each}
  <text x={PAD} y={HEIGHT - 2}>{from}</text>
  <text x={WIDTH - PAD} y={HEIGHT - 2} text-anchor="end">{to}</text>
</svg>

<style>
  svg {
    width: 260px;
    font-size: 11px;
    fill: var(--ink-3);
  }
</style>
