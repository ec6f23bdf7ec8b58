<!-- Shows the bytes, air time, energy and battery life of a node, or of all nodes together. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { quantityText } from '../util/units'
  import type { NodeBudget, SleepingRadios, Usage } from '../wire/messages.gen'
  import { TINTS, tintText } from '../run/tints'
  import Warning from '../ui/Warning.svelte'
  import { IDLE, OVERLOADED, periodText } from './sleeping'

  interface Props {
    usage: Usage
    budget: NodeBudget | null
    /** The name of the budget's node, if `usage` is that of all nodes. */
    busiest?: string
    /** The battery that is empty first and the name of its node, if `usage` is that of all nodes. */
    firstEmpty?: NodeBudget | null
    /** Given if the radios sleep. If `usage` is that of all nodes, `most_awake` has the name of its node. */
    sleep?: SleepingRadios | null | undefined
    /** Further terms and values. */
    children?: Snippet
  }
  let { usage, budget, busiest, firstEmpty = budget, sleep, children }: Props = $props()

  const where = $derived(busiest ? ` at node ${busiest}` : '')
  const isTotal = $derived(busiest !== undefined)
  const onShare = $derived(isTotal ? sleep?.mean_radio_on_share : budget?.radio_on_share)
</script>

<dl data-testid="radio-use">
  <dt>{TINTS.bytes.title}</dt>
  <dd>{quantityText(usage.bytes, 'B')}</dd>
  <dt class="part">for publications</dt>
  <dd>{quantityText(usage.publication_bytes, 'B')}</dd>
  <dt class="part">for control overhead</dt>
  <dd>{quantityText(usage.upkeep_bytes, 'B')}</dd>
  <dt title="How long the radio has been sending">{TINTS.air_time_s.title}</dt>
  <dd>{quantityText(usage.air_time_s, 's')}</dd>
  {#if budget}
    <dt class="part" title="Of the time in which the node was switched on">
      {busiest ? 'highest share' : 'share'} of time
    </dt>
    <dd>{quantityText(100 * budget.air_time_share, '%')}{where}</dd>
  {/if}
  <dt title="From the currents in the data sheet of a typical chip for this radio">{TINTS.energy_j.title}</dt>
  <dd>{quantityText(usage.energy_j, 'J')}</dd>
  <dt title="While the radio is on, but neither sends nor receives">Energy to listen</dt>
  <dd>{quantityText(usage.listening_j, 'J')}</dd>
  {#if sleep}
    <dt>Time asleep</dt>
    <dd>{quantityText(usage.sleeping_s, 's')}</dd>
  {/if}
  {#if onShare}
    <dt title="Of the time in which the node was switched on">{TINTS.radio_on_share.title}</dt>
    <dd>{tintText('radio_on_share', onShare)}{isTotal ? ' on average' : ''}</dd>
  {/if}
  {#if isTotal && sleep?.most_awake?.radio_on_share}
    <dt class="part">highest share</dt>
    <dd>{tintText('radio_on_share', sleep.most_awake.radio_on_share)} at node {sleep.most_awake.node}</dd>
  {/if}
  {#if firstEmpty?.battery_days}
    <dt title="Projected from the mean current so far">{busiest ? 'Shortest battery' : 'Battery'} life</dt>
    <dd>{quantityText(firstEmpty.battery_days, 'days')}{busiest && ` at node ${firstEmpty.node}`}</dd>
  {/if}
  {@render children?.()}
</dl>
{#if sleep?.warmup_s}<p class="help">{periodText(sleep)}</p>{/if}
<!-- The totals have the full warning. -->
{#if sleep?.is_overloaded && !isTotal}<Warning text={OVERLOADED} />{/if}
{#if sleep?.has_traffic_gap && !isTotal}<Warning text={IDLE} />{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 3px 12px;
  }
  dl :global(dt) {
    color: var(--ink-3);
  }
  dl :global(dd) {
    text-align: right;
    overflow-wrap: anywhere;
  }
  .part {
    padding-left: 12px;
  }
</style>
