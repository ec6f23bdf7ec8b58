<!-- The forms behind the conditions button, which the first screen does not load. -->
<script lang="ts">
  import MobilityPicker from './MobilityPicker.svelte'
  import RadioPicker from './RadioPicker.svelte'
  import SeedPicker from './SeedPicker.svelte'
  import Traffic from './Traffic.svelte'

  let { shown }: { shown: string | null } = $props()
</script>

{#if shown === 'radio'}<RadioPicker />
{:else if shown === 'traffic'}<Traffic />
{:else if shown === 'mobility'}<MobilityPicker />
{:else}<SeedPicker />{/if}
