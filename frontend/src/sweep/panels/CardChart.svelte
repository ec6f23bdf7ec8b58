<!-- Draws the small bar chart or line chart of a card. -->
<script lang="ts">
  import { protocolColors } from '../../canvas/protocolColors'
  import { theme } from '../../util/theme.svelte'
  import type { CardChart } from '../cards'

  let { chart }: { chart: CardChart } = $props()

  /** The least distance between the labels of two lines, in per cent of the height. */
  const LABEL_GAP = 19

  const series = $derived.by(() => {
    const names = [...new Set(chart.series.map(({ protocol }) => protocol))]
    const colors = protocolColors(names, theme.name)
    return chart.series.map((one) => ({ ...one, color: colors[names.indexOf(one.protocol)] }))
  })
  const all = $derived(series.flatMap(({ values }) => values))
  const most = $derived(chart.most ?? (Math.max(...all) || 1))
  // The y axis has no labels, so it includes zero.
  const least = $derived(Math.min(0, ...all))
  const y = (value: number): number => (100 * (most - value)) / (most - least)
  /** The lines from top to bottom, with the heights of their labels. */
  const lines = $derived.by(() => {
    let above = -Infinity
    return series
      .toSorted((a, b) => b.values.at(-1)! - a.values.at(-1)!)
      .map((one, i) => {
        const lowest = 100 - LABEL_GAP * (series.length - 1 - i)
        above = Math.min(lowest, Math.max(y(one.values.at(-1)!), above + LABEL_GAP))
        return { ...one, top: above }
      })
  })
</script>

<div class="chart">
  <div class="mute ellipsis" title={chart.measure}>{chart.measure}</div>
  {#if chart.ends}
    <div
      class="lines"
      role="img"
      aria-label="A line for each of {lines.map(({ label }) => label).join(', ')}"
    >
      <svg>
        <line class="zero" x2="100%" y1="{y(0)}%" y2="{y(0)}%" />
        {#each lines as { values, color }}
          {const x = (i: number): string => `${(100 * i) / (values.length - 1)}%`}
          {#each values as value, i}
            {#if i}
              <line x1={x(i - 1)} y1="{y(values[i - 1]!)}%" x2={x(i)} y2="{y(value)}%" stroke={color} />
            {/if}
            <circle cx={x(i)} cy="{y(value)}%" r="3" fill={color} />
          {/each}
        {/each}
      </svg>
      <div class="labels">
        {#each lines as { label, color, top }}<b style:color style:top="{top}%">{label}</b>{/each}
      </div>
      <div class="ends mute">
        {#each chart.ends as end}<span>{end}</span>{/each}
      </div>
    </div>
  {:else}
    <div class="bars">
      {#each series as { label, color, values: [value = 0], text }}
        <b class="ellipsis" style:color>{label}</b>
        <span class={['track', chart.most && 'limited']}>
          <span style:background={color} style:width="{(100 * value) / most}%"></span>
        </span>
        <span class="value">{text}</span>
      {/each}
    </div>
  {/if}
</div>

<style>
  .chart {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 3px;
    min-height: 0;
    padding: 10px 12px 8px;
    font-size: 0.87em;
    line-height: 1.25;
    white-space: nowrap;
  }
  b {
    font-weight: 600;
  }
  .bars {
    display: grid;
    grid-template-columns: fit-content(45%) minmax(0, 1fr) auto;
    grid-auto-rows: minmax(0, 1fr);
    align-items: center;
    column-gap: 0.7em;
  }
  .track,
  .track span {
    display: block;
    height: 1.05em;
    border-radius: 3px;
  }
  .limited {
    background: var(--sunk);
  }
  .value {
    color: var(--ink-2);
    text-align: right;
  }
  .lines {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) 5.4em;
    gap: 6px 10px;
    padding-top: 6px;
  }
  svg {
    width: 100%;
    height: 100%;
    overflow: visible;
    border-inline: 1px solid var(--line);
    stroke-width: 2;
  }
  .zero {
    stroke: var(--line-2);
    stroke-width: 1;
  }
  .labels {
    position: relative;
  }
  .labels b {
    position: absolute;
    translate: 0 -50%;
  }
  .ends {
    display: flex;
    justify-content: space-between;
  }
</style>
