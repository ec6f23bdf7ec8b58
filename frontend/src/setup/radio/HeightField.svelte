<!--
  Asks for the height of all antennas, if the radio uses heights and the network has none. Beside it, the server's count
  of the measured links shows whether the height is plausible.
-->
<script lang="ts">
  import NumberField from '../../ui/NumberField.svelte'
  import Warning from '../../ui/Warning.svelte'
  import type { DirectLinks } from '../../wire/messages.gen'
  import type { Preflight } from '../preflight.svelte'
  import { HEIGHT } from './antennaHeight'
  import type { RadioChoice } from './radioChoice.svelte'

  let { radio, preflight }: { radio: RadioChoice; preflight: Preflight } = $props()

  /** The previous count stays until the next verdict arrives, so that the form does not jump with each digit. */
  let links = $state.raw<DirectLinks | null>(null)
  $effect(() => {
    if (!preflight.pending) links = preflight.verdict?.direct_links ?? null
  })
</script>

{#if radio.asksHeight}
  <NumberField
    id="radio-antenna_height_m"
    label="Antenna height"
    unit="m"
    help="Of all nodes"
    {...HEIGHT}
    bind:value={() => radio.height, (height) => radio.setHeight(height ?? null)}
  />
{/if}
{#if links}
  <div role="status" aria-busy={preflight.pending} data-testid="direct-links">
    {#if links.lacks_many}<Warning text={links.note} />{:else}<p class="help">{links.note}</p>{/if}
  </div>
{/if}
