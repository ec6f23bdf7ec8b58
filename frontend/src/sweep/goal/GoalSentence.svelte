<!-- Shows a goal as a sentence, in which each phrase opens its settings. -->
<script lang="ts">
  import { andList, capitalise } from '../../util/format'
  import type { SweepGoal } from '../../wire/messages.gen'
  import type { Choice } from './goal'
  import { measureOf, type Measure } from '../measures'
  import Phrase from '../panels/Phrase.svelte'
  import { boundText, choicesText, metricOf, objectiveText, withMetric } from './goal'
  import GoalBounds from './GoalBounds.svelte'

  interface Props {
    goal: SweepGoal
    dims: readonly Choice[]
    /** The metrics that the goal may use. */
    measures: readonly Measure[]
    /** Returns a value of a metric, with which a new bound starts. */
    typical?: (metric: string) => number | null | undefined
    onchange: (goal: SweepGoal) => void
  }
  let { goal, dims, measures, typical, onchange }: Props = $props()
  const named = (name: string): Measure => measures.find((m) => m.name === name) ?? measureOf(name)
  const measure = $derived(named(metricOf(goal)))
  const isLowest = $derived(Boolean(goal.minimise))
  const axes = $derived(dims.filter(({ key, values }) => values.length > 1 || goal.choose.includes(key)))
  const chosen = $derived(axes.map(({ key }) => key).filter((key) => goal.choose.includes(key)))
  const bounds = $derived(andList(goal.bounds.map((bound) => boundText(bound, named(bound.metric)))))

  function toggle(key: string): void {
    const choose = chosen.includes(key) ? chosen.filter((other) => other !== key) : [...chosen, key]
    onchange({ ...goal, choose })
  }
</script>

<div class="sentence" role="group" aria-label="Goal" data-testid="goal-sentence">
  <Phrase lead="Choose among" text={choicesText(goal, dims)} label="The choices" width={320}>
    <div class="stack">
      {#each axes as { key, title } (key)}
        <label class="check">
          <input
            type="checkbox"
            checked={chosen.includes(key)}
            disabled={chosen.join() === key}
            onchange={() => toggle(key)}
          />{capitalise(title)}
        </label>
      {/each}
      <p class="help">Tick what you can choose. Each combination of the other axes gets a verdict.</p>
    </div>
  </Phrase>
  <Phrase lead="for" text={objectiveText(measure, isLowest)} label="What should be best" width={340}>
    {#snippet children(close)}
      <div class="seg" role="group" aria-label="Best value">
        {#each [true, false] as lowest (lowest)}
          <button
            type="button"
            aria-pressed={lowest === isLowest}
            onclick={() => onchange(withMetric(goal, measure, lowest))}
          >
            {lowest ? 'Lowest' : 'Highest'}
          </button>
        {/each}
      </div>
      <div>
        {#each measures as other (other.name)}
          <button
            type="button"
            class="entry"
            title={other.help}
            aria-pressed={other.name === measure.name}
            onclick={() => {
              onchange(withMetric(goal, other))
              close()
            }}
          >
            {capitalise(other.title)}
          </button>
        {/each}
      </div>
    {/snippet}
  </Phrase>
  <Phrase lead="with" text={bounds || 'no bounds'} label="What a winner must meet" width={420}>
    <GoalBounds
      bounds={goal.bounds}
      {measures}
      {named}
      {typical}
      onchange={(changed) => onchange({ ...goal, bounds: changed })}
    />
  </Phrase>
</div>

<style>
  .entry[aria-pressed='true'] {
    background: var(--sunk);
    font-weight: 600;
  }
</style>
