<!-- A sweep with its results, or why it cannot be shown. -->
<script lang="ts">
  import './zones.css'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import type { Result } from '../result.svelte'
  import Disconnected from './Disconnected.svelte'
  import ChartPane from './ChartPane.svelte'
  import OtherEngine from './OtherEngine.svelte'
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
    <Disconnected {result} />
    <OtherEngine {result} />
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
  @media (max-width: 900px) {
    /* What is tapped on the chart shows up right below it. */
    .run {
      order: -1;
      border-bottom: 1px solid var(--line) !important;
    }
    .middle {
      order: -1;
      background: var(--paper);
      border-bottom: 1px solid var(--line) !important;
    }
  }
</style>
