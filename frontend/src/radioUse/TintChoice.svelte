<script lang="ts">
  import { ui } from '../state/openPanels.svelte'
  import { TINTS, type Tint } from '../run/tints'

  function choose(tint: Tint | null): void {
    ui.tint = tint
    ui.tab = 'run' // on a phone the choice covers the map
  }
</script>

<div class="seg" role="group" aria-label="Tint the nodes by">
  <button aria-pressed={ui.tint === null} onclick={() => choose(null)}>No tint</button>
  {#each Object.keys(TINTS) as Tint[] as tint (tint)}
    <button aria-pressed={ui.tint === tint} title={TINTS[tint].title} onclick={() => choose(tint)}>
      {TINTS[tint].label}
    </button>
  {/each}
</div>
