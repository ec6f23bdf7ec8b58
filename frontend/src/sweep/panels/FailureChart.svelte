<!-- Shows the failure map or its table, or says why there is no map. -->
<script lang="ts">
  import ErrorMessage from '../../ui/ErrorMessage.svelte'
  import type { FailureMap as Losses } from '../failures/losses'
  import type { Result } from '../result.svelte'
  import FailureMap from './FailureMap.svelte'
  import FailureTable from './FailureTable.svelte'

  interface Props {
    result: Result
    map: Losses
    /** Names the protocol. */
    subject: string
    title: string
    caption: string
  }
  let { result, map, subject, title, caption }: Props = $props()
  const { network, problem } = $derived(result.maps)
</script>

{#if problem}
  <p>
    The network could not be loaded.
    <button class="link" onclick={() => void result.maps.fetchNetwork(result.id)}>Try again</button>
  </p>
  <ErrorMessage {problem} />
{:else if network === null}
  <p class="help">The network is too large for a map.</p>
{/if}
{#if result.view?.chart === 'table' || problem || network === null}
  <FailureTable {result} {map} {subject} />
{:else if network}
  <FailureMap {result} {network} {map} {title} {caption} />
{/if}
