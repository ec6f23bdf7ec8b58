<!-- The headline of the run, and how long starting or healing has taken. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { durationText, elapsedTime, warningText } from '../util/format'
  import { run } from '../run/run.svelte'
  import { session } from '../run/session.svelte'
  import { onTick } from '../state/animationLoop'
  import { notices } from '../state/notices.svelte'
  import { remediesFor } from '../guide/remedy'
  import Term from '../guide/Term.svelte'

  const watch = $derived(run.summary?.stopwatch)
  const headline = $derived(run.headline)
  const warnings = $derived(run.state?.warnings ?? [])
  const worded = (text: string): string => warningText(text, run.protocol?.params ?? [])

  // Show each warning once per run. Some appear only when the network is known.
  // The count of an overflow keeps rising, which does not make its warning a new warning.
  const keyOf = (text: string): string => text.replace(/too small (once|[\d,]+ times)/, '')
  let said = new Set<string>()
  let saidIn = ''
  let shown = { id: 0, keys: [] as string[] }
  $effect(() => {
    // Until a run is welcomed, the warnings are those of the previous run.
    if (!run.welcomed) return
    if (saidIn !== run.session) [said, saidIn] = [new Set(), run.session]
    // Undo, or a jump in time, can remove the cause of a warning.
    const keys = warnings.map(keyOf)
    if (shown.keys.some((key) => !keys.includes(key))) {
      untrack(() => notices.dismiss(shown.id))
      for (const key of shown.keys) if (!keys.includes(key)) said.delete(key)
      shown.keys = []
    }
    const fresh = warnings.filter((text) => !said.has(keyOf(text)))
    if (!fresh.length) return
    for (const text of fresh) said.add(keyOf(text))
    untrack(() => {
      const [remedy] = session.owner ? remediesFor(fresh) : []
      const id = notices.warn('A warning about this run', fresh.map(worded).join(' '), remedy)
      shown = { id, keys: fresh.map(keyOf) }
    })
  })

  /** The stopwatch runs in every animation frame, like the pictures. */
  let now = $state(0)
  $effect(() => onTick((t) => (now = t)))
  const figure = $derived(
    headline?.figure ?? (watch && elapsedTime((watch.stop ?? Math.max(now, watch.start)) - watch.start)),
  )

  /** For screen readers. It leaves out the numbers that keep changing. */
  const aloud = $derived.by(() => {
    if (!watch || !headline) return ''
    const { word, detail } = headline
    if (headline.topic === 'stopped' || headline.topic === 'failure') return `${word}: ${detail}.`
    if (headline.figure && ['missed', 'duplicates', 'partitions'].includes(headline.topic))
      return `${word}: ${headline.figure.value}.`
    if (headline.figure || watch.phase === 'growing') return `${word}.`
    return `${word} ${watch.stop === null ? '' : `${durationText(watch.stop - watch.start)} `}${detail}.`
  })
</script>

<div class="status" data-testid="stopwatch" data-phase={watch?.phase ?? ''} data-topic={headline?.topic}>
  {#if headline}
    {#if figure?.value}
      <div class="big">
        <span>{figure.value}</span>{#if figure.unit}<i>{figure.unit}</i>{/if}
      </div>
    {/if}
    <div class="say">
      {#if headline.topic === 'correct'}
        <b class="good"><Term term="legitimate" word={headline.word} /></b>
      {:else}
        <b>{headline.word}</b>
      {/if}
      <span class="sub">{headline.detail}</span>
    </div>
    {#if warnings.length}
      {#await import('../guide/Warnings.svelte') then { default: Warnings }}<Warnings
          {warnings}
          {worded}
        />{/await}
    {/if}
  {/if}
  <span class="aloud" role="status" aria-live="polite">{aloud}</span>
</div>

<style>
  .status {
    display: flex;
    align-items: center;
    gap: 14px;
    min-width: 0;
  }
  .big {
    font-size: var(--t5);
    line-height: 1;
    font-weight: 700;
    letter-spacing: -0.035em;
    white-space: nowrap;
  }
  .big i {
    font: 500 20px var(--sans);
    letter-spacing: 0;
    color: var(--ink-2);
    margin-left: 5px;
  }
  .say {
    min-width: 0;
  }
  .say b {
    display: block;
    font-size: var(--t2);
    font-weight: 650;
  }
  .good {
    color: var(--legit);
  }
  .sub {
    display: block;
    line-height: 1.25;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  @media (max-width: 640px), (max-height: 499px) {
    .status {
      gap: 9px;
    }
    .big {
      font-size: 30px;
    }
    .big i {
      font-size: 14px;
      margin-left: 2px;
    }
    .say b {
      font-size: var(--t1);
    }
    .sub {
      font-size: var(--t0);
      line-height: 1.2;
    }
  }
</style>
