<!-- Names the settings of the device that made a node list, because they are the automatic values of the new run. -->
<script lang="ts">
  import { plural } from '../../util/format'
  import type { UploadedNetwork } from '../../wire/messages.gen'

  let { network }: { network: UploadedNetwork } = $props()

  interface Device {
    radio?: { preset?: string; tx_dbm?: number }
    hop_limit?: number
  }
  const { radio, hop_limit: hops } = $derived((network.topology['device'] ?? {}) as Device)
  const settings = $derived(
    [
      radio?.preset !== undefined && `the preset ${radio.preset}`,
      hops !== undefined && `at most ${plural(hops, 'hop')}`,
      radio?.tx_dbm !== undefined && `${radio.tx_dbm} dBm`,
    ].filter(Boolean),
  )
</script>

{#if settings.length}
  <p class="help" data-testid="device-settings">The file proposes {settings.join(', ')}.</p>
{/if}
