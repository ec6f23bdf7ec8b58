<!-- Everything about the selected node or link. It is loaded with the first selection. -->
<script lang="ts">
  import { comparison } from '../state/comparison.svelte'
  import LinkFacts from './LinkFacts.svelte'
  import NodeFacts from './NodeFacts.svelte'

  const { selection } = $derived(comparison.inspected)
</script>

{#if selection && 'node' in selection}<NodeFacts v={selection.node} />
{:else if selection}<LinkFacts k={selection.link} />{/if}
