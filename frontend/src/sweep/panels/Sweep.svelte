<!-- Shows the Sweep view: either the page for a new sweep, or the results of an existing sweep. -->
<script lang="ts">
  import './zones.css'
  import { pauseHiddenRun } from '../../state/hiddenRun.svelte'
  import { sweepKey } from '../key.svelte'
  import { Result } from '../result.svelte'
  import DraftPage from './DraftPage.svelte'
  import KeyDialog from './KeyDialog.svelte'
  import ResultPage from './ResultPage.svelte'

  let { id }: { id: string | null } = $props()
  let result = $state.raw<Result | null>(null)

  $effect(() => {
    const made = id === null ? null : new Result(id)
    result = made
    return () => made?.close()
  })

  pauseHiddenRun()
  $effect(() => () => sweepKey.answer(null))
</script>

<main class="sweep scroll" aria-label="Sweep">
  {#if id === null}
    <DraftPage />
  {:else if result}
    {#key result}<ResultPage {result} />{/key}
  {/if}
</main>
{#if sweepKey.question}{#key sweepKey.question}<KeyDialog wrong={sweepKey.question.wrong} />{/key}{/if}

<style>
  .sweep {
    min-height: 0;
    min-width: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
</style>
