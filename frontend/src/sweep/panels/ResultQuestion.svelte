<!-- Shows the editable question of a sweep that has been started, and offers to run it with the changes. -->
<script lang="ts">
  import { sweepPage } from '../../state/sweepPage.svelte'
  import { pathsOf } from '../document'
  import type { SweepDocument } from '../document'
  import type { Draft } from '../draft.svelte'
  import type { Result } from '../result.svelte'
  import RunOffer from './RunOffer.svelte'
  import Sentence from './Sentence.svelte'

  let { result, stored, draft }: { result: Result; stored: SweepDocument; draft: Draft } = $props()
  /** The chosen metric, if the sweep has not recorded it. */
  let wanted = $state<string | null>(null)
  const metric = $derived(wanted ?? (result.view?.metric || result.metrics[0]) ?? 'messages')
  let root = $state<HTMLElement>()

  function measure(name: string): void {
    wanted = result.metrics.includes(name) ? null : name
    draft.metrics = stored.metrics
    if (wanted) draft.lead(name, stored.metrics.length ? stored.metrics : result.metrics)
    else result.setView({ metric: name })
  }

  function discard(): void {
    wanted = null
    draft.revise(stored)
    root?.querySelector('button')?.focus()
  }

  /** Starts the changed sweep, and opens it with the same chart if it has the same axes. */
  async function run(): Promise<void> {
    const job = await draft.start()
    if (!job || !root) return // the user may have left the page
    const isSameChart = pathsOf(draft.axes).join() === pathsOf(stored.axes).join()
    const chart = new URLSearchParams(isSameChart ? sweepPage.chart : '')
    chart.delete('run')
    chart.set('y', metric)
    sweepPage.open(job.id, chart.toString())
  }
</script>

<div class="question" bind:this={root}>
  <Sentence {draft} {metric} recorded={result.metrics} onmeasure={measure} />
  {#if draft.isRevised}
    <div class="changed">
      <RunOffer {draft} onrun={() => void run()}>
        <button class="outline" onclick={discard}>Discard changes</button>
      </RunOffer>
      <p class="help">
        The results below answer the question without your changes.
        {#if draft.onlyAddsSeeds && !result.job?.outdated}The finished runs will be reused.{/if}
      </p>
    </div>
  {/if}
</div>

<style>
  .question,
  .changed {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
  }
  .changed {
    padding: 4px 0 10px;
    border-bottom: 1px solid var(--line);
  }
</style>
