<!-- Shows the chosen run beside the chart: its sentence, its stored results, and its replay on the stage. -->
<script lang="ts">
  import { opening } from '../../state/open.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { secondsText } from '../../util/format'
  import { chartColors } from '../chartColors'
  import { valueKey } from '../dimensions'
  import { runWarnings } from '../failures/warnings'
  import { withoutBreaks } from '../measures'
  import { momentMetric, openRun, wordsOf } from '../openRun'
  import type { Result } from '../result.svelte'
  import RunNumbers from './RunNumbers.svelte'
  import RunStage from './RunStage.svelte'

  let { result }: { result: Result } = $props()

  const { runSession } = $derived(result)
  const { replay, moment, noMoment } = $derived(runSession)
  /** The run before stays in the heading while the next run loads, so that the heading does not flicker. */
  const { run } = $derived(result)
  const isCurrent = $derived(run?.run === result.selected)
  const metric = $derived(momentMetric(result, run))
  const warnings = $derived(
    runWarnings(run?.warnings ?? null, (result.maps.isShown && result.summary?.warnings) || []),
  )
  let tries = $state(0)
  let unfolded = $state(false)

  $effect(() => {
    void tries
    return run && isCurrent && !run.error && !run.no_replay ? runSession.show(run, metric) : undefined
  })

  const problem = $derived.by(() => {
    const link = replay?.run.link
    return link?.state === 'closed'
      ? { path: '', value: '', allowed: '', message: link.message }
      : (run?.no_replay ?? runSession.problem)
  })
  const hasStage = $derived(!run?.error && !problem)

  const color = $derived.by(() => {
    const { dim, hues } = chartColors(result)
    const at = dim?.values.findIndex((value) => valueKey(value) === valueKey(run?.values[dim.key])) ?? 0
    return hues[at] ?? 'var(--ink)'
  })
  const interval = $derived.by(() => {
    const { from_s = null, to_s = null, healed = null } = moment ?? {}
    if (from_s === null || to_s === null) return null
    const length = to_s - from_s < 1 ? `${Math.round(1000 * (to_s - from_s))} ms` : secondsText(to_s - from_s)
    const label = healed === null ? `${length} measured` : healed ? `${length} to heal` : 'not healed'
    return { from_s, to_s, label }
  })

  /** The end of the sweep must not replace a run that the user is looking into. */
  function keep(): void {
    if (!result.ended) void result.select(result.selected)
  }
</script>

<svelte:window onpagehide={() => void runSession.delete()} onpageshow={(e) => e.persisted && tries++} />

<section
  class={['run-pane', run && hasStage && 'staged']}
  aria-label="Chosen run"
  style:--color={color}
  onfocusin={keep}
>
  {#if run}
    {const { sentence, name, detail, caveat } = $derived(wordsOf(result, run))}
    <header>
      <h2 data-testid="sweep-run" data-run={run.run} data-seed={run.seed} data-digest={run.digest}>
        {withoutBreaks(sentence).replace(/(?<=\d) s\b/g, '\u00a0s')}
      </h2>
      <button
        class="outline"
        disabled={opening.busy || !!run.no_replay}
        onclick={() => void openRun(result, run)}
      >
        <Icon name="fit" small />Open in Play
      </button>
      <p class="who" data-testid="run-detail">
        <b>{withoutBreaks(name)}</b>
        {detail}
        {#if typeof moment?.publication === 'number'}
          <button class="link" disabled={opening.busy} onclick={() => void openRun(result, run, true)}>
            Why?
          </button>
        {/if}
      </p>
      {#if caveat}<p class="amber" data-testid="run-engine">{caveat}</p>{/if}
      {#if noMoment}<p class="help">
          The run opens at its start, because the moment was not found: {noMoment}.
        </p>{/if}
      {#if run.error}<p class="error" data-testid="run-error">{run.error}</p>{/if}
      {#if problem}
        <div class="stack" data-testid="run-problem">
          <p>
            This run cannot be replayed now.
            {#if !run.no_replay}<button class="link" onclick={() => tries++}>Try again</button>{/if}
          </p>
          <ErrorMessage {problem} />
        </div>
      {/if}
    </header>
    {#if !run.error || warnings}
      <details
        class="scroll"
        bind:open={() => unfolded || !hasStage, (open) => hasStage && (unfolded = open)}
      >
        <summary>
          All results of this run{#if warnings}<b class="amber">, with a warning</b>{/if}
        </summary>
        <div class="stack"><RunNumbers {result} {run} {warnings} /></div>
      </details>
    {/if}
    {#if hasStage}<RunStage {replay} {moment} {metric} {interval} />{/if}
  {:else if result.selected === null}
    <p class="none mute">
      {result.dots?.run.length ? 'Click a dot to watch its run.' : 'A finished run appears here.'}
    </p>
  {/if}
</section>

<style>
  .run-pane {
    --inset: 24px;
    display: flex;
    flex-direction: column;
    min-height: 0;
    background: var(--paper);
  }
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 4px 12px;
    padding: 16px var(--inset) 2px;
  }
  header > :is(p, div) {
    grid-column: 1 / -1;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--t3);
    font-weight: 650;
    line-height: 1.2;
    letter-spacing: -0.02em;
  }
  .outline {
    align-self: start;
    background: var(--panel);
  }
  .who {
    color: var(--ink-2);
    font-size: 14px;
  }
  .who b {
    color: var(--ink);
  }
  .who .link {
    color: var(--sub);
    font-weight: 600;
  }
  .who::before {
    content: '';
    display: inline-block;
    width: 11px;
    height: 11px;
    margin-right: 8px;
    border-radius: 50%;
    background: var(--color);
  }
  .error {
    margin-block: 8px 16px;
    border-left: 3px solid var(--wrong);
    padding: 6px 10px;
    background: var(--wrong-soft);
  }
  details {
    padding: 0 var(--inset);
  }
  .staged details {
    flex: none;
    max-height: 40%;
  }
  summary {
    width: fit-content;
    padding: 3px 0;
    color: var(--ink-3);
    cursor: pointer;
  }
  details .stack {
    max-width: 420px;
    padding: 4px 0 12px;
  }
  .run-pane > :global(.stage) {
    flex: 1;
    min-height: 0;
  }
  .none {
    margin: auto;
    padding: var(--inset);
  }
  @media (width < 960px) {
    .staged details {
      max-height: none;
    }
    .run-pane > :global(.stage) {
      flex: none;
      height: 460px;
    }
  }
  @media (max-width: 640px) {
    .run-pane {
      --inset: 16px;
    }
    .run-pane > :global(.stage) {
      height: 600px;
    }
  }
</style>
