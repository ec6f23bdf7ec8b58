<!-- Shows the editable question of a sweep that has been started, and offers to run it with the changes. -->
<script lang="ts">
  import type { SweepDocument } from '../document'
  import { withMetric } from '../goal/goal'
  import type { Result } from '../result.svelte'
  import { familyNamed, totalOf } from '../stacks/families'
  import AutomaticNote from './AutomaticNote.svelte'
  import RunOffer from './RunOffer.svelte'
  import Sentence from './Sentence.svelte'
  import UntunedNote from './UntunedNote.svelte'

  let { result, stored }: { result: Result; stored: SweepDocument } = $props()
  const { draft } = $derived(result)
  const shown = $derived(result.stacks[0]?.family.name ?? result.view?.metric)
  const metric = $derived(result.wanted ?? (shown || result.metrics[0]) ?? 'all_transmissions')
  const recorded = $derived([...result.families.map(({ name }) => name), ...result.metrics])
  let root = $state<HTMLElement>()

  function measure(name: string): void {
    result.wanted = recorded.includes(name) ? null : name
    draft.metrics = stored.metrics
    if (result.wanted) draft.lead(name, stored.metrics.length ? stored.metrics : result.metrics)
    else if (familyNamed(name))
      result.setView({ metric: totalOf(name), chart: 'stacks', relative: undefined })
    // The map and the stacks have no other metric.
    else if (result.view?.chart === 'stacks' || (result.view?.chart === 'map' && name !== result.metrics[0]))
      result.setView({ metric: name, chart: 'lines' })
    else if (result.view?.chart === 'winners' && result.goal)
      result.setGoal(withMetric(result.goal, result.measureOf(name)))
    else result.setView({ metric: name })
  }

  function discard(): void {
    result.wanted = null
    draft.revise(stored)
    root?.querySelector('button')?.focus()
  }
</script>

<div class="question" bind:this={root}>
  <Sentence {draft} {metric} isMap={result.maps.isShown && !result.wanted} {recorded} onmeasure={measure} />
  <AutomaticNote ranges={result.summary?.automatic ?? {}} fields={draft.fields} />
  <UntunedNote document={stored} />
  {#if draft.isRevised}
    <div class="changed">
      <RunOffer {draft} onrun={() => void result.rerun.start()}>
        <button class="outline" onclick={discard}>Discard changes</button>
      </RunOffer>
      <p class="help">The results below answer the question without your changes.</p>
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
