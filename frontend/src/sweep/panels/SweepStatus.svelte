<!-- Shows the progress of a sweep in one line, with its problems and the actions that suit its state. -->
<script lang="ts">
  import type { Snippet } from 'svelte'
  import { MediaQuery } from 'svelte/reactivity'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import Popover from '../../ui/Popover.svelte'
  import { durationText, count, plural, capitalise } from '../../util/format'
  import { failureAxisOf } from '../failures/axis'
  import { isIntended } from '../failures/warnings'
  import { paceText } from '../pace'
  import type { Result } from '../result.svelte'
  import StateSign from './StateSign.svelte'

  interface Props {
    result: Result
    /** How to use the chart. It is shown when there is nothing to report. */
    hint: string
    /** More seeds may settle the answer. */
    needsSeeds: boolean
    /** Further links at the end of the line. */
    children: Snippet
  }
  let { result, hint, needsSeeds, children }: Props = $props()
  const job = $derived(result.job)
  const active = $derived(job?.state === 'running' || job?.state === 'queued')
  const isComplete = $derived(job?.state === 'done' && !job.failed)
  $effect(() => result.rerun.requestKept())
  let failures = $state<ReturnType<typeof Popover>>()

  const warnings = $derived.by(() => {
    const all = result.summary?.warnings ?? []
    const failsNodes = result.document && failureAxisOf(result.document)
    return failsNodes ? all.filter((warning) => !isIntended(warning)) : all
  })

  /** The server joins these warnings into one line, as the CSV export needs them. Each gets a paragraph here. */
  const oldDefinitions = $derived(job?.format_warning?.split(/ (?=This sweep uses an old definition)/) ?? [])

  /** On a phone, the warnings would push the chart out of the window. */
  const isPhone = new MediaQuery('max-width: 640px')

  const how = $derived.by(() => {
    if (!job) return ''
    switch (job.state) {
      case 'queued':
        return `Waiting${job.queue_place === null ? '' : `: number ${job.queue_place} in the queue`}. ${job.reason ?? ''}`
      case 'running':
        return [job.per_s ? paceText(job.per_s) : '', job.doing ?? job.reason].filter(Boolean).join(', ')
      case 'cancelled':
        return `Cancelled${job.reason ? `: ${job.reason}` : ''}. The finished runs are kept.`
      case 'failed':
        return result.summary?.points.length ? `Failed: ${job.reason ?? 'no reason is known'}` : 'Failed.'
      case 'done':
        return job.failed ? '' : 'Complete. No run failed.'
    }
  })
</script>

{#if job}
  <div class="status">
    <span class={['done', isComplete && 'complete']}>
      <StateSign state={job.state} />
      <b data-testid="sweep-done">{count(result.progress.done)} of {plural(job.runs, 'run')}</b>
    </span>
    {#if active}<progress aria-label="Runs done" max={job.runs} value={result.progress.done}></progress>{/if}
    {#if job.state !== 'done' && job.kept_runs}
      <span>{count(job.kept_runs)} kept, {count(job.runs - job.kept_runs)} new</span>
    {/if}
    {#if job.state === 'running' && job.left_s !== null}<span>{durationText(job.left_s)} left</span>{/if}
    <span
      class={[(isComplete || !how) && 'aloud']}
      aria-live="polite"
      data-testid="sweep-state"
      data-state={job.state}
    >
      {how}
    </span>
    {#if isComplete && hint}<span>{hint}</span>{/if}
    {#if job.state !== 'done' && !job.outdated}
      {#if !job.yours}
        <span>
          Only those who started this sweep can {active ? 'cancel' : 'resume'} it. “All settings” makes your own
          copy.
        </span>
      {:else if active}<button class="outline" onclick={() => void result.cancel()}>Cancel</button>
      {:else}<button class="solid" onclick={() => void result.resume()}>Resume</button>{/if}
    {/if}
    {#if job.failed}
      <Popover bind:this={failures} label="Failed runs" width={420} floats buttonClass="link warned">
        {#snippet button()}{plural(job.failed, 'run')} failed: why?{/snippet}
        {#each result.failures as { run, seed, error } (run)}
          <button
            class="entry"
            onclick={() => {
              void result.select(run)
              failures?.close(true)
            }}
          >
            <b>Seed {seed}</b><span class="help">{error}</span>
          </button>
        {/each}
      </Popover>
    {/if}
    <div class="links">
      {#if !active && !job.is_snapshot}
        <button
          class={needsSeeds ? 'solid' : 'link'}
          disabled={!result.rerun.canStart}
          title="Run the question with {plural(result.rerun.moreSeeds, 'seed')}"
          onclick={() => void result.rerun.addSeeds()}
        >
          Add seeds{result.rerun.moreRuns && ` (${result.rerun.moreRuns})`}
        </button>
      {/if}
      {@render children()}
    </div>
  </div>
{/if}
{#snippet warningTexts()}
  {#each warnings as { kind, text, message } (kind)}
    <p class="note warned" data-testid="sweep-warnings">{text ?? message}</p>
  {/each}
{/snippet}
{#if warnings.length && isPhone.current}
  {const runs = $derived(warnings.length === 1 && warnings[0]?.runs)}
  <details>
    <summary class="note warned">
      {runs ? `A warning in ${plural(runs, 'run')}` : plural(warnings.length, 'warning')}
    </summary>
    {@render warningTexts()}
  </details>
{:else}
  {@render warningTexts()}
{/if}
{#if result.offline}
  <p class="note" role="status" data-testid="sweep-away">
    {#if result.refusal}
      <b>{capitalise(result.refusal)}.</b>
      The sweep continues, and its progress appears as soon as the server accepts the connection.
    {:else}
      <b>The server does not answer.</b>
      The sweep is saved, and continues when the server is back.
    {/if}
    <button class="link" onclick={() => result.retry()}>Try now</button>
  </p>
{/if}
{#if job?.outdated}
  <p class="note" role="note" data-testid="other-engine">
    <b>These results are from engine {job.engine}.</b>
    This server has another version, which may give other results.
    <button
      class="link"
      title="The old results are kept."
      disabled={!result.rerun.canStart}
      onclick={() => void result.rerun.start()}
    >
      Run again
    </button>
  </p>
  {#if oldDefinitions.length}
    <details>
      <summary class="note warned">Some metrics have an old definition</summary>
      {#each oldDefinitions as text (text)}<p class="note definition">{text}</p>{/each}
    </details>
  {/if}
{/if}
<ErrorMessage problem={result.actionError} />

<style>
  .status,
  .links {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .status {
    margin-top: 8px;
  }
  .status :global(.link) {
    min-height: 24px;
  }
  .links {
    margin-left: auto;
    column-gap: 14px;
  }
  .done {
    display: inline-flex;
    align-items: center;
    gap: 7px;
  }
  .complete {
    color: var(--legit);
  }
  b {
    font-weight: 600;
  }
  progress {
    width: 100px;
    accent-color: var(--legit);
  }
  summary {
    line-height: 24px;
    cursor: pointer;
  }
  .note {
    margin-top: 4px;
    font-size: var(--t0);
  }
  .definition {
    margin: 0 0 8px;
    padding-left: 12px;
    border-left: 2px solid var(--line-2);
  }
</style>
