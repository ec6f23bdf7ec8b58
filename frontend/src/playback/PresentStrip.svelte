<!-- The layers of the last minute as thin lines, for a projector. -->
<script lang="ts">
  import { run } from '../run/run.svelte'

  const WINDOW_S = 60

  const now = $derived(run.summary?.t ?? 0)
  const from = $derived(Math.max(0, now - WINDOW_S))
  /** Share of the width at which a time lies, %. */
  const at = (t: number): number => (100 * Math.max(0, t - from)) / Math.max(1, now - from)

  /** By layer: the times during which something was wrong, as left and right ends in %. */
  const layers = $derived(
    run.model.curves.wrong.map((wrong) => {
      const { t, size } = run.model.curves
      const spans: [number, number][] = []
      let start = -1
      for (let k = 0; k < size; k++) {
        if (t[k]! < from) continue
        if (wrong[k]! > 0 && start < 0) start = t[k]!
        if ((wrong[k] === 0 || k === size - 1) && start >= 0) {
          spans.push([at(start), at(k === size - 1 && wrong[k]! > 0 ? now : t[k]!)])
          start = -1
        }
      }
      return spans
    }),
  )
  const fault = $derived(
    now > 0 ? run.measures.marks.findLast(({ effect, t }) => effect === 'fault' && t >= from) : null,
  )
</script>

<div class="strip" aria-hidden="true">
  {#each layers as spans, layer (layer)}
    <div class="lane">
      {#each spans as [left, right] (left)}<i style:left="{left}%" style:width="{right - left}%"></i>{/each}
    </div>
  {/each}
  {#if fault}<b
      style:left={at(fault.t) < 60 ? `${at(fault.t)}%` : null}
      style:right={at(fault.t) < 60 ? null : `${100 - at(fault.t)}%`}
    >
      {fault.label}
    </b>{/if}
</div>

<style>
  .strip {
    flex: 1;
    display: grid;
    gap: 3px;
    position: relative;
    padding-bottom: 26px;
  }
  .lane {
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
