<!-- Shows the air view of one publication: the chart, what it leaves out, and a sentence about what is pointed at. -->
<script lang="ts">
  import { protocolColors } from '../../canvas/protocolColors'
  import type { Run } from '../../run/run.svelte'
  import { comparison } from '../../state/comparison.svelte'
  import { range } from '../../util/lists'
  import { theme } from '../../util/theme.svelte'
  import type { Air } from '../../wire/messages.gen'
  import AirChart from './AirChart.svelte'
  import { MOST_ROWS, preselected, routeRows, rowsAt, withoutUnrelated } from './choice'
  import type { Track } from './compared.svelte'
  import type { Spot } from './pointing'
  import { rowsOf, sendsOf, type Bar } from './rows'
  import { trainsOf } from './sleep'
  import { tellingOf } from './telling'
  import { explain, explainSpot, explainUnreached, omittedText } from './words'

  interface Props {
    shown: Run
    air: Air
    until?: number
    /** The compared runs, including this run, whose charts share their rows and their axis. */
    tracks?: readonly Track[]
    subscribers: readonly number[]
    /** The node whose route a large network shows, and where that route ended if it is known. */
    target: number
    end?: number | undefined
    onpick?: (bar: Bar) => void
  }
  let { shown, air, until, tracks = [], subscribers, target, end, onpick }: Props = $props()

  /** What is pointed at in each chart. */
  let spots = $state.raw<{ of: Run; spot: Spot }[]>([])
  const { of: pointedRun, spot } = $derived(spots.at(-1) ?? { of: shown, spot: null })
  function point(of: Run, at: Spot | null): void {
    if (at || spots.some((one) => one.of === of))
      spots = [...spots.filter((one) => one.of !== of), ...(at ? [{ of, spot: at }] : [])]
  }

  const latest = $derived.by(() => {
    const { world } = shown
    const found = (tracks.length > 1 ? tracks : [{ shown, air }]).map((track) => ({
      ...track,
      all: rowsOf(track.air, until),
    }))
    const chosen = found.flatMap((one) =>
      world.n > MOST_ROWS ? routeRows(one.all, one.air, one.shown.world, target, end) : one.all,
    )
    const idle = world.n > MOST_ROWS ? [] : range(world.n).filter((node) => !world.removed?.has(node))
    const nodes = [...new Set([...chosen.map(({ node }) => node), ...idle])]
    const charts = found.map((one) => ({
      shown: one.shown,
      rows: withoutUnrelated(rowsAt(one.all, nodes), one.air),
      rest: one.all.filter(({ node }) => !nodes.includes(node)),
      telling: tellingOf(one.air, one.shown),
    }))
    return { ...charts.find((chart) => chart.shown === shown)!, charts, until }
  })
  /** While the run plays, new frames would move the bars away under the pointer. */
  let held: typeof latest | undefined
  const { rows, telling, charts } = $derived.by(() => {
    const isSame = held?.telling.air.t === air.t && (held.until ?? 0) <= (until ?? 0)
    return (held = held && spot && isSame && shown.state?.playing ? held : latest)
  })

  const first = $derived(preselected(rows, air, target))
  const marked = $derived(first?.bar)
  const markedNode = $derived(first?.node)
  const isOnBar = $derived(marked !== undefined)
  let scroller: HTMLElement
  $effect(() => {
    const lane =
      markedNode !== undefined &&
      scroller.querySelector<HTMLElement>(isOnBar ? '.lane.explained' : '.lane.lit')
    if (lane && !scroller.matches(':hover, :focus-within'))
      scroller.scrollTop = lane.offsetTop + 2.5 * lane.offsetHeight - scroller.clientHeight
  })
  const said = $derived(
    spot
      ? explainSpot(spot, charts.find((chart) => chart.shown === pointedRun)?.telling ?? telling)
      : marked
        ? explain(marked, telling)
        : first && explainUnreached(first.node, telling),
  )
  const shared = $derived(
    charts.length > 1
      ? {
          bars: charts.flatMap((chart) => [
            ...chart.rows.flatMap(({ bars }) => bars),
            ...sendsOf(chart.rest),
          ]),
          air: telling.air,
          hasRest: charts.some(({ rest }) => rest.length),
        }
      : undefined,
  )
  const colors = $derived(
    protocolColors(
      comparison.runs.map(({ protocol }) => protocol?.name ?? ''),
      theme.name,
    ),
  )
</script>

<div class="rows scroll" data-saved="air" bind:this={scroller}>
  {#each charts as chart, k (chart.shown)}
    {const isOwn = $derived(chart.shown === shown)}
    <AirChart
      shown={chart.shown}
      telling={chart.telling}
      rows={chart.rows}
      rest={chart.rest}
      {subscribers}
      {onpick}
      marked={isOwn ? marked : undefined}
      markedNode={isOwn ? markedNode : undefined}
      shared={shared && { ...shared, isFirst: !k }}
      onpoint={(at) => point(chart.shown, at)}
    >
      {#if air.sleep}
        {const { lead, text } = $derived(trainsOf(chart.telling.air, until))}
        <p class="trains" data-testid="air-trains">
          {#if shared}<b style:color={colors[comparison.runs.indexOf(chart.shown)]}>
              {comparison.titleOf(chart.shown)}:
            </b>{/if}
          <b>{lead}</b>
          {text}
        </p>
      {/if}
    </AirChart>
  {/each}
  {#each charts as chart (chart.shown)}
    {const text = $derived(omittedText(chart.rows, chart.rest, chart.telling.air))}
    <p class="help" data-testid="air-omitted">
      {shared && text && `${comparison.titleOf(chart.shown)}: `}{text}
    </p>
  {/each}
</div>
<p
  class="said"
  data-saved={said ? 'air' : null}
  aria-live={spot || !shown.state?.playing ? 'polite' : 'off'}
  data-testid="air-sentence"
>
  {#if said}<b>{said.lead}</b> {said.text}
  {:else}Point at a bar, or tap it, to read what happened. The map shows the frames of that moment.{/if}
</p>

<style>
  .rows {
    position: relative;
    flex: 0 1 auto;
    min-height: var(--least-chart, 92px);
    margin-inline: -20px;
    padding: 0 16px 8px;
    overflow-x: hidden;
  }
  .help {
    margin-top: 6px;
  }
  .trains {
    margin: 6px 4px 2px;
    color: var(--ink-2);
    font-size: var(--t0);
  }
  .said {
    flex: none;
    min-height: 7em;
    margin-inline: -20px;
    padding: 10px 20px 6px;
    border-top: 1px solid var(--line);
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  b {
    color: var(--ink);
    font-weight: 650;
  }
</style>
