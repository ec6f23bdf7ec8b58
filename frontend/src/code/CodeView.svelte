<!-- The source of the inspected run's protocol and layers, to read or to edit. -->
<script lang="ts">
  import { ui } from '../openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import Resizable from './Resizable.svelte'

  let { below = false }: { below?: boolean } = $props()
</script>

<Resizable {below}>
  <button class="icon" aria-label="Close the code" onclick={() => (ui.source = null)}>
    <Icon name="close" small />
  </button>
  <!-- The editor's place, while ui.source?.editing. -->
</Resizable>
