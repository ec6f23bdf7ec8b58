<!-- The button Help. Its panel is loaded when somebody opens it. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import DocsLink from '../ui/DocsLink.svelte'
  import Icon from '../ui/Icon.svelte'
  import Popover from '../ui/Popover.svelte'
</script>

<Popover label="Help" bind:open={ui.help} align="right" width={440} buttonClass="icon" buttonLabel="Help">
  {#snippet button()}<Icon name="help" />{/snippet}
  <h2 class="heading">Help</h2>
  <DocsLink />
  {#await import('./HelpTopics.svelte') then { default: HelpTopics }}<HelpTopics />{/await}
</Popover>
