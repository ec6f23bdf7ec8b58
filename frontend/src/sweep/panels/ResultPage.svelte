<!-- Shows a sweep with its results, or the reason why it cannot be shown. -->
<script lang="ts">
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { capitalise } from '../../util/format'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import type { Result } from '../result.svelte'
  import ChartPane from './ChartPane.svelte'
  import RunPane from './RunPane.svelte'
  import SweepStatus from './SweepStatus.svelte'

  let { result }: { result: Result } = $props()
  $effect(() => {
    sweepPage.title = result.job?.name || 'Sweep'
  })
</script>

{#if result.problem}
  <div class="obstacle" data-testid="sweep-obstacle">
    <h1 class="page-title">
      {result.missing ? 'This sweep no longer exists' : 'This sweep cannot be shown'}
    </h1>
    <ErrorMessage problem={result.problem} />
    <div class="buttons">
      <button class="solid" onclick={() => sweepPage.open(null)}>Make a new sweep</button>
      <button class="outline" onclick={() => result.retry()}>Try again</button>
    </div>
  </div>
{:else}
  <div class="zone side scroll"><SweepStatus {result} /></div>
  <div class="zone middle scroll">
    {#if result.offline}
      <div class="note" role="status" data-testid="sweep-away">
        <p>
          {#if result.refusal}
            <b>{capitalise(result.refusal)}.</b>
            The sweep continues, and its progress appears as soon as the server accepts the connection.
          {:else}
            <b>The server does not answer.</b>
            The sweep is saved, and continues when the server is back.
          {/if}
        </p>
        <button class="outline" onclick={() => result.retry()}>Try now</button>
      </div>
    {/if}
    {#if result.job?.outdated}
      <div class="note" role="note" data-testid="other-engine">
        <p>
          <b>These results are from engine {result.job.engine}.</b>
          This server has another version, which may give other results. Run the sweep again to get them. The old
          results are kept.
          {result.job.format_warning}
        </p>
        <button class="outline" onclick={() => void result.startAgain()}>Run again</button>
      </div>
    {/if}
    <ChartPane {result} />
  </div>
  <div class="zone side run scroll"><RunPane {result} /></div>
{/if}

<style>
  .obstacle {
    grid-column: 1 / -1;
    display: flex;
    flex-direction: column;
    justify-content: center;
    gap: 12px;
    padding: 26px max(24px, calc(50% - 260px));
  }
  .middle {
    position: relative;
    gap: 0;
    padding-bottom: 16px;
  }
  .note {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
    margin-bottom: 16px;
    padding: 10px 12px;
    border: 1px solid var(--line-2);
    border-radius: var(--r2);
    background: var(--panel);
  }
  .note p {
    flex: 1 1 260px;
  }
  @media (max-width: 900px) {
    /* What is tapped on the chart shows up right below it. */
    .run,
    .middle {
      order: -1;
      border-bottom: 1px solid var(--line) !important;
    }
    .middle {
      background: var(--paper);
    }
  }
</style>
