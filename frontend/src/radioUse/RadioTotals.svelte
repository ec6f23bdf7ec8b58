<!-- Shows the total radio usage of a track. The server counts it while this component is shown. -->
<script lang="ts">
  import { isAlive } from '../canvas/failures'
  import { comparison } from '../state/comparison.svelte'
  import type { Run } from '../run/run.svelte'
  import Warning from '../ui/Warning.svelte'
  import { quantityText } from '../util/units'
  import type { NodeBudget } from '../wire/messages.gen'
  import RadioFacts from './RadioFacts.svelte'

  let { shown }: { shown: Run } = $props()

  const named = (budget: NodeBudget | null): NodeBudget | null =>
    budget && {
      ...budget,
      node:
        shown.name(budget.node) +
        (shown.radioUse?.sleep && !isAlive(shown.model.state, shown.indexOf(budget.node))
          ? ', while it was on'
          : ''),
    }

  $effect(() => {
    const track = shown
    track.want({ totals: true })
    return () => track.want({ totals: false })
  })
</script>

{#if shown.radioUse}
  {const { total, busiest, most_energy_j, budget, first_empty, sleep, warning_details } = $derived(
    shown.radioUse,
  )}
  <RadioFacts
    usage={total}
    {budget}
    busiest={budget ? shown.name(budget.node) : ''}
    firstEmpty={named(first_empty)}
    sleep={sleep && { ...sleep, most_awake: named(sleep.most_awake) }}
  >
    {#if most_energy_j}
      <dt title="The busiest node, by its energy to send and receive">Most energy</dt>
      <dd>
        {quantityText(most_energy_j, 'J')} at node
        <button class="link" onclick={() => comparison.select({ node: shown.indexOf(busiest) }, shown)}>
          {shown.name(busiest)}
        </button>
      </dd>
    {/if}
  </RadioFacts>
  {#each warning_details as { text }, k (k)}<Warning {text} />{/each}
{:else}
  <p class="mute">Counting…</p>
{/if}
