<!-- Where the compared runs first differ, in words, with a mark on the time line and the way there. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import { andList } from '../util/format'
  import { causeOf } from '../run/measures/history'
  import { run, type Run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { comparison } from '../state/comparison.svelte'
  import { firstDifference, sameSoFar } from './difference'

  const EVERY_S = 1
  /** Shortly before it, so that one sees it come. */
  const BEFORE_S = 1

  /** Curves and deliveries are not reactive: look again after this many seconds of the run, and whenever it jumps. */
  const moment = $derived(Math.floor(run.present / EVERY_S))
  /** After a jump, a track's history arrives later than its time. */
  let histories = $state(0)
  $effect(() => {
    const stops = comparison.runs.map((one) => one.addViewer({ history: () => void histories++ }))
    return () => stops.forEach((stop) => stop())
  })
  const progress = $derived(
    comparison.runs
      .map(
        (one) => `${Math.floor(one.present / EVERY_S)} ${one.publications.findLast((p) => p.final)?.number}`,
      )
      .join(),
  )
  const behind = $derived(comparison.behind.map((one) => comparison.titleOf(one)))
  const waiting = $derived(behind.length > 0)
  const causes = $derived(
    run.events
      .map((event) => causeOf(event, run))
      .filter(({ effect }) => effect !== 'none')
      .toSorted((a, b) => a.t - b.t),
  )
  const topics = $derived(comparison.runs.map(({ headline }) => headline?.topic).join())
  const isStuck = ({ headline, looksBack }: Run): boolean => headline?.topic === 'wrong' && !looksBack
  const observed = $derived.by(() => {
    void [progress, histories, waiting, run.state?.jumps, topics]
    return comparison.runs.map((one, k) => ({
      title: comparison.titles[k] ?? '',
      curves: one.model.curves,
      publications: one.measures.deliveryRatio.settled(moment * EVERY_S),
      causes,
      ...untrack(() => ({
        spreading: one.headline?.topic === 'spreading',
        measuring: one.headline?.topic === 'measuring',
        stuck: isStuck(one),
      })),
    }))
  })
  const until = $derived(Math.min(...comparison.runs.map(({ present }) => present)))
  const difference = $derived(
    waiting
      ? null
      : firstDifference(
          observed,
          untrack(() => until),
        ),
  )

  $effect(() => {
    session.difference = difference && {
      t: difference.t,
      symbol: 'differs',
      effect: 'none',
      label: 'first difference',
      node: -1,
    }
  })
  onMount(() => () => (session.difference = null))
</script>

<p class="difference" data-testid="first-difference">
  {#if difference}
    <span><b>First difference.</b> {difference.text}</span>
    {#if session.owner}
      <button class="outline" onclick={() => session.seek(Math.max(0, difference.t - BEFORE_S))}>
        Go there
      </button>
    {/if}
  {:else if waiting}
    <span>Waiting for {behind.every(Boolean) ? andList(behind) : 'the other runs'} to catch up…</span>
  {:else}
    <span class="mute">{sameSoFar(observed)}</span>
  {/if}
</p>

<style>
  .difference {
    display: flex;
    align-items: center;
    gap: 12px;
    min-width: 0;
    color: var(--ink-2);
    text-wrap: pretty;
  }
  b {
    color: var(--ink);
    font-weight: 650;
  }
  .outline {
    flex: none;
  }
</style>
