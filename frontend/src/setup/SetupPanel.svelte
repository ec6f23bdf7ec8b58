<!-- Waits for the lists from which a run is set up, and gives the form its size. -->
<script lang="ts">
  import { onDestroy } from 'svelte'
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { asProblem } from '../wire/api'
  import { discardDraft, openDraft, putAside } from './keptDraft.svelte'
  import SetupForm from './SetupForm.svelte'

  let loading = $state.raw(openDraft())
  // While a component is destroyed, it still reads the state from before the last change.
  onDestroy(() => queueMicrotask(putAside))

  function discard(): void {
    discardDraft()
    loading = openDraft()
  }
</script>

<div>
  {#await loading}
    <p class="mute" role="status">Asking the server…</p>
  {:then draft}
    {#key draft}<SetupForm {draft} ondiscard={discard} />{/key}
  {:catch error}
    <ErrorMessage problem={asProblem(error)} />
  {/await}
</div>

<style>
  /* The height does not depend on the content, so that the start button stays in its place. */
  div {
    height: min(600px, 100dvh - 78px);
    margin: -14px -16px;
  }
  p {
    padding: 16px;
  }
  @media (max-width: 640px) {
    div {
      height: calc(100dvh - 78px);
    }
  }
</style>
