<!-- Draws the choices of a cell: a bar with an interval for the goal's metric, and an interval for each bound. -->
<script lang="ts">
  import { mix, type Theme } from '../../canvas/theme'
  import { capitalise } from '../../util/format'
  import type { Decision, DecisionResult } from '../../wire/messages.gen'
  import { cut } from '../charts/scales'
  import { wrapped } from '../charts/svg'
  import { DELIVERY_RATIO, formatMeasure, type Measure } from '../measures'
  import { isLowerBound, limitOf, limitText, metricOf } from './goal'
  import { SIGNS, endsOf, estimateText, scaleOf } from './numbers'

  interface Props {
    decision: Decision
    results: readonly DecisionResult[]
    named: (metric: string) => Measure
    colors: Map<string, string>
    palette: Theme
    svg?: SVGSVGElement | undefined
  }
  let { decision, results, named, colors, palette, svg = $bindable() }: Props = $props()
  /** The heights of a line of the titles, of a row and of the limits, and the room for the text after a bar, px. */
  const [LINE, ROW, FOOT, VALUE] = [14, 54, 20, 64]
  let room = $state(0)
  const { color } = $derived(palette)
  const { goal, choices } = $derived(decision)
  const measure = $derived(named(metricOf(goal)))
  const column = $derived(Math.max(104, (0.44 * room) / Math.max(1, goal.bounds.length)))
  const barsWidth = $derived(Math.max(136, room - column * goal.bounds.length))
  const width = $derived(Math.floor(barsWidth + column * goal.bounds.length))
  const inks = $derived({ met: color.legit, unclear: color['wrong-ink'], missed: color.verdict })

  /** Returns the linear map from the range of `values` to the pixels between `from` and `to`. */
  function scale(values: number[], from: number, to: number): (value: number) => number {
    const [lo, hi] = [Math.min(...values), Math.max(...values)]
    return (value) => from + (to - from) * (hi > lo ? (value - lo) / (hi - lo) : Number(lo !== 0) / 2)
  }
  const bar = $derived(
    scale([0, ...results.flatMap(({ mean }) => endsOf(mean, measure))], 1, barsWidth - VALUE),
  )
  const bounds = $derived(
    goal.bounds.map((bound, k) => {
      const own = named(bound.metric)
      const [unit, limit] = [scaleOf(bound, own), bound.share ?? limitOf(bound)]
      const [left, right] = [barsWidth + k * column + 8, barsWidth + (k + 1) * column]
      const x = scale([limit, ...results.flatMap((r) => endsOf(r.bounds[k]!, unit))], left + 8, right - 10)
      const noun = bound.metric === DELIVERY_RATIO ? 'delivered' : own.title
      const kept = `${isLowerBound(bound) ? '≥' : '≤'} ${limitText(limitOf(bound), own)}`
      const [from, to] = bound.share || isLowerBound(bound) ? [x(limit), right] : [left, x(limit)]
      return {
        title: bound.share ? `runs with ${noun} ${kept}` : noun,
        unit,
        limit,
        left,
        right,
        x,
        from,
        to,
      }
    }),
  )
  const titles = $derived(bounds.map(({ title }) => wrapped(capitalise(title), (column - 8) / 6.8)))
  const top = $derived(8 + LINE * Math.max(1, ...titles.map(({ length }) => length)))
  const bottom = $derived(top + ROW * results.length)
  const spoken = $derived(
    results.map(
      ({ choice, mean, bounds: own, obstacle }) =>
        [
          `${choices[choice]!.label}: ${estimateText(mean, measure)}`,
          ...bounds.map(({ title, unit }, k) => `${title} ${estimateText(own[k]!, unit)}, ${own[k]!.state}`),
        ].join('; ') + `. ${obstacle ?? ''}`,
    ),
  )
</script>

{#snippet words(text: string, x: number, y: number, fill: string, weight = 650, size = 12, anchor = 'start')}
  <text {x} {y} {fill} font-size={size} font-weight={weight} text-anchor={anchor}>{text}</text>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="bars scroll" tabindex={width > room ? 0 : undefined} bind:clientWidth={room}>
  <svg
    bind:this={svg}
    {width}
    height={bottom + (bounds.length && FOOT)}
    role="img"
    aria-label="{capitalise(measure.title)}, with 95 % intervals. {spoken.join(' ')}"
    data-testid="cell-bars"
  >
    {@render words(cut(capitalise(measure.title), Math.floor(barsWidth / 6.4)), 0, 12, color.ink)}
    {#each bounds as { unit, limit, left, right, x, from, to }, k (k)}
      {#each titles[k] ?? [] as line, i (i)}{@render words(line, left, 12 + i * LINE, color.ink)}{/each}
      <rect x={from} y={top} width={to - from} height={bottom - top} fill={color['legit-soft']} />
      {const middle = $derived(Math.max(left + 20, Math.min(right - 22, x(limit))))}
      {@render words(limitText(limit, unit), middle, bottom + 15, color.legit, 650, 12, 'middle')}
    {/each}
    {#each results as { choice, mean, bounds: own, state, obstacle }, row (choice)}
      {const { label, name } = $derived(choices[choice]!)}
      {const hue = $derived(colors.get(name)!)}
      {const [low, high] = $derived(endsOf(mean, measure).map(bar))}
      <g transform="translate(0 {top + row * ROW})">
        <title>{spoken[row]}</title>
        {@render words(
          cut(`${obstacle ? '✕ ' : ''}${label}`, Math.floor(barsWidth / 7)),
          0,
          17,
          hue,
          650,
          13.5,
        )}
        {#if mean.value !== null}
          <rect
            x={Math.min(bar(0), bar(mean.value))}
            y="25"
            width={Math.abs(bar(mean.value) - bar(0))}
            height="18"
            rx="3"
            fill={mix(hue, color.paper, { met: 0.25, unclear: 0.65, missed: 1 }[state])}
            stroke={hue}
          />
          <path d="M{low} 30v8m0 -4H{high}m0 -4v8" stroke={color.ink} stroke-width="1.3" />
        {/if}
        {@render words(
          formatMeasure(mean.value, measure),
          Math.max(high ?? 0, bar(0)) + 6,
          38,
          color.ink,
          400,
        )}
        {#each bounds as { unit, limit, left, x }, k (k)}
          <path d="M{x(limit)} 22v28" stroke={color.legit} stroke-width="1.5" stroke-dasharray="4 3" />
          {const estimate = $derived(own[k]!)}
          {@render words(
            `${formatMeasure(estimate.value, unit)} ${SIGNS[estimate.state]}`,
            left,
            17,
            inks[estimate.state],
          )}
          {#if estimate.value !== null}
            <path d="M{endsOf(estimate, unit).map(x).join(' 34H')}" stroke={hue} stroke-width="2" />
            <circle cx={x(estimate.value)} cy="34" r="4.5" fill={hue} />
          {/if}
        {/each}
      </g>
    {/each}
  </svg>
</div>

<style>
  .bars {
    flex: none;
  }
  svg {
    display: block;
    max-width: none;
  }
</style>
