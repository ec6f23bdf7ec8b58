<!-- Shows the air view of one publication: the chart, what it leaves out, and a sentence about what is pointed at. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Run } from '../../run/run.svelte'
  import { count, plural } from '../../util/format'
  import { range, sumBy } from '../../util/lists'
  import type { Air } from '../../wire/messages.gen'
  import AirChart from './AirChart.svelte'
  import { MOST_ROWS, routeRows, withEmpty, withoutUnrelated } from './choice'
  import type { Spot } from './pointing'
  import { rowsOf, type Bar } from './rows'
  import { tellingOf } from './telling'
  import { explain, explainSpot } from './words'

  interface Props {
    shown: Run
    air: Air
    until?: number
    subscribers: readonly number[]
    /** The node whose route a large network shows, and where that route ended if it is known. */
    target: number
    end?: number | undefined
    /** It stands below the chart, where a change moves no bar. */
    remark?: string | null | undefined
    footnote?: Snippet
    onpick?: (bar: Bar) => void
  }
  let { shown, air, until, subscribers, target, end, remark, footnote, onpick }: Props = $props()

  let spot = $state.raw<Spot | null>(null)

  const latest = $derived.by(() => {
    const [all, { world }] = [rowsOf(air, until), shown]
    const rows =
      world.n > MOST_ROWS
        ? routeRows(all, air, world, target, end)
        : withEmpty(
            all,
            range(world.n).filter((node) => !world.removed?.has(node)),
          )
    return {
      rows: withoutUnrelated(rows, air),
      rest: all.filter((row) => !rows.includes(row)),
      telling: tellingOf(air, shown),
      until,
    }
  })
  /** While the run plays, new frames would move the bars away under the pointer. */
  let held: typeof latest | undefined
  const { rows, rest, telling } = $derived.by(() => {
    const isSame = held?.telling.air.t === air.t && (held.until ?? 0) <= (until ?? 0)
    return (held = held && spot && isSame && shown.state?.playing ? held : latest)
  })

  /** Until the user points, the view explains how a node lost a copy that it needed. */
  const marked = $derived.by(() => {
    const lacking = rows.filter(({ node, source }) => source === null && node !== air.node)
    const losses = lacking.flatMap(({ bars }) => bars.filter(({ kind }) => kind === 'loss'))
    return losses.find(({ node }) => node === target) ?? losses[0]
  })
  const markedNode = $derived(marked?.node)
  let scroller: HTMLElement
  $effect(() => {
    const lane = markedNode !== undefined && scroller.querySelector<HTMLElement>('.lane.explained')
    if (lane && !scroller.matches(':hover, :focus-within'))
      scroller.scrollTop = lane.offsetTop + 2.5 * lane.offsetHeight - scroller.clientHeight
  })
  const said = $derived(spot ? explainSpot(spot, telling) : marked && explain(marked, telling))
  const omitted = $derived(sumBy(rows, (row) => row.omitted))
  const inRest = (kind: Bar['kind']): number =>
    sumBy(rest, ({ bars }) => bars.filter((bar) => bar.kind === kind).length)
</script>

<div class="rows scroll" bind:this={scroller}>
  <AirChart {shown} {telling} {rows} {rest} {subscribers} {marked} {onpick} onpoint={(at) => (spot = at)} />
  <p class="help" data-testid="air-omitted">
    {remark}
    {#if rest.length}
      The last row stands for {plural(rest.length, 'other node')} that took part. These nodes sent {plural(
        inRest('send'),
        'frame',
      )}{inRest('silent') ? `, and ${count(inRest('silent'))} stayed silent` : ''}.
    {/if}
    {#if omitted}{plural(omitted, 'further copy', 'further copies')}, heard or lost, {omitted === 1
        ? 'is'
        : 'are'} not shown.{/if}
    {#if air.left_out}{plural(air.left_out, 'later message was', 'later messages were')} not recorded.{/if}
  </p>
  {#if footnote}<p class="help">{@render footnote()}</p>{/if}
</div>
<p class="said" aria-live={spot || !shown.state?.playing ? 'polite' : 'off'} data-testid="air-sentence">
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
