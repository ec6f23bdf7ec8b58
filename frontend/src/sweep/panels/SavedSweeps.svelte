<!-- Lists the earlier sweeps on this server. -->
<script lang="ts">
  import { capitalise, count, plural } from '../../util/format'
  import CardFrame from '../../ui/CardFrame.svelte'
  import CardRow from '../../ui/CardRow.svelte'
  import Icon from '../../ui/Icon.svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import type { Job } from '../../wire/messages.gen'
  import type { EarlierSweeps } from '../earlierSweeps.svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import SavedSubject from './SavedSubject.svelte'
  import StateSign from './StateSign.svelte'

  let { earlier, columns }: { earlier: EarlierSweeps; columns: number } = $props()

  /** Id of the sweep whose deletion must be confirmed. */
  let doomed = $state('')

  /** Whether another sweep has the same title, so that the card must say more. */
  const hasNamesake = ({ id, name }: Job): boolean =>
    earlier.jobs.some((other) => other.name === name && other.id !== id)

  const when = (iso: string): string =>
    new Date(iso).toLocaleString('en-GB', {
      day: 'numeric',
      month: 'short',
      hour: '2-digit',
      minute: '2-digit',
    })
  /** Describes the state of a sweep, and how many of its runs have finished. */
  const how = ({ state, done, runs }: Job): string =>
    state === 'done' ? plural(runs, 'run') : `${capitalise(state)}, ${count(done)} of ${plural(runs, 'run')}`
</script>

{#if earlier.problem}
  <ErrorMessage problem={earlier.problem} />
  <div><button class="outline" onclick={() => void earlier.load()}>Try again</button></div>
{/if}
{#if earlier.jobs.length}
  <div class="cards" style:--columns={columns}>
    <CardRow title="Earlier sweeps" about="This server keeps their results." cards={earlier.jobs} {columns}>
      {#snippet card(job)}
        <CardFrame>
          <div class="top">
            <h3>
              <button class="opens" onclick={() => sweepPage.open(job.id)}>
                {job.name || 'Untitled sweep'}
              </button>
            </h3>
            {#if job.yours}
              <button
                class="delete icon"
                aria-label="Delete {job.name}"
                aria-expanded={doomed === job.id}
                onclick={() => (doomed = doomed === job.id ? '' : job.id)}
              >
                <Icon name="close" small />
              </button>
            {/if}
          </div>
          {#if hasNamesake(job)}<SavedSubject id={job.id} />{/if}
          <p><StateSign state={job.state} /> {how(job)} · {when(job.made)}</p>
          <!-- The confirmation is away from the ×, so that a double click deletes nothing. -->
          {#if doomed === job.id}
            <p>Its results are lost, unless somebody else has started it too.</p>
            <p class="confirm">
              <button class="link warned" onclick={() => void earlier.remove(job.id)}>Delete my sweep</button>
              <button class="link" onclick={() => (doomed = '')}>Keep</button>
            </p>
          {/if}
          {#if job.outdated}<p>Engine {job.engine}</p>{/if}
        </CardFrame>
      {/snippet}
    </CardRow>
  </div>
{/if}

<style>
  .top {
    flex: 1;
    display: flex;
    justify-content: space-between;
    gap: 4px;
  }
  .delete {
    position: relative;
    flex: none;
    height: 28px;
    margin: -4px -7px 0 0;
  }
  .confirm {
    position: relative;
    display: flex;
    gap: 16px;
    width: fit-content;
  }
  .icon {
    width: 28px;
    color: var(--ink-3);
  }
  p :global(svg) {
    display: inline;
    vertical-align: -1px;
  }
</style>
