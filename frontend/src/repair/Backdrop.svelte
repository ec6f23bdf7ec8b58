<!-- Draws what lies behind the rows of the chart: the axis, the time shown, and the end of the healing time. -->
<script lang="ts">
  import type { Tick } from './axis'

  interface Props {
    ticks: readonly Tick[]
    /** Positions are shares of the axis. `healed` is set only if relapses have followed. */
    now: number
    healed: number | null
    /** The time shown lies in the past. *Now* is then the present, as in *Back to now*. */
    isPast: boolean
  }
  let { ticks, now, healed, isPast }: Props = $props()
  const label = $derived(isPast ? 'shown' : 'now')
</script>

{#if healed !== null}<i class="healing" style:width="{100 * healed}%"></i>{/if}
{#each ticks as { at, label }, k (k)}
  <i style:left="{100 * at}%"></i>
  <span style:left="{100 * at}%">{label}</span>
{/each}
{#if now <= 1}
  <i class="now" style:left="{100 * now}%"></i>
  <b style:left="{100 * now}%">{label}</b>
{:else}<span style:left="100%">{label} ›</span>{/if}

<style>
  i {
    position: absolute;
    inset-block: calc(var(--axis) - 2px) 0;
    border-left: 1px solid var(--line);
  }
  .healing {
    background: var(--line);
    opacity: 0.55;
  }
  .now {
    z-index: 1;
    border-left: 1.5px solid var(--ink);
  }
  span,
  b {
    position: absolute;
    top: 0;
    translate: -50%;
    font-size: var(--t-1);
    color: var(--ink-3);
  }
  b {
    color: var(--ink);
  }
</style>
