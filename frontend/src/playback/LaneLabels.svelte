<!-- Shows the names and current values of the lanes of the opened timeline. -->
<script lang="ts">
  import type { Lane as Place, TimelineGeometry } from '../canvas/timeline/geometry'
  import { WINDOW_S, windowText, type DeliveryCounts, noRatioText } from '../run/measures/deliveryRatio'
  import { run } from '../run/run.svelte'
  import { session, type Lane } from '../run/session.svelte'
  import { countOf } from '../run/subscribers'
  import { runLabels } from './runLabels'
  import GlyphIcon from '../ui/GlyphIcon.svelte'
  import { clock, count, durationText, percentOf, plural, secondsText } from '../util/format'

  let { geometry, unjudged }: { geometry: TimelineGeometry; unjudged: readonly boolean[] } = $props()

  // A node that uses no link yet is correct by itself, which deserves no tick.
  const layers = $derived<Lane[]>(
    (session.lanes && runLabels()) ??
      (run.summary?.layers ?? []).map((layer) =>
        layer.sign === 'ok' && run.headline?.topic === 'measuring'
          ? { ...layer, sign: 'unchecked' as const, since: null }
          : layer,
      ),
  )
  const someOutOfReach = $derived(
    run.publications.some(
      (p) => countOf(p, { expected: false }) && p.t > (run.summary?.t ?? 0) - WINDOW_S * run.timeScale,
    ),
  )
  /** Returns the words that follow the delivery ratio, such as " so far". */
  const qualifier = ({ onItsWay, kept }: DeliveryCounts): string =>
    kept ? `, ${count(kept)} kept` : someOutOfReach ? ' in reach' : onItsWay ? ' so far' : ' arrived'
  // While a network starts, commands are no faults to recover from.
  const recovery = $derived.by(() => {
    const latest = session.lanes ? null : run.state?.recovery
    const reading = latest?.reading
    return reading && reading.kind !== 'start' && reading.phase !== 'unjudged' && !reading.is_cut_off
      ? latest
      : null
  })

  /** Says how long a layer took to recover, or since when it has been correct if it had no errors to correct. */
  function took(layer: number, since: number): string {
    const [seconds, rounds] = [recovery?.seconds[layer], recovery?.rounds[layer]]
    if (!seconds || typeof rounds !== 'number') return `since ${secondsText(since)}`
    const isFinal = layer < (recovery?.reading?.final_layers ?? 0)
    return `${durationText(seconds)}${isFinal ? `, ${plural(rounds, 'round')}` : ', not final'}`
  }

  /** Returns the tooltip that says since when a layer has been correct, and how long it took to recover. */
  function wellSince(layer: number, since: number): string {
    const seconds = recovery?.seconds[layer]
    if (!recovery || !seconds) return `All correct since ${clock(since, 1)}`
    return `Recovered ${durationText(seconds)} and ${plural(recovery.rounds[layer] ?? 0, 'round')} after the change at ${clock(recovery.t, 1)}; all correct since ${clock(since, 1)}. A round is one turn for every node.`
  }

  /** Returns the CSS that aligns a label with its lane. */
  const placed = ({ top, height }: Place): string => `top: ${top}px; height: ${height}px`
</script>

<ul aria-label="Layers">
  {#each layers as layer, i (layer.name)}
    {const lane = $derived(geometry.layers[i])}
    {#if lane}
      <li class="label" data-layer={layer.name} style={placed(lane)}>
        <span role={layer.meaning ? 'img' : null} aria-label={layer.meaning} title={layer.meaning}>
          <GlyphIcon name={layer.sign === 'bad' ? 'wrong' : layer.sign} />
        </span>
        <b class="ellipsis" title={layer.title}>{layer.title}</b>
        {#if unjudged[i]}<span class="help">not checked</span>
        {:else if layer.wrong > 0}<span class="wrong help"><b>{count(layer.wrong)}</b> wrong</span>
        {:else if layer.since !== null}
          <!-- The judges' samples are slightly ahead of the moment shown. -->
          {const since = $derived(Math.min(layer.since, run.summary?.t ?? 0))}
          <span
            class={['help', layer.sign === 'ok' && 'good']}
            title={wellSince(i, since)}
            data-testid="stabilised"
          >
            {took(i, since)}
          </span>
        {/if}
      </li>
    {/if}
  {/each}
</ul>
{#if geometry.delivery}
  <div
    class="label"
    style={placed(geometry.delivery)}
    title="The deliveries of {windowText(
      run.summary?.t ?? 0,
      run.timeScale,
    )} to subscribers in reach. Their share can still rise while deliveries are on the way or kept for later."
    data-testid="delivery"
  >
    <GlyphIcon name="delivered" />
    <b class="ellipsis">Delivery</b>
    {#if typeof run.delivery === 'object'}
      {const { reached, expected } = $derived(run.delivery)}
      <span class="share help">
        <b>{expected < 100 ? `${reached} of ${expected}` : percentOf(reached, expected)}</b>{qualifier(
          run.delivery,
        )}
      </span>
    {:else}<span class="help">{noRatioText(run.delivery, run.timeScale)}</span>{/if}
  </div>
{/if}
{#if geometry.overview}<span class="label whole help" style={placed(geometry.overview)}>Whole run</span>{/if}

<style>
  .label {
    position: absolute;
    inset-inline: 0;
    display: flex;
    align-items: center;
    gap: 9px;
    white-space: nowrap;
  }
  b {
    font-weight: 600;
  }
  .label > b {
    flex: 1;
  }
  .whole {
    justify-content: flex-end;
  }
  .wrong,
  .share {
    font-size: inherit;
    color: var(--wrong-ink);
  }
  .share {
    color: var(--pub);
  }
  .good {
    color: var(--legit);
  }
  /* A phone has the label above the curve. */
  @media (max-width: 640px) {
    .label {
      max-height: 19px;
      font-size: var(--t0);
      gap: 6px;
    }
    .label > b {
      flex: 0 1 auto;
    }
    .whole {
      display: none;
    }
  }
</style>
