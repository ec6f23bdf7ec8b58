<!-- Waits for the lists from which a run is set up, and gives the form its size. -->
<script lang="ts">
  import ErrorMessage from '../ui/ErrorMessage.svelte'
  import { asProblem } from '../wire/api'
  import { loadOffers } from './offers'
  import SetupForm from './SetupForm.svelte'

  const loading = loadOffers()
</script>

<div>
  {#await loading}
    <p class="mute" role="status">Asking the server…</p>
  {:then offers}
    <SetupForm {offers} />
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
