<!-- Shows a sweep with its results, or the reason why it cannot be shown. -->
<script lang="ts">
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import { sweepPage } from '../../state/sweepPage.svelte'
  import { draft } from '../draft.svelte'
  import type { Draft } from '../draft.svelte'
  import CellExplanation from '../goal/CellExplanation.svelte'
  import GoalSentence from '../goal/GoalSentence.svelte'
  import { Paint } from '../goal/paint.svelte'
  import type { Result } from '../result.svelte'
  import ChartPane from './ChartPane.svelte'
  import ResultQuestion from './ResultQuestion.svelte'
  import RunPane from './RunPane.svelte'

  let { result }: { result: Result } = $props()
  $effect(() => {
    sweepPage.title = result.job?.name || 'Sweep'
  })

  const paint = new Paint(() => result.decisions.shown)
  const isWinnerMap = $derived(result.view?.chart === 'winners')
  /** The winner map needs the room, so the question of the sweep is folded away until the user asks for it. */
  let isUnfolded = $state(false)
  const showsQuestion = $derived(!isWinnerMap || isUnfolded || result.draft.isRevised)
  const typical = (metric: string) => result.summary?.points[0]?.metrics[metric]?.mean

  /** Opens a copy of the question, with its changes and the visitor's goal, in the full form or as JSON. */
  function edit(pane: Draft['unfolded']): void {
    if (!result.draft.document) return
    const goal = result.rerun.ownGoal
    draft.copyDocument({ ...result.draft.document, ...(goal && { goal }) })
    draft.unfolded = pane
    sweepPage.open(null, 'form')
  }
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
  <div class={['result', isWinnerMap && !result.hasMap && 'single']}>
    <div class="zone answer scroll">
      {#if result.document && result.view && showsQuestion}
        <ResultQuestion {result} stored={result.document} />
      {/if}
      {#if isWinnerMap && result.goal}
        <GoalSentence
          goal={result.goal}
          dims={result.dims}
          measures={result.metrics.map((name) => result.measureOf(name))}
          {typical}
          onchange={(goal) => result.setGoal(goal)}
        />
      {/if}
      <ChartPane {result} {paint}>
        {#if isWinnerMap}
          <button class="link" aria-expanded={showsQuestion} onclick={() => (isUnfolded = !isUnfolded)}>
            Question
          </button>
        {/if}
        <button class="link" onclick={() => edit('form')}>All settings</button>
        <button class="link" onclick={() => edit('json')}>JSON</button>
      </ChartPane>
    </div>
    {#if !isWinnerMap}
      <div class="run"><RunPane {result} /></div>
    {:else if result.hasMap && result.decisions.shown && result.cell}
      <section class="run cell-pane scroll" aria-label="Chosen cell">
        <CellExplanation {result} decision={result.decisions.shown} cell={result.cell} {paint} />
      </section>
    {/if}
  </div>
{/if}

<style>
  .obstacle {
    display: flex;
    flex-direction: column;
    justify-content: center;
    gap: 12px;
    padding: 26px max(24px, calc(50% - 260px));
  }
  .result {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) clamp(400px, 36.7%, 680px);
  }
  .answer {
    position: relative;
    gap: 0;
    padding: 18px 24px 14px;
    background: var(--panel);
  }
  .run {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    border-left: 1px solid var(--line);
  }
  .single {
    grid-template-columns: minmax(0, 1fr);
  }
  .answer > :global(.question + .sentence) {
    margin-top: 12px;
  }
  .cell-pane {
    display: flex;
    flex-direction: column;
    padding: 18px 24px 14px;
  }
  @media (width < 960px) {
    .result {
      display: block;
    }
    /* The top of the run stays in the window, so that a click on a dot has a visible effect. */
    .answer {
      min-height: calc(100% - 76px);
      overflow: visible;
    }
    .run {
      border-left: 0;
      border-top: 1px solid var(--line);
    }
  }
  @media (max-width: 640px) {
    .answer,
    .cell-pane {
      padding: 12px 16px;
    }
  }
</style>
