<!-- Shows the button that opens the Help page of the palette. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
</script>

<button
  class="icon"
  aria-label="Help"
  title="Help"
  aria-haspopup="dialog"
  onclick={() => ui.openPalette('help')}
>
  <Icon name="help" />
</button>
