<!-- Opens the list of the messages in flight. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
</script>

<button
  class="ghost"
  aria-label="Messages in flight"
  aria-pressed={ui.flight}
  title="Deliver, hold or drop the messages in flight (H)"
  onclick={() => (ui.flight = !ui.flight)}
>
  <Icon name="traffic" /><span>In flight</span>
</button>

<style>
  /* Beside a lesson, in the past and on a phone, the row has room only for the icon. */
  @media (max-width: 1439px) {
    :global(:is(.learning .transport, .strip)) span {
      display: none;
    }
  }
  @media (max-width: 640px) {
    :global(.transport) span {
      display: none;
    }
  }
</style>
