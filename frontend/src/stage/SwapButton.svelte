<!-- Swaps the map and the protocol's structure on the main stage. It names the picture that a click brings. -->
<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import Icon from '../ui/Icon.svelte'
  import { capitalise } from '../util/format'

  /** `structures`: the names of what the shown runs build. `brief`: there is room for one word only. */
  let { structures, brief }: { structures: string[]; brief: boolean } = $props()

  const structure = $derived(new Set(structures).size > 1 ? 'structures' : (structures[0] ?? ''))
  const other = $derived(ui.pane === 'overlay' ? 'map' : structure)
</script>

<button
  class="tool"
  aria-label="Show {other}"
  title="Swap the map and the {structure} (O)"
  data-testid="swap"
  onclick={() => ui.swap()}
>
  <Icon name="swap" />{brief ? capitalise(other) : `Show ${other}`}
</button>

<style>
  button {
    border-color: var(--line-2);
    color: var(--ink);
    font-weight: 600;
  }
</style>
