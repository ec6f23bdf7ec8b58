<!-- The button Act. Its menu is loaded when somebody opens it. -->
<script lang="ts">
  import Icon from '../ui/Icon.svelte'
  import NotLoaded from '../ui/NotLoaded.svelte'
  import Popover from '../ui/Popover.svelte'

  let open = $state(false)
</script>

<Popover label="Act on the network" bind:open align="right" width={328} buttonClass="tool">
  {#snippet button()}<Icon name="bolt" />Act<Icon name="chevron" small />{/snippet}
  {#await import('./NetworkActions.svelte') then { default: NetworkActions }}
    <NetworkActions onclose={() => (open = false)} />
  {:catch}<NotLoaded />{/await}
</Popover>
