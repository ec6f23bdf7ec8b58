<!-- Shows the answer to a goal: the winner map or its text, or the explanation of the only cell. -->
<script lang="ts">
  import { tick } from 'svelte'
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { capitalise } from '../../util/format'
  import type { DecisionCell } from '../../wire/messages.gen'
  import { withoutBreaks } from '../measures'
  import type { Result } from '../result.svelte'
  import CellExplanation from './CellExplanation.svelte'
  import { legendOf } from './cells'
  import { metricOf } from './goal'
  import type { Paint } from './paint.svelte'
  import { withTitles } from './refusal'
  import WinnerMap from './WinnerMap.svelte'
  import WinnerTable from './WinnerTable.svelte'

  let { result, paint, title }: { result: Result; paint: Paint; title: string } = $props()
  const { shown: decision, problem, isLoading } = $derived(result.decisions)
  const { cell, hasMap } = $derived(result)
  let isText = $state(false)
  let svg = $state<SVGSVGElement>()
  const measure = $derived(result.measureOf(decision ? metricOf(decision.goal) : ''))
  const legend = $derived(decision && hasMap ? legendOf(decision, capitalise(measure.title)) : '')
  const caption = $derived([legend, ...(decision?.notes ?? []), `Engine ${result.job?.engine}.`].join(' '))

  $effect(() => {
    if (!svg) return undefined
    result.picture = { layers: [svg], theme: paint.palette, words: () => ({ title, caption }) }
    return () => (result.picture = null)
  })

  /** Chooses a cell. Its explanation is below the map in a narrow window, so a click scrolls to it. */
  async function choose({ at }: DecisionCell, byPointer: boolean): Promise<void> {
    const own = decision!.axes.map(({ path }, k): [string, number] => [path, at[k]!])
    result.setView({ fixed: { ...result.view?.fixed, ...Object.fromEntries(own) } })
    await tick()
    if (byPointer) document.querySelector('.cell-pane')?.scrollIntoView({ block: 'nearest' })
  }
</script>

{#if problem}
  <div class="figure stack" data-testid="goal-problem">
    <ErrorMessage
      problem={withTitles(
        problem,
        result.dims,
        result.metrics.map((name) => result.measureOf(name)),
      )}
    />
    <p>
      Change the goal above, or <button class="link" onclick={() => void result.decisions.retry()}>
        try again
      </button>.
    </p>
  </div>
{:else if decision && cell}
  <p class="mute legend">
    {withoutBreaks([legend, ...decision.warnings].join(' '))}
    {#if hasMap}
      <button class="link" data-toggles onclick={() => (isText = !isText)}>
        Show as {isText ? 'a map' : 'text'}
      </button>
    {/if}
  </p>
  <div class={['figure', !hasMap ? 'alone' : isText && 'text']} aria-busy={isLoading}>
    {#if !hasMap}
      <CellExplanation {result} {decision} {cell} {paint} bind:svg />
    {:else if isText}
      <WinnerTable {decision} chosen={cell} onchoose={choose} />
    {:else}
      <WinnerMap
        {decision}
        chosen={cell}
        colors={paint.colors}
        palette={paint.palette}
        onchoose={choose}
        bind:svg
      />
    {/if}
  </div>
{:else}
  <div class="figure" aria-busy="true"></div>
{/if}

<style>
  .legend {
    margin-top: 4px;
    font-size: var(--t0);
  }
  .link {
    min-height: 24px;
  }
  .figure {
    flex: 1 0 auto;
    min-height: 220px;
    display: flex;
    flex-direction: column;
    margin-top: 10px;
  }
  .alone {
    max-width: 720px;
    margin-bottom: 10px;
  }
  .alone > :global(*),
  .stack > :global(*) {
    flex: none;
  }
  @media (width < 960px) {
    .text > :global(.table) {
      flex: 1 0 auto;
    }
  }
</style>
