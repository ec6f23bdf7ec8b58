<!-- Draws stacked bars as one picture that can be exported, or lists their values in tables. -->
<script lang="ts">
  import { textOn } from '../../canvas/accountColors'
  import type { Theme } from '../../canvas/theme'
  import TableFrame from '../panels/TableFrame.svelte'
  import { blocksOf } from '../columns'
  import type { Part } from './families'
  import { fittedLayout } from './layout'
  import { barName, barText, type Bar, type Stack } from './stacks'

  interface Props {
    stacks: readonly Stack[]
    palette: Theme
    /** The colours of protocols, by the name of a row or a column. */
    colors: Map<string, string>
    isText: boolean
    /** The height that the bars may grow to fill, px. */
    height?: number | undefined
    /** The point whose bars are marked. */
    chosen?: number | undefined
    onchoose?: (run: number) => void
    svg?: SVGSVGElement | undefined
  }
  let { stacks, palette, colors, isText, height, chosen, onchoose, svg = $bindable() }: Props = $props()
  let width = $state(0)
  const { color } = $derived(palette)
  const note = $derived(chosen === undefined ? '' : 'Bold: the replay’s bar')
  const { labels, bars, barHeight, height: bottom } = $derived(fittedLayout(stacks, width, height, note))
  const choose = ({ run }: Bar): void => void (run !== null && onchoose?.(run))
</script>

{#snippet mark(part: Part, x: number, y: number, fill = textOn(color[part.color]))}
  <text {x} {y} {fill} font-size="10" font-weight="650" text-anchor="middle">{part.mark}</text>
{/snippet}

<div class="stacks" data-testid="stacks" bind:clientWidth={width}>
  {#if isText}
    <TableFrame>
      {#each stacks as { family, title, parts, bars: all, format } (family.name)}
        {#each blocksOf(all, width - 110, 84) as block, k (k)}
          <table>
            <caption class={[k && 'aloud']}>{title}</caption>
            <thead>
              <tr>
                <td style:width="110px"></td>
                {#each block as bar (bar.point.point)}
                  <th scope="col" class="r">
                    {#if onchoose}<button class="link" onclick={() => choose(bar)}>{barName(bar)}</button>
                    {:else}{barName(bar)}{/if}
                  </th>
                {/each}
              </tr>
            </thead>
            <tbody>
              {#each [...parts.map((part) => part.title), 'All'] as name, row (name)}
                <tr>
                  <th scope="row">{name}</th>
                  {#each block as { point, values, total } (point.point)}
                    <td class="r">{format(total && (values[row] ?? total))}</td>
                  {/each}
                </tr>
              {/each}
            </tbody>
          </table>
        {/each}
      {/each}
    </TableFrame>
  {:else if width}
    <svg
      bind:this={svg}
      {width}
      height={bottom}
      font-size="12"
      role="img"
      aria-label="{stacks.map(({ title }) => title).join('. ')}. The text form lists the values."
    >
      {#each labels as { text, x, y, kind, name = '', part }, k (k)}
        {#if part}
          <rect x={x - 18} y={y - 11} width="14" height="14" fill={color[part.color]} />
          {@render mark(part, x - 11, y - 0.5)}
        {/if}
        <text
          {x}
          {y}
          fill={colors.get(name) ?? (kind === 'row' ? color['ink-2'] : color.ink)}
          font-size={{ title: 14, column: 13, row: 12, legend: 12 }[kind]}
          font-weight={kind === 'title' || kind === 'column' || colors.has(name) ? 650 : 400}
        >
          {text}
        </text>
      {/each}
      {#each bars as { stack, bar, x, y, width: room, end, segments }, k (k)}
        {const baseline = $derived(barHeight / 2 + 4)}
        <!-- The text form has a button for each bar. -->
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
        <g transform="translate({x} {y})" class={[onchoose && 'hit']} onclick={() => choose(bar)}>
          <title>{barText(stack, bar)}</title>
          <rect width={room} height={barHeight} fill={color.panel} fill-opacity="0" />
          {#each segments as { part, x: left, width: length, label, middle, isThin } (part.metric)}
            <rect x={left} width={length} height={barHeight} fill={color[part.color]} />
            {#if label}<text x={left + 5} y={baseline} fill={textOn(color[part.color])}>{label}</text>
            {:else if isThin}{@render mark(part, middle, -2, color.ink)}
            {:else}{@render mark(part, middle, baseline)}{/if}
          {/each}
          <text
            x={end + 5}
            y={baseline}
            fill={color.ink}
            font-weight={bar.point.point === chosen ? 700 : 400}
          >
            {stack.format(bar.total)}
          </text>
        </g>
      {/each}
    </svg>
  {/if}
</div>

<style>
  .stacks,
  .stacks > :global(.table) {
    flex: none;
    min-width: 0;
  }
  svg {
    position: relative;
    display: block;
  }
  .hit {
    cursor: pointer;
  }
  .link {
    min-height: 24px;
    text-align: right;
  }
</style>
