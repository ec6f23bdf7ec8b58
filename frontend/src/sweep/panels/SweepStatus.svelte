<!-- Shows the settings, progress and actions of a sweep. -->
<script lang="ts">
  import { durationText, count, plural, capitalise } from '../../util/format'
  import Unreachable from '../../ui/Unreachable.svelte'
  import CopyField from '../../ui/CopyField.svelte'
  import Icon from '../../ui/Icon.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { publicOrigin } from '../../wire/api'
  import { shortAxis } from '../axisText'
  import { isZip, pathsOf, plainAxes } from '../document'
  import type { Axis } from '../document'
  import { draft } from '../draft.svelte'
  import { paceText } from '../pace'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import type { Result } from '../result.svelte'
  import Exports from './Exports.svelte'
  import StateSign from './StateSign.svelte'

  let { result }: { result: Result } = $props()
  const job = $derived(result.job)
  const axes = $derived(result.document?.axes ?? [])
  const compared = (axis: Axis): boolean => !isZip(axis) && axis.path === result.document?.compare
  const title = (axis: Axis): string =>
    pathsOf([axis])
      .map((path) => result.title(path))
      .join(' with ')
  const groups = $derived({ Vary: axes.filter((axis) => !compared(axis)), Compare: axes.filter(compared) })
  const share = $derived(job && job.runs ? (100 * job.done) / job.runs : 0)
  const active = $derived(job?.state === 'running' || job?.state === 'queued')
  let isCopied = $state(false)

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

  /** Opens a copy of this sweep in the form. */
  function change(): void {
    if (!result.document) return
    draft.copyDocument(result.document)
    sweepPage.open(null)
  }
</script>

<header>
  <p class="help">
    Sweep{#if result.protocol && !result.dim('protocol')}{' '}of {result.protocol.title}{/if}
  </p>
  <h2>{job?.name || (job ? 'Untitled sweep' : '…')}</h2>
</header>
{#each Object.entries(groups) as [name, list] (name)}
  {#if list.length}
    <section>
      <h3>{name}</h3>
      {#each list as axis (title(axis))}
        <p class="box">
          <span>{title(axis)}</span><span class="mono">{shortAxis(plainAxes(axis)[0]!)}</span>
        </p>
      {/each}
    </section>
  {/if}
{/each}
{#if result.view && result.metrics.length}
  <section>
    <h3><label for="sweep-metric">Measure</label></h3>
    <div class="quiet box select">
      <select
        id="sweep-metric"
        value={result.view.metric}
        onchange={(e) => result.setView({ metric: e.currentTarget.value })}
      >
        {#each result.metrics as name (name)}<option value={name}>
            {capitalise(result.measureOf(name).title)}
          </option>{/each}
      </select><Icon name="chevron" small />
    </div>
  </section>
{/if}
{#if result.document}
  <section>
    <h3>Repeat</h3>
    <p class="box">
      <span>{plural(result.document.repetitions, 'seed')}</span><span class="mute">the same for all</span>
    </p>
  </section>
{/if}
{#if job}
  <section class="progress">
    <p class="row">
      <b data-testid="sweep-done">{count(job.done)} of {plural(job.runs, 'run')}</b>
      <span class="mute">
        {#if job.state === 'running' && job.left_s !== null}{durationText(job.left_s)} left{:else}<StateSign
            state={job.state}
          />{/if}
      </span>
    </p>
    <div
      class="bar"
      role="progressbar"
      aria-label="Runs done"
      aria-valuemin="0"
      aria-valuemax={job.runs}
      aria-valuenow={job.done}
    >
      <i style:width="{share}%" class={{ stopped: job.state === 'failed' || job.state === 'cancelled' }}></i>
    </div>
    <p class="mute" aria-live="polite" data-testid="sweep-state" data-state={job.state}>{how}</p>
    {#if !job.yours && !job.outdated && job.state !== 'done'}
      <p class="mute">
        Only the browser that started this sweep can {active ? 'cancel' : 'resume'} it. “Change” makes your own
        copy.
      </p>
    {/if}
    {#if job.failed}
      <details>
        <summary class="warned">{plural(job.failed, 'run')} failed: why?</summary>
        {#each result.failures as { run, seed, error } (run)}
          <button class="entry" onclick={() => void result.select(run)}>
            <b>Seed {seed}</b><span class="help">{error}</span>
          </button>
        {/each}
      </details>
    {/if}
    {#if result.summary?.runs_warned}
      <p class="warned" data-testid="sweep-warnings">
        The results of {plural(result.summary.runs_warned, 'run')} come with a warning.
        {result.summary.first_warning}
      </p>
    {/if}
  </section>
  <ErrorMessage problem={result.actionError} />
  <div class="buttons">
    {#if job.yours && !job.outdated && job.state !== 'done'}
      {#if active}
        <button class="outline" onclick={() => void result.cancel()}>Cancel</button>
      {:else}
        <button class="solid" onclick={() => void result.resume()}>Resume</button>
      {/if}
    {/if}
    {#if !active}<button
        class="outline"
        title={job.outdated
          ? `Repeat with ${count(result.moreSeeds)} seeds, as a new sweep`
          : `Extend to ${count(result.moreSeeds)} seeds. Only the missing runs are simulated.`}
        onclick={() => void result.startAgain(result.moreSeeds)}
      >
        Add seeds
      </button>{/if}
    <button class="outline" onclick={change}>Change</button>
    <Exports {result} />
  </div>
  {#await publicOrigin().catch(() => location.origin) then origin}
    <CopyField url={origin + result.address} label="Link to this sweep" oncopy={() => (isCopied = true)} />
    {#if isCopied}<Unreachable address={origin} />{/if}
  {/await}
{/if}

<style>
  .box .mono {
    flex: none;
    max-width: 62%;
    text-align: right;
    overflow-wrap: anywhere;
  }
  .select {
    padding: 0 10px;
    height: 34px;
  }
  .select select {
    padding: 0 20px 0 0;
  }
  .progress {
    margin-top: 6px;
  }
  .bar {
    height: 6px;
    border-radius: 3px;
    background: var(--sunk);
    overflow: hidden;
  }
  .bar i {
    display: block;
    height: 100%;
    background: var(--legit);
    transition: width var(--fast);
  }
  .bar i.stopped {
    background: var(--ink-3);
  }
  .buttons {
    position: relative;
  }
  /* The list of files spans the row: beside it the panel would cut it off. */
  .buttons :global(.popover) {
    position: static;
  }
  details {
    cursor: pointer;
    overflow-wrap: anywhere;
  }
</style>
