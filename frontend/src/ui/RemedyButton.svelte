<!-- Shows the owner of a run the button to the form that can fix a problem, if there is such a form. -->
<script lang="ts">
  import { session } from '../run/session.svelte'
  import { remedyFor, type Fixable } from '../state/remedy'

  let { problem, look = 'outline' }: { problem: Fixable; look?: 'outline' | 'link' } = $props()
  const remedy = $derived(session.owner ? remedyFor(problem) : null)
</script>

{#if remedy}
  <button
    class={look}
    onclick={({ currentTarget }) => {
      currentTarget.closest('dialog')?.close()
      remedy.run()
    }}
  >
    {remedy.label}
  </button>
{/if}
