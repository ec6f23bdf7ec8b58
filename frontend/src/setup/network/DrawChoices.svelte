<!-- The buttons that open the editor for networks. -->
<script lang="ts">
  import { MOST_NODES } from './drawingLimits'
  import { ui } from '../../state/openPanels.svelte'
  import { run } from '../../run/run.svelte'
  import Icon from '../../ui/Icon.svelte'

  /** Where nodes move, the world lists every link that may ever exist. */
  const editable = $derived(run.world.n > 0 && run.world.n <= MOST_NODES && !run.world.corners?.length)

  function draw(e: Event, what: 'new' | 'current'): void {
    // The editor gives the focus back to the button of the picker.
    ;(e.currentTarget as HTMLElement).closest('.popover')?.querySelector('button')?.focus()
    ui.setup = ui.placing = null
    ui.drawing = what
  }
</script>

<div class="buttons">
  <button class="outline" onclick={(e) => draw(e, 'new')}><Icon name="plus" small />New network</button>
  {#if editable}
    <button class="outline" onclick={(e) => draw(e, 'current')}>Edit this network</button>
  {/if}
</div>

<style>
  .buttons {
    margin-bottom: 12px;
    padding-bottom: 12px;
    border-bottom: 1px solid var(--line);
  }
</style>
