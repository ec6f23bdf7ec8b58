<!-- The story line fills the size container `story`. Its script loads while the first run opens. -->
<script lang="ts">
  import NotLoaded from '../ui/NotLoaded.svelte'
</script>

{#await import('./Story.svelte') then { default: Story }}<Story />{:catch}<NotLoaded />{/await}
