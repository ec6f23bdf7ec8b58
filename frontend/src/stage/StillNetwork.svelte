<!-- Shows the first example's network as a still picture, until its run has opened. -->
<script lang="ts">
  import type { StaticNetwork } from '../wire/api'
  import type { Padding } from '../canvas/types'
  import { api } from '../wire/api'
  import NetworkPicture from '../setup/network/NetworkPicture.svelte'

  /** `padding` is the same as in the live picture, so that nothing jumps. */
  let { name, padding }: { name: string; padding: Padding } = $props()

  let network = $state.raw<StaticNetwork | null>(null)

  $effect(() => {
    api.exampleNetwork(name).then(
      (found) => (network = found),
      () => undefined, // whoever opens the run says what is wrong
    )
  })
</script>

<NetworkPicture {network} {padding} />
