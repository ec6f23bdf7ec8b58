<!-- Asks for the height of all antennas, if the radio uses heights and the network has none. -->
<script lang="ts">
  import NumberField from '../../ui/NumberField.svelte'
  import { HEIGHT } from './antennaHeight'
  import type { RadioChoice } from './radioChoice.svelte'

  let { radio }: { radio: RadioChoice } = $props()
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
