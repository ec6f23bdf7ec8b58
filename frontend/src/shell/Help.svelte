<!-- The button that opens the palette at its page Help. -->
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
