<!-- Lists the earlier sweeps on this server. -->
<script lang="ts">
  import { asProblem } from '../../wire/api'
  import { count, plural } from '../../util/format'
  import Icon from '../../ui/Icon.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import type { Job, Problem } from '../../wire/messages.gen'
  import { sweepsApi } from '../api'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import StateSign from './StateSign.svelte'

  let jobs = $state.raw<Job[] | null>(null)
  let problem = $state.raw<Problem | null>(null)
  /** Id of the sweep whose deletion must be confirmed. */
  let doomed = $state('')

  void load()
  async function load(): Promise<void> {
    try {
      jobs = await sweepsApi.all()
      problem = null
    } catch (error) {
      problem = asProblem(error)
    }
  }

  /** Asks for confirmation on the first click, and deletes the sweep on the second. */
  async function remove(id: string): Promise<void> {
    if (doomed !== id) {
      doomed = id
      return
    }
    try {
      await sweepsApi.remove(id)
      await load()
    } catch (error) {
      problem = asProblem(error)
    }
  }

  const when = (iso: string): string =>
    new Date(iso).toLocaleString('en-GB', {
      day: 'numeric',
      month: 'short',
      hour: '2-digit',
      minute: '2-digit',
    })
  /** Describes how many runs of a sweep have finished. */
  const how = (job: Job): string =>
    job.state === 'done' ? plural(job.runs, 'run') : `${count(job.done)} of ${plural(job.runs, 'run')}`
</script>

<h2 class="minor">Earlier sweeps</h2>
{#if problem}
  <ErrorMessage {problem} />
  <button class="outline" onclick={() => void load()}>Try again</button>
{/if}
{#if jobs?.length}
  <ul>
    {#each jobs as job (job.id)}
      <li>
        <button class="entry" onclick={() => sweepPage.open(job.id)}>
          <b>{job.name || 'Untitled sweep'}</b>
          <span class="help"><StateSign state={job.state} />{how(job)} · {when(job.made)}</span>
          {#if job.outdated}<span class="help">Engine {job.engine}</span>{/if}
        </button>
        {#if job.yours}
          <button
            class={doomed === job.id ? 'outline' : 'icon'}
            aria-label="Delete {job.name}"
            onclick={() => void remove(job.id)}
            onblur={() => (doomed = '')}
          >
            {#if doomed === job.id}Delete{:else}<Icon name="close" small />{/if}
          </button>
        {/if}
      </li>
    {/each}
  </ul>
{:else if jobs}
  <p class="mute">None yet. The server keeps your sweeps here.</p>
{/if}

<style>
  ul {
    display: grid;
    gap: 2px;
    margin: -8px -8px 0;
  }
  li {
    display: flex;
    align-items: center;
  }
  .entry {
    flex: 1;
    min-width: 0;
  }
  .help {
    display: flex;
    gap: 6px;
    align-items: center;
  }
  .icon {
    color: var(--ink-3);
    width: 28px;
    height: 28px;
  }
</style>
