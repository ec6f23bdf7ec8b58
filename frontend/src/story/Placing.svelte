<!-- Says where to click while a command waits for a position or a node on the map. -->
<script lang="ts">
  import { run } from '../run/run.svelte'
  import { ui } from '../state/openPanels.svelte'
  import { called } from '../util/format'
  import Note from './Note.svelte'

  const placed = $derived(run.world.names[ui.placing?.node ?? -1])
</script>

<Note glyph="move" data-testid="placing">
  <b>
    {#if ui.placing?.do === 'attach'}Click the new router of {called(placed ?? '')}.
    {:else if ui.placing?.do === 'add-link'}Click the node to link with {called(placed ?? '')}.
    {:else if placed !== undefined}Click where {called(placed)} should go.
    {:else}Click where the new node should be.{/if}
  </b>
  {#if placed === undefined}
    It is linked to {run.world.z ? 'all nodes in range' : 'the three nodes nearest to it'}.
  {:else if ui.placing?.do === 'move-node' && !matchMedia('(hover: none)').matches}
    You can also move it with the arrow keys, and press Enter.
  {/if}
  {#snippet actions()}<button class="link" onclick={() => (ui.placing = null)}>Cancel</button>{/snippet}
</Note>
