<!-- The last minute as thin lines, for a projector: one for each layer, or for each compared run. -->
<script lang="ts">
  import { humps } from '../canvas/timeline/humps'
  import { comparison } from '../state/comparison.svelte'
  import { run, type Run } from '../run/run.svelte'

  const WINDOW_S = 60

  const now = $derived(run.summary?.t ?? 0)
  const from = $derived(Math.max(0, now - WINDOW_S))
  /** Share of the width at which a time lies, %. */
  const at = (t: number): number => (100 * Math.max(0, t - from)) / Math.max(1, now - from)

  /** By layer: the times during which something was wrong, as left and right ends in %. */
  function spansOf({ model, summary }: Run): [number, number][][] {
    void summary // curves are not reactive
    const { t, wrong, size } = model.curves
    return wrong.map((layer) =>
      humps(t, layer, size, from, now, Infinity).map((hump) => [
        at(hump.t[0]!),
        at(hump.open ? now : Math.min(now, hump.t.at(-1)!)),
      ]),
    )
  }
  const { compares, runs, titles } = $derived(comparison)
  const lanes = $derived(compares ? runs.map((one) => spansOf(one).flat()) : spansOf(run))
  const fault = $derived(
    now > 0 ? run.measures.marks.findLast(({ effect, t }) => effect === 'fault' && t >= from) : null,
  )
</script>

<div class="strip" aria-hidden="true" data-testid="present-strip">
  {#each lanes as spans, k (k)}
    {#if compares}<span>{titles[k]}</span>{/if}
    <div class="lane">
      {#each spans as [left, right], i (i)}<i style:left="{left}%" style:width="{right - left}%"></i>{/each}
    </div>
  {/each}
  <p>
    {#if fault}<b
        style:left={at(fault.t) < 60 ? `${at(fault.t)}%` : null}
        style:right={at(fault.t) < 60 ? null : `${100 - at(fault.t)}%`}
      >
        {fault.label}
      </b>{/if}
  </p>
</div>

<style>
  .strip {
    flex: 1;
    display: grid;
    grid-template-columns: fit-content(30%) minmax(0, 1fr);
    align-items: center;
    row-gap: 3px;
  }
  span {
    padding-right: 12px;
    font-size: var(--t0);
    line-height: 1.15;
  }
  p {
    grid-column: 2;
    position: relative;
    height: 23px;
  }
  .lane {
    grid-column: 2;
    position: relative;
    height: 6px;
    background: color-mix(in srgb, var(--legit) 34%, var(--paper));
  }
  i {
    position: absolute;
    inset-block: 0;
    background: var(--wrong);
  }
  b {
    position: absolute;
    bottom: 0;
    font-weight: 650;
    white-space: nowrap;
  }
</style>
