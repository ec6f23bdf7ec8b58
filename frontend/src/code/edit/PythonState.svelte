<!-- Shows the progress of loading Python in the sandbox, or why Python has stopped. -->
<script lang="ts">
  import { capitalise } from '../../util/format'
  import { sandbox } from '../../sandbox/sandbox.svelte'
  import Warning from '../../ui/Warning.svelte'

  const { start } = $derived(sandbox)
</script>

<div role="status" data-testid="python" data-state={start.state}>
  {#if start.state === 'loading'}
    <label class="help">Loading Python… <progress value={start.share}></progress></label>
  {:else if start.state === 'starting'}
    <label class="help">Starting Python… <progress></progress></label>
  {:else if start.state === 'failed'}
    <Warning text="Python could not start. {capitalise(start.reason)}" />
  {:else if sandbox.stopped}
    <Warning text={sandbox.stopped} />
  {/if}
</div>

<style>
  label {
    display: block;
  }
  progress {
    width: 90px;
    margin-left: 6px;
    vertical-align: middle;
    accent-color: var(--ink-2);
  }
</style>
