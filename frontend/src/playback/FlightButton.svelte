<!-- The code view's button for the list of the messages in flight. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
</script>

<button
  class="ghost"
  aria-label="Messages in flight"
  aria-pressed={ui.drawer === 'flight'}
  title="Deliver, hold or drop the messages in flight (H)"
  onclick={() => ui.toggleDrawer('flight')}
>
  <Icon name="traffic" />In flight
</button>
