<!-- Draws the steps of a repair and the publications over time. -->
<script lang="ts">
  import type { Run } from '../run/run.svelte'

  let { of, among }: { of: Run; among: readonly Run[] } = $props()
</script>

<div data-testid="repair" data-run={among.indexOf(of)}></div>
