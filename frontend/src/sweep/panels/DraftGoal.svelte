<!-- Shows the goal of a draft as a sentence, or the button that adds a goal. -->
<script lang="ts">
  import { tick } from 'svelte'
  import Icon from '../../ui/Icon.svelte'
  import { lengthOf, pathOf } from '../document'
  import type { Draft } from '../draft.svelte'
  import { choosable } from '../draftGoal'
  import { titleOfPath } from '../fields'
  import { addGoal, setGoal } from '../goal/editing'
  import GoalSentence from '../goal/GoalSentence.svelte'
  import { measuresOf } from '../measures'

  let { draft }: { draft: Draft } = $props()
  const { goal, axes } = $derived(draft)
  const dims = $derived(
    axes.map((axis) => {
      const key = pathOf(axis)
      return { key, title: titleOfPath(key, draft.fields).title, values: { length: lengthOf(axis) } }
    }),
  )
  let root = $state<HTMLElement>()

  /** The button that was pressed is gone, so the first of the new buttons takes the focus. */
  async function toggle(): Promise<void> {
    if (goal) setGoal(draft, null)
    else addGoal(draft)
    await tick()
    root?.querySelector('button')?.focus()
  }
</script>

{#if goal || (choosable(axes).length && !draft.failureAxis)}
  <div class="goal" bind:this={root}>
    {#if goal}
      <GoalSentence
        {goal}
        {dims}
        measures={measuresOf(draft.protocol, draft.measurable, draft.titles)}
        onchange={(changed) => setGoal(draft, changed)}
      />
      <button class="icon" aria-label="Remove the goal" title="Remove the goal" onclick={toggle}>
        <Icon name="close" small />
      </button>
    {:else}
      <button class="ghost" onclick={toggle}><Icon name="plus" small />Add a goal</button>
      <span class="mute">A map then shows which choice wins where.</span>
    {/if}
  </div>
{/if}

<style>
  .goal {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .goal > :global(.sentence) {
    flex: 0 1 auto;
    min-width: 0;
  }
  .goal > button {
    flex: none;
  }
</style>
