<!-- Tints the maps of all tracks on one scale while it is shown, and explains the colours. -->
<script lang="ts">
  import { isAlive } from '../canvas/failures'
  import { paintBatteryMark } from '../canvas/map/batteryMark'
  import type { TintPainter } from '../canvas/map/scene'
  import { run, type Run } from '../run/run.svelte'
  import { paintTint, tintColors } from '../canvas/map/tint'
  import { comparison } from '../state/comparison.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { tinting } from '../state/picture.svelte'
  import { theme } from '../util/theme.svelte'
  import Icon from '../ui/Icon.svelte'
  import { scaleOf, TINTS, tintText, topText, type Scale, type Tint } from '../run/tints'
  import { anySleeps, markTexts, periodText } from './sleeping'

  let { tint: chosen }: { tint: Tint } = $props()

  const tint = $derived(chosen === 'energy_j' && anySleeps(run.effective) ? 'radio_on_share' : chosen)
  const values = $derived(
    new Map(comparison.runs.map((one) => [one, one.radioUse?.tint === tint ? one.radioUse.values : []])),
  )
  const measured_s = $derived((run.radioUse?.t ?? 0) - (run.effective?.warmup_s ?? 0))
  const scale = $derived(scaleOf(tint, [...values.values()], measured_s))
  const counted = $derived([...values.values()].some(({ length }) => length))
  const period = $derived(comparison.runs.map((one) => periodText(one.radioUse?.sleep)).find(Boolean))

  /** Returns the painter of a track's tint, which on sleeping radios also marks the battery that empties first. */
  function painterOf(shown: Run, own: readonly number[], on: Scale): TintPainter {
    const paint: TintPainter = (ctx, scene) => paintTint(ctx, scene, own, on)
    const use = shown.radioUse
    const marked = use?.first_empty ?? use?.sleep?.most_awake
    // While all radios have been on equally long, no node is the first.
    if (tint !== 'radio_on_share' || !use || !marked?.radio_on_share || new Set(own).size < 2) return paint
    const v = shown.indexOf(marked.node)
    paint.above = (ctx, scene, taken) =>
      paintBatteryMark(
        ctx,
        scene,
        v,
        markTexts(use, shown.name(marked.node), isAlive(shown.model.state, v)),
        taken,
      )
    return paint
  }

  $effect(() => {
    const { runs } = comparison
    for (const one of runs) one.want({ tint })
    return () => runs.forEach((one) => one.want({ tint: null }))
  })
  $effect(() => {
    const [byRun, on] = [values, scale]
    tinting.now = (shown) => painterOf(shown, byRun.get(shown) ?? [], on)
    return () => (tinting.now = null)
  })
</script>

<div class="legend" role="group" aria-label="Tint" data-saved="tint">
  <span>{TINTS[tint].title}</span>
  <span class="scale">
    <i style:background="linear-gradient(to right, {tintColors(theme.name === 'dark').join()})"></i>
    <span>0</span>
    {#each [tintText(tint, scale.middle), topText(tint, scale)] as label, k (k)}
      <span>{counted ? label : '…'}</span>
    {/each}
  </span>
  <button class="icon" aria-label="Remove the tint" title="Remove the tint" onclick={() => (ui.tint = null)}>
    <Icon name="close" small />
  </button>
  {#if period}<span class="period">{period}</span>{/if}
</div>

<style>
  .legend {
    flex: none;
    display: flex;
    align-items: center;
    gap: 1em;
    padding: 4px 14px 2px 22px;
    font-size: var(--t0);
    line-height: 1.25;
    color: var(--ink-2);
  }
  .legend > span:first-child {
    font-weight: 600;
    color: var(--ink);
  }
  .scale {
    flex: 0 0 14em;
    display: grid;
    grid-template-columns: 1fr auto 1fr;
    row-gap: 2px;
    white-space: nowrap;
  }
  .scale :last-child {
    text-align: right;
  }
  i {
    grid-column: 1 / -1;
    height: 0.7em;
    border-radius: 2px;
  }
  .icon {
    width: 28px;
    height: 28px;
  }
  @media (max-width: 1100px) {
    .period {
      display: none;
    }
  }
</style>
