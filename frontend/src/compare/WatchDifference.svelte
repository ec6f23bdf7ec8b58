<!-- Follows the first difference while runs are compared. It is a component so that it can be in the later script. -->
<script lang="ts">
  import { watchDifference, type Comparing } from './firstDifference.svelte.js'

  let { tell }: { tell: (comparing: Comparing | null) => void } = $props()

  const comparing = watchDifference()
  // An earlier effect would change the story line in the middle of its update, which Svelte cannot reconcile.
  $effect(() => tell(comparing()))
</script>
