<!-- Says that the results are those of another engine version, and offers new ones. -->
<script lang="ts">
  import { sweepPage } from '../../state/sweepPage.svelte'
  import type { Result } from '../result.svelte'

  let { result }: { result: Result } = $props()

  async function again(): Promise<void> {
    const id = await result.startAgain(1)
    if (id !== null) sweepPage.open(id)
  }
</script>

{#if result.job?.outdated}
  <div role="note" data-testid="other-engine">
    <p>
      <b>These results are from engine {result.job.engine}.</b>
      This server has another version, which may give other results. Run the sweep again to get them. The old results
      are kept.
      {result.job.format_warning ?? ''}
    </p>
    <button class="outline" onclick={() => void again()}>Run again</button>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
    margin-bottom: 16px;
    padding: 10px 12px;
    border: 1px solid var(--line-2);
    background: var(--panel);
  }
  p {
    flex: 1 1 260px;
  }
</style>
